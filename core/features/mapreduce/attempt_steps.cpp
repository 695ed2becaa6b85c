#include "core/features/mapreduce/attempt_steps.h"

#include <algorithm>
#include <cmath>

#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/features/mapreduce/sorted_runs.h"

namespace loom {

namespace {

class MapReduceStepList {
public:
    using Kind = MapReduceStep::Kind;

    // The next steps reach this progress.
    void upTo(double progress) {
        from_ = to_;
        to_ = progress;
    }
    MapReduceStep& add(Kind kind, AttemptPhase phase, double amount) {
        return steps_.emplace_back(MapReduceStep{kind, phase, amount, from_, to_});
    }
    void write(AttemptPhase phase, FlowPurpose purpose, double bytes) { add(Kind::diskWrite, phase, bytes).purpose = purpose; }
    void readBack(double bytes) { add(Kind::diskRead, AttemptPhase::merging, bytes).purpose = FlowPurpose::unspill; }
    void mergePasses(double bytes) {
        readBack(bytes);
        write(AttemptPhase::merging, FlowPurpose::spill, bytes);
    }
    std::vector<MapReduceStep> take() {
        ranges::erase_if(steps_, [](const MapReduceStep& step) {
            return step.amount <= 0 && step.kind != Kind::fetch && step.kind != Kind::compute;
        });
        return std::move(steps_);
    }

private:
    std::vector<MapReduceStep> steps_;
    double from_ = 0, to_ = 0;
};

void addReduceShuffleSteps(MapReduceStepList& list, const MapReduceSettings& settings, double fetched, std::uint32_t maps) {
    const SortedRuns runs = reduceSpills(settings, fetched);
    list.upTo(1.0 / 3);
    list.add(MapReduceStep::Kind::fetch, AttemptPhase::fetching, fetched).diskShare = fetched > 0 ? runs.early / fetched : 0;
    list.upTo(2.0 / 3);
    list.write(AttemptPhase::spilling, FlowPurpose::spill, runs.last);
    list.mergePasses(runs.passes);
    list.add(MapReduceStep::Kind::sort, AttemptPhase::merging,
             settings.sortWork * fetched / settings.compression * portable(std::log2(maps)));
    list.upTo(1);
    list.readBack(runs.onDisk());
}

void addMapOutputSteps(MapReduceStepList& list, const MapReduceSettings& settings, const MapReduceTask& task) {
    const SortedRuns runs = mapSpills(settings, task.emitted, task.output);
    list.add(MapReduceStep::Kind::sort, AttemptPhase::combining, task.combineWork);
    if (runs.runs > 1) list.write(AttemptPhase::spilling, FlowPurpose::spill, runs.onDisk());
    list.upTo(1);
    list.mergePasses(runs.passes);
    if (runs.runs > 1) list.readBack(runs.onDisk());
    list.write(AttemptPhase::writing, FlowPurpose::mapOutput, task.output);
}

}  // namespace

std::vector<MapReduceStep> attemptSteps(const MapReduceChain& chain, const MapReduceSettings& settings, TaskId task) {
    using Kind = MapReduceStep::Kind;
    const MapReduceTask& row = chain.tasks[task.index()];
    const MapReduceJob& job = chain.jobOf(task);
    const bool feedsReduces = chain.stageOf(task).side != job.lastSide();
    MapReduceStepList list;
    list.add(Kind::localize, AttemptPhase::starting, job.cacheBytes);
    list.add(Kind::launch, AttemptPhase::starting, settings.taskStartup);
    if (chain.stageOf(task).side == kReduceSide)
        addReduceShuffleSteps(list, settings, row.fetched, job.maps.count);
    else
        list.upTo(feedsReduces ? 2.0 / 3 : 1);
    for (const std::uint32_t file : row.reads) list.add(Kind::read, AttemptPhase::reading, chain.files[file].bytes).file = file;
    list.add(Kind::compute, AttemptPhase::computing, row.work);
    if (feedsReduces) addMapOutputSteps(list, settings, row);
    for (std::uint32_t file = row.writes.first; file < row.writes.first + row.writes.count; ++file)
        list.add(Kind::store, AttemptPhase::storing, chain.files[file].bytes).file = file;
    return list.take();
}

double spilledBytesOf(const std::vector<MapReduceStep>& steps) {
    double bytes = 0;
    for (const MapReduceStep& step : steps)
        bytes += step.amount * (step.kind == MapReduceStep::Kind::diskWrite ? 1 : step.diskShare);
    return bytes;
}

MapReducePace::MapReducePace(const Platform& platform, NodeId node, double sharers) : speed(platform.node(node).speed) {
    if (const std::vector<DiskInfo>& disks = platform.node(node).disks; !disks.empty()) {
        const double crowd = sharers * (1 + disks.front().penalty * (sharers - 1));
        diskRead = disks.front().readBandwidth / crowd;
        diskWrite = disks.front().writeBandwidth / crowd;
    }
    if (platform.nodeCount() == 1) return;
    const PathCost path = platform.pathCost(node, NodeId(node.index() == 0 ? 1 : node.index() - 1));
    if (path.reachable && std::isfinite(path.bandwidth)) link = path.bandwidth / sharers;
}

double MapReducePace::seconds(const MapReduceStep& step, const MapReduceChain& chain) const {
    const auto at = [&step](double rate) { return rate > 0 ? step.amount / rate : 0; };
    switch (step.kind) {
        case MapReduceStep::Kind::launch:
            return step.amount;
        case MapReduceStep::Kind::read:
        case MapReduceStep::Kind::diskRead:
            return at(diskRead);
        case MapReduceStep::Kind::diskWrite:
            return at(diskWrite);
        case MapReduceStep::Kind::sort:
        case MapReduceStep::Kind::compute:
            return at(speed);
        case MapReduceStep::Kind::store: {  // a node takes as many replicas from others as it sends
            const double replicas = chain.files[step.file].replicas;
            return std::max(at(diskWrite) * replicas, at(link) * (replicas - 1));
        }
        default:
            return 0;
    }
}

}  // namespace loom
