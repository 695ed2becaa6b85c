#include "core/features/spark/system/spark_what_if.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/features/dataflow/model/dataflow.h"

namespace loom {

namespace {

constexpr double kFlopOfLoggedSecond = 1e9;
constexpr double kUsableStorage = 0.8;        // the rest holds broadcasts and blocks that are being unrolled
constexpr double kLeastContendingRate = 1e6;  // B/s that a task shuffles
constexpr double kLeastSingleFollower = 10;   // s; a shorter task that is alone is a small job, not a partition of a large one

struct LoggedTask {
    double start = 0, fetch = 0, work = 0, write = 0;  // s
    double fetched = 0, written = 0;                   // B

    [[nodiscard]] double seconds() const { return start + fetch + work + write; }
    void stretch(double factor) {
        for (double* time : {&start, &fetch, &work, &write}) *time *= factor;
    }
};
using LoggedTasks = std::vector<LoggedTask>;

LoggedTasks tasksOfDataset(const DatasetSpec& set) {
    const RecordedStage& log = *set.recorded;
    LoggedTasks tasks(set.partitions);
    for (std::size_t t = 0; t < tasks.size(); ++t) {
        const auto at = [t](const std::vector<double>& list) { return t < list.size() ? list[t] : 0; };
        tasks[t] = {at(log.start), at(log.fetch),   at(set.partitionWork) / kFlopOfLoggedSecond,
                    at(log.write), at(log.fetched), at(set.partitionBytes)};
    }
    return tasks;
}

void putTasksInto(DatasetSpec& set, const LoggedTasks& tasks) {
    const auto column = [&](double LoggedTask::*member, double factor = 1) {
        std::vector<double> values;
        for (const LoggedTask& task : tasks) values.push_back(portable(task.*member * factor));
        return values;
    };
    RecordedStage& log = *set.recorded;
    set.partitions = static_cast<std::uint32_t>(tasks.size());
    set.partitionWork = column(&LoggedTask::work, kFlopOfLoggedSecond);
    set.partitionBytes = column(&LoggedTask::written);
    log.start = column(&LoggedTask::start);
    log.fetch = column(&LoggedTask::fetch);
    log.write = column(&LoggedTask::write);
    if (!log.fetched.empty()) log.fetched = column(&LoggedTask::fetched);
    log.spacing.clear();
    log.causes->missed.clear();
}

template <class Member>
double sumOfTasks(const LoggedTasks& tasks, Member member) {
    return std::accumulate(tasks.begin(), tasks.end(), 0.0,
                           [&](double sum, const LoggedTask& task) { return sum + std::invoke(member, task); });
}

// `count` tasks with the same spread of times, which together do `factor` times as much.
LoggedTasks repartitioned(LoggedTasks tasks, std::size_t count, double factor) {
    if (count < tasks.size()) stableSort(tasks, {}, &LoggedTask::seconds);
    LoggedTasks made(count);
    for (std::size_t t = 0; t < count; ++t)
        made[t] = tasks[count < tasks.size() ? (2 * t + 1) * tasks.size() / (2 * count) : t % tasks.size()];
    const auto ratio = [&](auto member) {
        const double sum = sumOfTasks(made, member);
        return sum > 0 ? factor * sumOfTasks(tasks, member) / sum : 0;
    };
    const double time = ratio(&LoggedTask::seconds), fetched = ratio(&LoggedTask::fetched), written = ratio(&LoggedTask::written);
    for (LoggedTask& task : made) {
        task.stretch(time);
        task.fetched *= fetched;
        task.written *= written;
    }
    return made;
}

class WhatIfMaker {
public:
    WhatIfMaker(const DataflowSpec& log, const SparkSettings& settings, const Platform& platform)
        : log_(log), recorded_(*log.recorded->cluster), settings_(settings) {
        for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
            const NodeInfo& node = platform.node(NodeId(n));
            if (node.cores < settings.cpusPerTask) continue;
            ++executors_;
            cores_ += node.cores;
            slots_ += std::floor(static_cast<double>(node.cores) / settings.cpusPerTask);
            // Without a stated heap, an executor has the storage memory that the log's had.
            const double unified = settings.unifiedMemory(node);
            statesMemory_ = statesMemory_ || std::isfinite(unified);
            storage_ += std::isfinite(unified) ? unified : recorded_.storage;
        }
    }

