// What limits a run of a task graph, how it would fare on other numbers of workers, and which changes gain most.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/progress.h"
#include "core/base/units.h"
#include "core/results/causes/cause.h"
#include "core/results/trace/limiting_path.h"
#include "core/scenario/variation.h"
#include "sim/features/analysis/run_comparison.h"
#include "sim/features/planning/subject/waits/wait_causes.h"
#include "sim/session/overrides.h"

namespace loom {

struct AnalysisRequest {
    Overrides overrides = {};
    std::string price = {};                     // of a worker for an hour, unless the scenario has prices; may be empty
    unsigned threads = 0;                       // 0: one for each core
    RunPtr run = {};                            // of the scenario, if it has been simulated already
    ScenarioPtr past = {};                      // on the cluster that its log recorded, if the scenario has another
    std::vector<std::string> also = {};         // the records of further runs of the same job
    std::optional<ReplayedRecord> record = {};  // of the scenario, if it has been replayed already
};

// Times are in seconds. They are makespans, or mean response times where tasks arrive over time.
struct WorkerPoint {
    std::uint32_t workers = 0;
    double time = 0;
    std::optional<double> cost = {};
    std::optional<double> timeIfIndependent = {};         // where the dependencies are assumed
    std::vector<Setting> settings = {};                   // give the analyzed scenario this size
    Message keptNodes = {};                               // see keptNodesPhrase()
    bool movesFailures = false;                           // a stated crash happens to another node
    bool isBestCase = false;                              // see isBestCase()
    std::optional<std::pair<double, double>> range = {};  // of the real time, where records tell it
    std::optional<double> timeWithoutSlowdown = {};       // if tasks took as long as in the smallest of several runs
};

struct Improvement {
    Message what;
    std::vector<Setting> settings;  // make it in the analyzed scenario
    std::string step = {};          // which it concerns, and whose name is then the argument of `what`; may be empty
    double time = 0;
    bool isBestCase = false;
};
inline constexpr Text kUseScheduler("Use the scheduler %1");

enum class Bottleneck : std::uint8_t { path, load, data, outside, arrivals };

struct RunAnalysis {
    enum class Unit : std::uint8_t { workers, nodes, cores };
    // A time in which nearly all cores idle, and the work of the critical path in it.
    struct SerialStretch {
        double begin = 0, end = 0;  // s
        std::size_t tasks = 0;
        std::vector<StepTotal> steps = {};
    };

    RunPtr run = {};
    Unit unit = Unit::nodes;
    const char* sizePath = nullptr;  // the setting that counts in that unit
    WorkerPoint own = {};
    std::string currency = {};
    Bottleneck limit = Bottleneck::path;
    LimitingPath path = {};
    std::vector<StepTotal> pathSteps = {}, loadSteps = {};  // seconds of work; those of the load are times the cores
    std::vector<WorkerPoint> curve = {};                    // by workers, with `own`
    // The fewest workers that come within 5 % of the least time. None if more may still help beyond the curve.
    std::optional<WorkerPoint> enough = {};
    double leastTime = 0;
    double chainTime = 0;  // of the longest chain on the fastest nodes, with the time outside the tasks
    // The time under a much better scheduler, if the schedule is so poor that a faster main step would not shorten the run.
    std::optional<double> timeIfRescheduled = {};
    std::vector<Improvement> changes = {};  // at most three, with the best first
    // Only of jobs: the mean and the 95th percentile of the simulated waits in s, and why the recorded jobs waited, if they did.
    std::optional<std::pair<double, double>> waits = {};
    WaitSplitPtr recordedWaits = {};
    std::size_t recordedNodes = 0;  // of the log, if another cluster is analysed

    std::optional<ReplayedRecord> record = {};
    std::optional<RunComparison> comparison = {};  // of several runs on the same workers
    Message misfit = {};                           // see misfitOfRecords()
    std::vector<SlowedStep> slowedSteps = {};      // of several runs on different workers
    GapCause cause = {};                           // against the best other scheduler, if that is much faster
    SerialStretch serial = {};
    std::optional<RecordedStep> slowStep = {};  // after any speed-ups; it takes much of a task on the critical path

    [[nodiscard]] const TaskContention& contention() const { return run->scenario->file.taskChanges.contention; }
    [[nodiscard]] double coresOf(std::uint32_t workers) const {
        return 1.0 * workers * run->scenario->platform->totalCores() / own.workers;
    }
    [[nodiscard]] Setting settingOf(std::uint32_t workers) const { return {sizePath, std::to_string(workers)}; }
    // "4 nodes", or cores where they make no whole number of workers.
    [[nodiscard]] Message sizeOfCores(std::uint32_t cores) const;
    // In the unit of the run's own time.
    [[nodiscard]] std::string timeText(double seconds) const { return formatDuration(seconds, 3, own.time); }
    [[nodiscard]] bool isOfLoad() const { return limit == Bottleneck::load || limit == Bottleneck::arrivals; }
};

// "8 workers".
Message workersPhrase(std::uint32_t count, RunAnalysis::Unit unit);
// "Use 8 workers (ninja -j 8)".
Improvement changeOfWorkers(const WorkerPoint& point, const RunAnalysis& analysis);

// Simulates the scenario about twenty times. The overrides are not applied, but the files that they have read are used.
Result<RunAnalysis> analyzeScenario(const ScenarioPtr& scenario, const AnalysisRequest& request, const Caller& caller,
                                    const Progress& progress);
// The same after the overrides. A workload that stands alone gets fifo, unless it has an order of its own.
Result<RunAnalysis> analyzeInput(ScenarioInput input, AnalysisRequest request, const Caller& caller, const Progress& progress);

}  // namespace loom
