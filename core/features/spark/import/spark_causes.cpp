// Which parts of a stage's recorded times belong to the cluster that it ran on: warm-up, cache misses and idle slots.
#include <algorithm>
#include <cmath>
#include <functional>
#include <map>

#include "core/base/statistics.h"
#include "core/features/spark/import/spark_replay.h"

namespace loom {
namespace {

constexpr std::size_t kFewestForMedian = 3;
// Where all tasks of a stage were cold, warming up is taken to cost a multiple of their time outside their own code, most of
// which goes into loading classes; but at most a share of the task.
constexpr double kWarmUpOverStart = 3, kMaxWarmUpShare = 0.6;
// Where the log has no misses, one is taken to cost a multiple of the task that filled the cache: it also evicts and collects
// garbage. A partition that went to disk is read back at a rate in B/s.
constexpr double kMissOverFill = 2, kRateOfCachedDisk = 1e8;

double secondsOfTask(const ReplayedTask& task) { return std::max(0.0, task.finish - task.begin) / 1000; }

// The stage's duration if each task goes, in order, to the slot that is free first.
double lengthOnSlots(const ReplayedStage& stage, std::size_t slots) {
    std::vector<double> ends(std::min(slots, stage.tasks.size()));
    for (const ReplayedTask& task : stage.tasks) {
        std::ranges::pop_heap(ends, std::greater());
        ends.back() += secondsOfTask(task);
        std::ranges::push_heap(ends, std::greater());
    }
    return std::ranges::max(ends);
}

class CauseFinder {
public:
    CauseFinder(const SparkReplay& replay, const SparkLog& log) : replay_(replay), log_(log), causes_(replay.stages.size()) {}

    std::vector<StageCauses> find() {
        countExecutors();
        for (std::size_t s = 0; s < causes_.size(); ++s) {
            findCachedData(s);
            findWarmUp(s);
        }
        findMisses();
        findGaps();
        return std::move(causes_);
    }

private:
    [[nodiscard]] bool isMiss(std::size_t stage, const ReplayedTask& task) const {
        return fillerOf_.contains(stage) && task.attempt->missedCache;
    }
    // A task's duration without its warm-up.
    [[nodiscard]] double warmSeconds(std::size_t stage, std::size_t task) const {
        return causes_[stage].warm(secondsOfTask(replay_.stages[stage].tasks[task]), task);
    }

    // Counts the executors that were present at each stage's last launch.
    void countExecutors() {
        std::map<double, std::pair<double, double>> present;  // the numbers of executors and slots from each time on
        for (const SparkExecutor& executor : log_.executors)
            for (const auto& [time, sign] : {std::pair(executor.added, 1.0), {executor.removed, -1.0}}) {
                present[time].first += sign;
                present[time].second += sign * std::floor(executor.cores / log_.coresOfTask());
            }
        std::pair<double, double> sum;
        for (auto& [time, count] : present) count = sum = {sum.first + count.first, sum.second + count.second};
        for (std::size_t s = 0; s < causes_.size(); ++s) {
            const auto after = present.upper_bound(replay_.stages[s].tasks.back().attempt->launch);
            if (after == present.begin()) continue;
            causes_[s].executors = static_cast<std::uint32_t>(std::clamp(std::prev(after)->second.first, 1.0, 1e9));
            causes_[s].slots = static_cast<std::uint32_t>(std::clamp(std::prev(after)->second.second, 1.0, 1e9));
        }
    }

    // The first stage that has a cached dataset fills the cache, and later ones read it. Since Spark 2.3 a log has the sizes of
    // blocks only on request, but a task that reads a block counts it as its input (RDD.getOrCompute).
    void findCachedData(std::size_t s) {
        const ReplayedStage& stage = replay_.stages[s];
        StageCauses& causes = causes_[s];
        for (const ReplayedTask& task : stage.tasks) causes.input += task.attempt->inputBytes;
        double needed = 0, largest = -1;
        for (const std::uint64_t id : log_.stages.at(stage.tasks.front().attempt->stage).cached) {
            const SparkCachedData& data = log_.cached.at(id);
            const double bytes = data.blocks > 0 ? data.blockBytes / data.blocks * data.partitions : 0;
            needed += bytes;
            const auto [first, isNew] = firstStageOf_.try_emplace(id, s);
            if (isNew || bytes <= largest) continue;
            largest = bytes;
            fillerOf_[s] = {first->second, data.spillsToDisk};
        }
        if (fillerOf_.contains(s)) causes.cached = largest > 0 ? needed : causes.input;
        causes.readsCache = fillerOf_.contains(s);
    }

