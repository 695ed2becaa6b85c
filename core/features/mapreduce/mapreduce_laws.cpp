// The formulas for MapReduce jobs: waves, locality, the shuffle and the makespan. Times are left out for very long chains of
// jobs.
#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/features/dataflow/model/shuffle_law.h"
#include "core/features/mapreduce/attempt_steps.h"
#include "core/features/mapreduce/mapreduce_plan.h"
#include "core/model/laws/storage.h"
#include "core/model/platform/computing_nodes.h"

namespace loom {

namespace {

constexpr const char* kMapReducePaper = "Dean, Ghemawat 2004";
// Jobs times pairs of nodes, up to which the bound of every shuffle is worked out.
constexpr double kMaxMapReduceRoutes = 5e6;

struct MapReduceJobTimes {
    double maps = 0, shuffle = 0, reduces = 0;  // s that each adds to the job
    double fetching = 0;                        // s from the first fetch to the last byte
    ShuffleBound bound = {};
};

class MapReduceLawMaker {
public:
    explicit MapReduceLawMaker(const MapReducePlan& plan)
        : plan_(plan), chain_(plan.chain), settings_(plan.settings), nodes_(computingNodeCount(*plan.platform)) {
        for (std::size_t n = 0; n < plan.platform->nodeCount(); ++n) {
            const std::uint32_t slots = plan.slotsOf(NodeId(n), kMapSide);
            if (slots > 0 && !first_.valid()) first_ = NodeId(n);
            speed_ += plan.platform->node(NodeId(n)).speed * slots / static_cast<double>(plan.slots[kMapSide]);
        }
    }

    [[nodiscard]] std::vector<ExpectedFigure> make() const {
        std::vector<ExpectedFigure> out;
        const Message shared =
            plan_.sharesCores && settings_.slowStart < 1 ? Message("early reduces take cores from the maps") : Message();
        out.push_back({{"mapWaves", allWaves(kMapSide)}, Message("ceil(maps / map slots)"), kMapReducePaper, Message()});
        out.push_back(
            {{"reduceWaves", allWaves(kReduceSide)}, Message("ceil(reduces / reduce slots)"), kMapReducePaper, Message()});
        if (!chain_.tasks.front().reads.empty()) out.push_back(locality());
        const double routes = std::min(nodes_, 256) * std::min(nodes_, 256);
        if (static_cast<double>(chain_.jobs.size()) * routes > kMaxMapReduceRoutes) return out;

        std::vector<MapReduceJobTimes> times;
        MapReduceJobTimes sum;
        for (const MapReduceJob& job : chain_.jobs) {
            times.push_back(timesOf(job));
            sum.maps += times.back().maps;
            sum.fetching += times.back().fetching;
            sum.bound.networkBytes += times.back().bound.networkBytes;
        }
        const Message busiest =
            times.size() == 1 && !times[0].bound.busiest.empty() ? Message(" (%1)", {times[0].bound.busiest}) : Message();
        out.push_back({{"mapTime", sum.maps},
                       settings_.workerRamp > 0 ? Message("waves x mean map + ramp / 2") : Message("waves x mean map"),
                       kMapReducePaper,
                       shared});
        const bool waits = settings_.slowStart < 1 || allWaves(kReduceSide) > static_cast<double>(chain_.jobs.size());
        out.push_back(
            {{"shuffleTime", sum.fetching},
             Message("bytes / bandwidth of the busiest link or disk%1%select{| + waits for maps and slots}2", {busiest, waits}),
             "tasks dealt out evenly",
             shuffleNote()});
        out.push_back({{"networkShuffleBytes", sum.bound.networkBytes},
                       Message("map output x (1 - 1 / nodes)"),
                       "tasks dealt out evenly",
                       Message()});
        out.push_back({{"makespan", makespan(times)},
                       Message("start-up + map waves x map + shuffle after the maps + reduce waves x reduce"),
                       kMapReducePaper,
                       shared});
        return out;
    }

private:
    [[nodiscard]] Message shuffleNote() const {
        if (settings_.parallelCopies > 0 && static_cast<int>(settings_.parallelCopies) < nodes_ - 1)
            return Text("a reduce fetches from few nodes at once");
        if (settings_.heartbeat > 0) return Text("reduces begin one by one, at the heartbeats of their nodes");
        return settings_.workerRamp > 0 ? Text("reduces begin one by one, as their nodes join") : Text();
    }

    [[nodiscard]] double waves(const MapReduceJob& job, MapReduceSide side) const {
        return laws::waves(job.tasks(side).count, static_cast<double>(plan_.slots[side]));
    }
    [[nodiscard]] double allWaves(MapReduceSide side) const {
        double all = 0;
        for (const MapReduceJob& job : chain_.jobs) all += waves(job, side);
        return all;
    }

