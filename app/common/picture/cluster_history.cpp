#include "app/common/picture/cluster_history.h"

#include <algorithm>
#include <tuple>

#include "app/common/picture/picture_extensions.h"
#include "core/base/ranges.h"
#include "core/model/record/record_scan.h"
#include "core/systems/system.h"

namespace loom::picture {

namespace {

constexpr std::size_t kLookAhead = 200'000;  // records

double slowestOfUnequalSpeeds(const Platform& platform) {
    double slowest = HUGE_VAL, fastest = 0;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        if (!platform.computes(NodeId(n))) continue;
        slowest = std::min(slowest, platform.node(NodeId(n)).speed);
        fastest = std::max(fastest, platform.node(NodeId(n)).speed);
    }
    return fastest > slowest ? slowest : 0;
}

}  // namespace

ClusterHistory::ClusterHistory(const Run& run)
    : run_(run),
      nodes_(run.scenario->platform->nodeCount()),
      holdsCore_(run.scenario->graph->taskCount()),
      firstRetry_(holdsCore_.size(), Record::kNone),
      processes_(firstAnswer(pictureExtensions(), &PictureExtensions::makeProcessLayer, run)),
      requests_(firstAnswer(pictureExtensions(), &PictureExtensions::makeRequestLayer, run)),
      slowestSpeed_(slowestOfUnequalSpeeds(*run.scenario->platform)),
      countsBytes_(!run.scenario->system && !run.scenario->hasStore),
      partitions_(run.scenario->file.failures.partitions, *run.scenario->platform) {}

void ClusterHistory::seek(const Replay& replay) {
    using enum RecordKind;
    const std::size_t readBefore = read_;
    if (const std::size_t end = std::min(run_.trace->size(), replay.position() + kLookAhead); end > read_) {
        const RecordBounds bounds(*run_.scenario->graph, *run_.scenario->platform);
        RecordScan scan(
            *run_.trace,
            {taskPlaced, taskRetry, resultChecked, nodeSpeed, gaugeSet, computeBegin, computeEnd, computeFailed, computeStopped,
             phaseEntered, transferEnd, transferLost, flowEnd, dataInitial, dataLost, nodeDown, partitionBegin, partitionEnd},
            read_, end);
        for (const Record& record : scan)
            if (bounds.fit(record)) read(static_cast<std::uint32_t>(scan.indexOf(record)), record);
        read_ = end;
    }
    if (processes_) processes_->update(read_ - readBefore);
    if (requests_) requests_->seek(replay.time(), read_);
    if (std::exchange(position_, replay.position()) == replay.position()) return;
    readTasks(replay);
    partitions_.clear();
    for (const std::uint32_t index : partitionChanges_)
        if (index < position_) partitions_.read((*run_.trace)[index]);
}

void ClusterHistory::read(std::uint32_t index, const Record& record) {
    using enum RecordKind;
    const TaskGraph& graph = *run_.scenario->graph;
    const RecordKind kind = record.kind;
    if (kind == partitionBegin || kind == partitionEnd) return partitionChanges_.push_back(index);
    if (kind == taskRetry) {
        if (static_cast<Reason>(record.a) != Reason::tooFewVotes)
            firstRetry_[record.subject] = std::min(firstRetry_[record.subject], index);
        return;
    }
    const NodeId node = kind == gaugeSet ? NodeId(record.subject) : endsTransfer(record) ? record.to() : record.node();
    if (node.index() >= nodes_.size()) return;
    OfNode& own = nodes_[node.index()];
    if (kind == taskPlaced || kind == computeBegin) {
        const bool holds = kind == taskPlaced && record.b != Record::kNone;
        if (holds || (kind == computeBegin && !holdsCore_[record.subject])) placements_.push_back(index);
        holdsCore_[record.subject] = holds;
    }
    if (kind == computeEnd || kind == computeFailed || kind == computeStopped || kind == resultChecked) own.ends.push_back(index);
    if (endsTransfer(record)) own.arrivals.push_back(index);
    if (kind == phaseEntered && record.b < kAttemptPhases) own.phases.push_back(index);
    if (kind == nodeSpeed) own.speeds.push_back(index);
    if (kind == gaugeSet && run_.scenario->system) {
        own.gauges.resize(run_.scenario->system->system->words.gauges.size());
        if (record.extra < own.gauges.size()) own.gauges[record.extra].push_back(index);
    }
    if (kind == nodeDown) own.crashes.push_back(index);
    if (!countsBytes_) return;
    if (kind == dataInitial || kind == dataLost || (kind == transferEnd && record.from() != node))
        store(index, node, (kind == dataLost ? -1 : 1) * graph.dataBytes(record.data()));
    if (kind != computeEnd) return;
    double made = 0;
    for (const DataId data : graph.outputs(record.task())) made += graph.dataBytes(data);
    store(index, node, made);
}