    // The first task in each slot is cold.
    void findWarmUp(std::size_t s) {
        std::vector<double> cold, warm, starts;
        const std::vector<ReplayedTask>& tasks = replay_.stages[s].tasks;
        for (std::size_t t = 0; t < tasks.size(); ++t) {
            const double seconds = secondsOfTask(tasks[t]);
            if (t < causes_[s].slots) starts.push_back(std::fmax(0, seconds - tasks[t].attempt->runTime / 1000));
            if (!isMiss(s, tasks[t])) (t < causes_[s].slots ? cold : warm).push_back(seconds);
        }
        causes_[s].warmUp = warm.size() >= kFewestForMedian
                                ? std::max(0.0, upperMedian(cold) - upperMedian(warm))
                                : std::min(kWarmUpOverStart * upperMedian(starts), kMaxWarmUpShare * upperMedian(cold));
    }

    void findMisses() {
        struct Times {
            std::vector<double> hits, misses;
        };
        std::map<std::size_t, Times> ofStage;
        std::map<std::size_t, Times> ofData;  // task times, by the stage that filled the cache
        for (const auto& [s, filler] : fillerOf_)
            for (std::size_t t = 0; t < replay_.stages[s].tasks.size(); ++t)
                for (Times* times : {&ofStage[s], &ofData[filler.stage]})
                    (isMiss(s, replay_.stages[s].tasks[t]) ? times->misses : times->hits).push_back(warmSeconds(s, t));
        const auto missCostOf = [](const Times& times, double hit) {
            double sum = 0;
            for (const double miss : times.misses) sum += miss;
            return std::max(0.0, sum / static_cast<double>(times.misses.size()) - hit);
        };
        std::map<std::size_t, std::pair<double, double>> usual;  // a hit and the cost of a miss, by the stage that filled it
        for (const auto& [filler, times] : ofData) {
            std::vector<double> fills(replay_.stages[filler].tasks.size());
            for (std::size_t t = 0; t < fills.size(); ++t) fills[t] = warmSeconds(filler, t);
            const double hit = upperMedian(times.hits);
            usual[filler] = {
                hit, times.misses.size() >= kFewestForMedian ? missCostOf(times, hit) : kMissOverFill * upperMedian(fills)};
        }
        for (const auto& [s, filler] : fillerOf_) {
            const Times& own = ofStage[s];
            const std::vector<ReplayedTask>& tasks = replay_.stages[s].tasks;
            const double hit = own.hits.size() >= kFewestForMedian ? upperMedian(own.hits) : usual[filler.stage].first;
            StageCauses& causes = causes_[s];
            causes.missCost = own.misses.size() >= kFewestForMedian ? missCostOf(own, hit)
                              : filler.spillsToDisk ? causes.cached / static_cast<double>(tasks.size()) / kRateOfCachedDisk
                                                    : usual[filler.stage].second;
            for (std::size_t t = 0; t < tasks.size() && !own.misses.empty(); ++t)
                causes.missed.push_back(isMiss(s, tasks[t]) ? std::max(0.0, warmSeconds(s, t) - hit) : 0);
        }
    }

    // Waiting while other tasks ran is queueing, which another cluster decides anew.
    void findGaps() {
        double busyUntil = 0;
        for (std::size_t s = 0; s < causes_.size(); ++s) {
            const ReplayedStage& stage = replay_.stages[s];
            const double first = stage.tasks.front().begin, submitted = std::max(stage.runnable, stage.submission);
            causes_[s].driver = (submitted - stage.runnable + std::max(0.0, first - std::max(submitted, busyUntil))) / 1000;
            if (busyUntil <= first && (s + 1 == causes_.size() || replay_.stages[s + 1].tasks.front().begin >= stage.end))
                causes_[s].idle = std::max(0.0, (stage.end - first) / 1000 - lengthOnSlots(stage, causes_[s].slots));
            busyUntil = std::max(busyUntil, stage.end);
        }
    }

    struct Filler {
        std::size_t stage = 0;
        bool spillsToDisk = false;
    };

    const SparkReplay& replay_;
    const SparkLog& log_;
    std::vector<StageCauses> causes_;
    std::map<std::uint64_t, std::size_t> firstStageOf_;  // by cached dataset
    std::map<std::size_t, Filler> fillerOf_;  // for each stage that reads the cache, the stage that cached its largest dataset
};

}  // namespace

std::vector<StageCauses> causesOfStages(const SparkReplay& replay, const SparkLog& log) {
    return CauseFinder(replay, log).find();
}

}  // namespace loom