    // Either a split looks among the nodes that are still free, or a node among the splits that still wait.
    [[nodiscard]] ExpectedFigure locality() const {
        const int replicas = std::min(static_cast<int>(settings_.replicas), nodes_);
        const bool splitsChoose = settings_.heartbeat == 0 && settings_.workerRamp == 0;
        const double elsewhere = 1 - static_cast<double>(replicas) / nodes_;
        const double perNode = static_cast<double>(plan_.slots[kMapSide]) / nodes_;
        double local = 0, maps = 0;
        bool oneWave = splitsChoose;
        for (const MapReduceJob& job : chain_.jobs) oneWave = oneWave && job.maps.count <= plan_.slots[kMapSide];
        for (const MapReduceJob& job : chain_.jobs)
            for (std::uint32_t m = 0; m < job.maps.count; ++m, ++maps)
                local += oneWave
                             ? laws::localityProbability(nodes_, replicas, std::max(1, nodes_ - static_cast<int>(m / perNode)))
                             : 1 - std::pow(elsewhere, m + 1);
        return {{"dataLocalShare", local / maps},
                oneWave ? Message("mean of 1 - C(N-r, k)/C(N, k) over the k nodes still free")
                        : Message("mean of 1 - (1 - r/N)^k over the k splits that still wait"),
                "r replicas placed uniformly on N nodes",
                settings_.localityWait > 0 ? Message("the job waits for nodes with a split") : Message()};
    }

    // Waves of mean tasks, or the longest task.
    [[nodiscard]] double phaseSeconds(const MapReduceJob& job, MapReduceSide side) const {
        const StageRange tasks = job.tasks(side);
        if (tasks.count == 0) return 0;
        const double atOnce = std::min<double>(tasks.count, static_cast<double>(plan_.slots[side]));
        MapReducePace pace(*plan_.platform, first_, std::ceil(atOnce / nodes_));
        pace.speed = speed_;
        double all = 0, longest = 0, stored = 0;
        for (std::uint32_t t = tasks.first; t < tasks.first + tasks.count; ++t) {
            double seconds = settings_.heartbeat / 2;
            for (const MapReduceStep& step : attemptSteps(chain_, settings_, TaskId(t))) {
                seconds += pace.seconds(step, chain_);
                if (step.kind == MapReduceStep::Kind::store) stored += step.amount * chain_.files[step.file].replicas;
            }
            all += seconds;
            longest = std::max(longest, seconds);
        }
        return std::max({waves(job, side) * all / tasks.count, longest,
                         settings_.fileSystemRate > 0 ? stored / settings_.fileSystemRate : 0});
    }

    [[nodiscard]] MapReduceJobTimes timesOf(const MapReduceJob& job) const {
        MapReduceJobTimes times{settings_.workerRamp / 2 + phaseSeconds(job, kMapSide), 0, phaseSeconds(job, kReduceSide)};
        std::vector<double> outputs, partitions;
        for (std::uint32_t m = 0; m < job.maps.count; ++m) outputs.push_back(chain_.tasks[job.maps.first + m].output);
        for (std::uint32_t r = 0; r < job.reduces.count; ++r) partitions.push_back(chain_.tasks[job.reduces.first + r].fetched);
        if (ranges::none_of(partitions, [](double bytes) { return bytes > 0; })) return times;
        times.bound = shuffleBound(*plan_.platform, evenShuffleLoad(*plan_.platform, outputs, partitions));
        const double remote = *std::ranges::max_element(partitions) * (1 - 1.0 / nodes_);
        times.shuffle = std::max(times.bound.seconds, settings_.fetchRate > 0 ? remote / settings_.fetchRate : 0);
        addOverlap(job, times);
        return times;
    }

    // The reduces that begin early fetch all but the last wave of maps while those run; later waves of reduces wait for a slot.
    void addOverlap(const MapReduceJob& job, MapReduceJobTimes& times) const {
        const double mapWaves = waves(job, kMapSide), reduceWaves = waves(job, kReduceSide);
        const double before = std::max(1.0, laws::waves(plan_.slowStartOf(job), static_cast<double>(plan_.slots[kMapSide])));
        const double early = times.maps * (1 - before / mapWaves);
        const double slots = static_cast<double>(plan_.slots[kReduceSide]) * (plan_.sharesCores ? settings_.reduceRampUp : 1);
        times.shuffle -= std::min(early, times.shuffle * std::min(1.0, slots / job.reduces.count) * (1 - 1 / mapWaves));
        times.fetching = early + times.shuffle + times.reduces * (1 - 1 / reduceWaves);
    }

    // Jobs take turns in their order, each with the whole cluster.
    [[nodiscard]] double makespan(const std::vector<MapReduceJobTimes>& times) const {
        std::vector<double> ends;  // by action
        std::size_t next = 0;      // index of a job
        double clock = 0;
        for (const DataflowAction& action : chain_.flow->actions) {
            double after = 0;
            for (const std::uint32_t earlier : action.after) after = std::max(after, ends[earlier]);
            clock = std::max({clock, action.submit, after + action.pause});
            for (; next <= chain_.lastJobs[ends.size()]; ++next)
                clock += settings_.jobStartup + times[next].maps + times[next].shuffle + times[next].reduces;
            ends.push_back(clock);
        }
        return clock;
    }

    const MapReducePlan& plan_;
    const MapReduceChain& chain_;
    const MapReduceSettings& settings_;
    int nodes_;
    NodeId first_;      // the first node with slots; its disk and link stand for all
    double speed_ = 0;  // flop/s, the mean of the slots
};

}  // namespace

std::vector<ExpectedFigure> mapReduceLaws(const MapReducePlan& plan) { return MapReduceLawMaker(plan).make(); }

}  // namespace loom
