// What ran in a Spark log, in the terms in which it is replayed. Times are ms of the log's clock.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/message.h"
#include "core/features/dataflow/model/dataflow_spec.h"
#include "core/features/spark/import/spark_log.h"

namespace loom {

// An attempt of the log, whether it succeeded or not: each held a core.
struct ReplayedTask {
    const SparkAttempt* attempt = nullptr;
    double finish = 0;   // capped at the end of the task's stage
    double begin = 0;    // when the replay gives it its core; see explainLaunches()
    double spacing = 0;  // see RecordedStage
};

// One attempt at a stage.
struct ReplayedStage {
    std::string name;
    std::vector<ReplayedTask> tasks;     // in the order of their launches
    std::vector<std::uint32_t> parents;  // indices of earlier stages
    std::uint32_t job = 0;
    double submission = 0, end = 0;
    double runnable = 0;  // when the job was submitted and the parents had ended
    double offer = 0;     // when the replay offers its tasks
    bool isRead = false;  // another stage depends on this one

    [[nodiscard]] double firstLaunch() const { return tasks.front().attempt->launch; }
};

struct ReplayedJob {
    std::string name, pool;
    std::uint32_t lastStage = 0;
    double submission = 0, firstLaunch = 0, end = 0;
    double replayedSubmission = 0, replayedEnd = 0;  // never before the logged times; see explainLaunches()
};

// Points into the log, which must outlive it.
struct SparkReplay {
    std::vector<ReplayedStage> stages;  // sorted by first launch
    std::vector<ReplayedJob> jobs;      // the jobs that ran a task, sorted by submission
};

// Groups the attempts whose times are known.
SparkReplay replayOfLog(const SparkLog& log);

// Sets the times of the replay, so that a scheduler that gives every free core to the next task ends each when the log
// does. The short time between the end of a task and the next launch on its core becomes part of the next task. A task that was
// held back for longer, while a core was free (locality, a resource profile, an excluded executor, a busy driver), gets a
// spacing.
void explainLaunches(SparkReplay& replay, const SparkLog& log);

// One entry per stage. Call explainLaunches() first.
std::vector<StageCauses> causesOfStages(const SparkReplay& replay, const SparkLog& log);

// The result has no datasets if no attempt has times. `origin` is the time 0 of the run.
DataflowSpec dataflowOfLog(const SparkLog& log, double origin, Messages& warnings);

}  // namespace loom