void ClusterHistory::store(std::uint32_t index, NodeId node, double bytes) {
    if (bytes == 0) return;
    OfNode& own = nodes_[node.index()];
    own.stores.push_back(index);
    own.bytes.push_back(bytes + (own.bytes.empty() ? 0 : own.bytes.back()));
}

void ClusterHistory::readTasks(const Replay& replay) {
    constexpr std::size_t kMaxQueued = 48;
    const std::vector<TaskStatus>& tasks = replay.tasks();
    const auto sinceOf = [&](TaskId task) { return tasks[task.index()].since; };
    cores_.clear();
    queue_.clear();
    queueLength_ = 0;
    for (std::size_t t = 0; t < tasks.size(); ++t) {
        const TaskStatus& task = tasks[t];
        const bool computes = task.state == TaskState::running;
        if (!computes && task.state != TaskState::ready && task.state != TaskState::transfer) continue;
        if (task.node.valid() && (computes || task.lane != Record::kNone)) {
            const HeldAttempt* parts = replay.held().running(TaskId(t));
            const bool isListed = parts != nullptr && parts->lanes.front().node == task.node;
            if (!isListed && task.nodeLife == replay.nodes()[task.node.index()].life)
                cores_.push_back({task.node, task.lane == Record::kNone ? 0 : task.lane,
                                  lanesTogether(*run_.scenario->graph, *run_.scenario->platform, TaskId(t), task.node), TaskId(t),
                                  task.since, computes});
        } else if (!computes && (++queueLength_ <= kMaxQueued || task.since < sinceOf(queue_.back()))) {
            queue_.insert(ranges::upper_bound(queue_, task.since, {}, sinceOf), TaskId(t));
            queue_.resize(std::min(queue_.size(), kMaxQueued));
        }
    }
    // These are the attempts on several nodes, and speculative ones.
    for (const auto& [key, attempt] : replay.held().attempts())
        for (const HeldLanes& held : attempt.lanes)
            if (attempt.runs()) cores_.push_back({held.node, held.lane, held.lanes, key.first, attempt.begin});
    areCoresSorted_ = false;
}

std::span<const CoreUse> ClusterHistory::coresOf(NodeId node) const {
    const auto precedes = [](const CoreUse& a, const CoreUse& b) {
        return std::tie(a.node, a.lane, a.task) < std::tie(b.node, b.lane, b.task);
    };
    if (!std::exchange(areCoresSorted_, true)) std::sort(cores_.begin(), cores_.end(), precedes);
    return {ranges::lower_bound(cores_, node, {}, &CoreUse::node), ranges::upper_bound(cores_, node, {}, &CoreUse::node)};
}

std::vector<Record> ClusterHistory::placementsSince(Time time, std::size_t most) const {
    std::vector<Record> found;
    for (auto at = ranges::lower_bound(placements_, position_);
         at != placements_.begin() && found.size() < most && (*run_.trace)[*--at].time >= time;)
        found.push_back((*run_.trace)[*at]);
    return found;
}

