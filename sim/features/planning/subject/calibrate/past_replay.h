// A recorded log or trace simulated again, and how far the two differ. Times are seconds on the simulation's clock.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/progress.h"
#include "core/results/trace/metrics/job_times.h"
#include "core/results/trace/run.h"
#include "core/scenario/scenario.h"

namespace loom {

// Statistics of some jobs that have times in both. A wait begins when a job is submitted and those that it depends on have ended.
struct PastFigures {
    std::size_t jobs = 0;
    std::size_t startsAgree = 0;                       // within PastReplay::tolerance
    double recordedWait = 0, simulatedWait = 0;        // means
    double recordedP95Wait = 0, simulatedP95Wait = 0;  // not computed for a group
    double recordedRun = 0, simulatedRun = 0;          // means
    double waitError = 0, runError = 0;                // mean absolute differences
    double error = 0;                                  // mean absolute difference of starts and ends together
};

enum class PastAspect : std::uint8_t { width, length, queue, user, kind, period };
// "width", "length" ...
const char* wordOf(PastAspect aspect);

struct PastGroup {
    PastAspect aspect = PastAspect::width;
    std::string name;          // of a queue, user or kind
    double low = 0, high = 0;  // cores from and to; s from and below, which may be infinite
    PastFigures figures;
    double share = 0;  // of all differences in waiting and running
};

// The job at which log and simulation part: the earliest start, of either, that the other does not have.
struct PastDifference {
    TaskId task;
    std::string name;
    double recordedStart = 0, simulatedStart = 0;
};

struct PastStretch {
    double from = 0, to = 0;
};

// What the log alone says of the cluster.
struct RecordedCoreUse {
    std::uint64_t peakCores = 0;  // most cores in use at one time
    double peakAt = 0;
    double secondsAbove = 0;        // during which more were in use than the scenario's cluster has
    std::vector<PastStretch> idle;  // long stretches in which jobs waited and none ran, the longest first
};

struct PastReplay {
    RunPtr run;  // with RecordDetail::tasks
    std::optional<double> recordedSpan,
        simulatedSpan;              // from the beginning of the log to the last end; none: unknown, unfinished
    double tolerance = 0;           // starts that are less apart agree: 1 s in a log of whole seconds
    PastFigures all;                // no jobs where the log has only a makespan
    std::size_t untimed = 0;        // jobs without times in the log
    std::size_t unfinished = 0;     // jobs with recorded times that do not end in the simulation
    std::size_t killed = 0;         // jobs that the simulation ends at their estimates
    std::vector<PastGroup> groups;  // by aspect; of queues, users and kinds the ten with the greatest share
    std::optional<PastDifference> firstDifference;
    std::uint64_t clusterCores = 0;
    bool ofSystem = false;    // whose tasks are its own, and cannot be matched with the log's
    bool lacksWaits = false;  // the log has no submission times, so its waits of 0 mean nothing
    RecordedCoreUse use;
};

// Whether its workload is a log or trace that says when tasks ran, or at least when the last ended.
bool hasPast(const Scenario& scenario);

// A run of a log beside the record, over the jobs that have times in both.
struct PastComparison {
    PastFigures all, onGpus;
    double recordedUtilisation = 0,
           simulatedUtilisation = 0;  // of the scenario's cores, from the first submission to the last end
};
// None unless the run is of jobs that arrive over time, and has kept the records of its attempts.
std::optional<PastComparison> compareWithPast(const Run& run);

// Takes one simulation; `progress` counts its tasks. An Error without a past, where the run cannot begin, and once cancelled.
Result<PastReplay> replayPast(const ScenarioPtr& scenario, Progress& progress);
// The same from a run that is at hand. It must have a past, and the records of its tasks.
PastReplay replayOfRun(const RunPtr& simulated);

// The scenario under the usual batch policy that gives most of the log's starts. Another policy must miss a tenth fewer than
// its own, since a few agree by chance. A long log keeps its own: that is left to the fit. Cancelling `outer` ends the search.
ScenarioPtr underPolicyOfLog(const ScenarioPtr& own, const Progress* outer = nullptr);

}  // namespace loom