    [[nodiscard]] bool isReplay() const {
        return executors_ == recorded_.executors && cores_ == recorded_.cores && settings_.cpusPerTask == log_.taskCores &&
               !statesMemory_ && settings_.dataScale == 1;
    }

    Result<SparkWhatIf> make() {
        DataflowSpec flow = log_;
        flow.recorded->executors.clear();
        double count = 0;
        for (DatasetSpec& set : flow.datasets) {
            if (!set.recorded || !set.recorded->causes) continue;
            if (count += tasksOf(set); count > kMaxDataflowTasks)
                return failure("the what-if has more than %1 tasks; lower 'dataScale'", {kMaxDataflowTasks});
            move(set);
        }
        for (DataflowAction& action : flow.actions) action.recorded.reset();
        return SparkWhatIf{std::move(flow), evidence()};
    }

private:
    // Spark's default parallelism is the number of cores, and adaptive execution merges partitions down to it.
    [[nodiscard]] bool followsCluster(const DatasetSpec& set) const {
        const StageCauses& causes = *set.recorded->causes;
        if (!settings_.partitionsFollow || causes.input > 0 || causes.readsCache) return false;
        if (set.partitions != causes.slots && set.partitions != causes.executors) return false;
        return set.partitions > 1 || tasksOfDataset(set).front().seconds() > kLeastSingleFollower;
    }

    // More input makes more splits. Any other stage keeps its partitions, which grow.
    [[nodiscard]] double tasksOf(const DatasetSpec& set) const {
        const StageCauses& causes = *set.recorded->causes;
        if (followsCluster(set)) return set.partitions == causes.slots ? slots_ : executors_;
        return causes.input > 0 || causes.readsCache ? std::ceil(set.partitions * settings_.dataScale) : set.partitions;
    }

    [[nodiscard]] double missShareOf(const StageCauses& causes) const {
        return causes.cached > 0 && storage_ > 0
                   ? std::max(0.0, 1 - kUsableStorage * storage_ / (causes.cached * settings_.dataScale))
                   : 0;
    }

    void move(DatasetSpec& set) {
        const StageCauses causes = *set.recorded->causes;
        LoggedTasks tasks = tasksOfDataset(set);
        const double logged = set.partitions, count = tasksOf(set), missShare = missShareOf(causes);
        const bool contends = sumOfTasks(tasks, &LoggedTask::fetched) + sumOfTasks(tasks, &LoggedTask::written) >=
                              kLeastContendingRate * std::max(sumOfTasks(tasks, &LoggedTask::seconds), 1e-3);
        for (std::size_t t = 0; t < tasks.size(); ++t)
            if (const double seconds = tasks[t].seconds(), missed = t < causes.missed.size() ? causes.missed[t] : 0; seconds > 0)
                tasks[t].stretch(std::max(0.0, causes.warm(seconds, t) - missed) / seconds);
        const double scale = logged == 1 && count == 1 && set.from.empty() && causes.input == 0 ? 1 : settings_.dataScale;
        if (count != logged || scale != 1) tasks = repartitioned(std::move(tasks), static_cast<std::size_t>(count), scale);
        const double crowding = std::min(slots_, count) / std::min<double>(causes.slots, logged);
        for (std::size_t t = 0; t < tasks.size(); ++t) {
            const auto place = static_cast<double>(t);
            if (contends) tasks[t].stretch(portable(std::pow(crowding, settings_.contention)));
            if (std::floor((place + 1) * missShare + 0.5) > std::floor(place * missShare + 0.5)) tasks[t].work += causes.missCost;
            if (place < slots_) tasks[t].start += causes.warmUp;
        }
        // What the tasks' times do not explain, such as waits for locality, counts the less the further the cluster is from the
        // log's. Where the log missed the cache, it goes with the misses.
        const double misses = logged - static_cast<double>(ranges::count(causes.missed, 0.0));
        const double kept = causes.missed.empty() || misses == 0 ? 1 : std::min(1.0, missShare * logged / misses);
        set.recorded->delay = portable(causes.driver + kept * causes.idle / (1 + std::abs(std::log2(slots_ / causes.slots))));
        followers_ += followsCluster(set) ? 1 : 0;
        contenders_ += contends && crowding != 1 ? 1 : 0;
        readsCache_ = readsCache_ || causes.readsCache;
        cached_ = std::max(cached_, causes.cached * settings_.dataScale);
        putTasksInto(set, tasks);
    }