std::optional<Record> ClusterHistory::nearest(const Records& records, int direction,
                                              const Function<bool(const Record&)>& matches) const {
    constexpr int kMaxSteps = 500;  // bounds the time of a frame
    std::ptrdiff_t at = ranges::lower_bound(records, position_) - records.begin() - (direction < 0 ? 1 : 0);
    for (int step = 0; step < kMaxSteps && at >= 0 && at < std::ssize(records) && records[at] < position_ + kLookAhead;
         ++step, at += direction)
        if (const Record record = (*run_.trace)[records[at]]; matches(record)) return record;
    return std::nullopt;
}

std::optional<Record> ClusterHistory::endOf(const CoreUse& use) const {
    return nearest(nodes_[use.node.index()].ends, 1, [&](const Record& end) { return end.task() == use.task; });
}

std::optional<Record> ClusterHistory::endOf(const ActiveTransfer& transfer) const {
    return nearest(nodes_[transfer.to.index()].arrivals, 1, [&](const Record& end) {
        return end.from() == transfer.from &&
               end.subject == (end.kind == RecordKind::flowEnd ? transfer.flow.number : transfer.data.value);
    });
}

std::optional<AttemptPhase> ClusterHistory::phaseOf(const CoreUse& use) const {
    const auto entered =
        nearest(nodes_[use.node.index()].phases, -1, [&](const Record& record) { return record.task() == use.task; });
    return entered && entered->time >= use.since ? std::optional(static_cast<AttemptPhase>(entered->b)) : std::nullopt;
}

std::optional<Record> ClusterHistory::lastCrashOf(NodeId node) const {
    return nearest(nodes_[node.index()].crashes, -1, isNodeFailure);
}

std::optional<double> ClusterHistory::secondsOfSimilar(const CoreUse& use) const {
    const TaskGraph& graph = *run_.scenario->graph;
    const std::optional<Record> end = nearest(nodes_[use.node.index()].ends, -1, [&](const Record& record) {
        return record.kind == RecordKind::computeEnd && graph.kind(record.task()) == graph.kind(use.task);
    });
    if (!end) return std::nullopt;
    const TaskId similar = end->task();
    const std::optional<Record> begin = nearest(placements_, -1, [&](const Record& record) { return record.task() == similar; });
    if (!begin || begin->time >= end->time) return std::nullopt;
    return (end->time - begin->time).seconds() * (graph.work(similar) > 0 ? graph.work(use.task) / graph.work(similar) : 1);
}

double ClusterHistory::secondsWorked(NodeId node, Time begin, Time end) const {
    const Records& speeds = nodes_[node.index()].speeds;
    double seconds = 0;
    for (auto at = ranges::lower_bound(speeds, end, {}, [this](auto record) { return (*run_.trace)[record].time; });
         at != speeds.begin() && end > begin;) {
        const Record change = (*run_.trace)[*--at];
        const Time from = std::max(begin, change.time);
        seconds += (std::exchange(end, from) - from).seconds() * change.a / 1e6;
    }
    return seconds + (end - begin).seconds();
}

double ClusterHistory::gaugeOf(NodeId node, std::size_t gauge) const {
    const std::vector<Records>& gauges = nodes_[node.index()].gauges;
    const auto last = gauge < gauges.size() ? nearest(gauges[gauge], -1, [](const Record&) { return true; }) : std::nullopt;
    return last && std::isfinite(amountOf(*last)) ? amountOf(*last) : 0;
}

double ClusterHistory::bytesOn(NodeId node) const {
    const OfNode& own = nodes_[node.index()];
    const std::ptrdiff_t count = ranges::lower_bound(own.stores, position_) - own.stores.begin();
    return count == 0 ? 0 : std::max(0.0, std::round(own.bytes[count - 1]));
}

}  // namespace loom::picture