    [[nodiscard]] Message cacheSentence() const {
        if (cached_ == 0 || storage_ == 0)
            return Message("Assumed: the cached data fits in memory. The log does not tell its size or the executors' memory.");
        const double each = storage_ / executors_, missed = 1 - kUsableStorage * storage_ / cached_;
        const Message cliff =
            Message("The cache of %1 fits from %2 executors on, with %3 of storage memory each",
                    {formatQuantity(cached_, Dimension::bytes), formatNumber(std::ceil(cached_ / kUsableStorage / each)),
                     formatQuantity(each, Dimension::bytes)});
        if (missed <= 0) return Message("%1. With fewer, the job is much slower.", {cliff});
        return Message("%1. Here %2 % of it is missed in every pass.", {cliff, formatNumber(std::ceil(100 * missed))});
    }

    [[nodiscard]] Evidence evidence() const {
        double end = 0;
        for (const DataflowAction& action : log_.actions) end = std::max(end, action.recorded ? action.recorded->lastTask : 0);
        Evidence evidence{
            Message("Recorded: %1 (executors: %2, cores in all: %3).",
                    {formatQuantity(end, Dimension::time), formatNumber(recorded_.executors), formatNumber(recorded_.cores)}),
            Message("Backtest: where 4 jobs were recorded on several sizes, the real time lay within a factor of 1.6 of the "
                    "prediction in 9 of 10 cases. The model's constants were chosen on those jobs.")};
        Messages& assumed = evidence.assumptions;
        assumed.push_back(
            Message("Assumed: each node is one executor (cores: %1) for the whole run.", {formatNumber(cores_ / executors_, 3)}));
        if (readsCache_) assumed.push_back(cacheSentence());
        if (followers_ > 0)
            assumed.push_back(Message(
                "Assumed: the partitions follow the size of the cluster (stages: %1). 'partitions=fixed' keeps their number.",
                {followers_}));
        if (contenders_ > 0)
            assumed.push_back(
                Message("Assumed: tasks that shuffle slow down with the number that run at once, to the power %1 ('contention').",
                        {formatNumber(settings_.contention)}));
        if (settings_.dataScale != 1)
            assumed.push_back(Message("Assumed: work and shuffles grow in proportion to the input, and nothing spills."));
        return evidence;
    }

    const DataflowSpec& log_;
    const RecordedCluster& recorded_;
    const SparkSettings& settings_;
    double executors_ = 0, cores_ = 0, slots_ = 0, storage_ = 0;  // totals of the platform; storage in B
    bool statesMemory_ = false, readsCache_ = false;
    double cached_ = 0;                           // B, the most that a stage needs
    std::size_t followers_ = 0, contenders_ = 0;  // numbers of stages
};

}  // namespace

Result<std::optional<SparkWhatIf>> sparkWhatIf(const DataflowSpec& log, const SparkSettings& settings, const Platform& platform) {
    if (!log.recorded || !log.recorded->cluster) return std::optional<SparkWhatIf>();
    WhatIfMaker maker(log, settings, platform);
    if (maker.isReplay()) return std::optional<SparkWhatIf>();
    Result<SparkWhatIf> made = maker.make();
    if (!made) return made.error();
    return std::optional(std::move(*made));
}

}  // namespace loom
