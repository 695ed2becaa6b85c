// What the records of a build, a test suite or a pipeline say beside their replay.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/progress.h"
#include "core/results/trace/run.h"
#include "sim/session/overrides.h"

namespace loom {

// A record against its replay on the recorded workers.
struct ReplayedRecord {
    std::string name;
    RunPtr replay;  // with the records of its tasks

    [[nodiscard]] double recorded() const { return replay->scenario->recordedMakespan.value_or(0); }  // s; 0: not known
    [[nodiscard]] double replayed() const { return replay->totals.lastCommit.seconds(); }
    [[nodiscard]] std::uint32_t cores() const { return replay->scenario->platform->totalCores(); }
    // A report of parallel tests states neither its workers nor their start-up, so its time corrects no task's.
    [[nodiscard]] bool refutesReplay() const;
    // Empty unless the two differ by more than 10 %.
    [[nodiscard]] Message misfitSentence() const;
    // The task that was queued longest, and for how many s; none() and 0 if the record has no waits.
    [[nodiscard]] std::pair<TaskId, double> longestWait() const;
    // Empty unless that wait exceeds `least` s.
    [[nodiscard]] Message longestWaitSentence(double least) const;
};

// That of the scenario's one record, or the same for the runs from which its slowdown was learnt.
Message misfitOfRecords(const Scenario& scenario, const ReplayedRecord& record);

// None unless the scenario's workload is the record of one run.
std::optional<ReplayedRecord> replayedRecordOf(const Scenario& scenario, ImportCache& imports, const Progress& progress);

// The cores on which the run was recorded, or 0. Of a tool's record, they are the most that were busy or that it was given.
std::uint32_t recordedCores(const Scenario& scenario);
// The record to show beside a simulation: the one on as many cores if there is such, or else that of the workload. Its time and
// its cores are 0 if they are not known.
TaskContention::Record recordBeside(const Scenario& scenario);

// Whether the scenario has more cores than its one record, so that tasks may slow each other by an unknown amount. Tests that
// ran one by one are shared out to machines of their own.
bool isBestCase(const Scenario& scenario, double cores);

// Several runs of one job. The overrides' assumptions hold for each.
struct JoinedRuns {
    ScenarioInput input;                  // the run to simulate: the last of the largest, unless the first is a scenario
    std::vector<ReplayedRecord> records;  // that of `input` first
    std::string contention;               // the setting of what was learnt; empty if all had about as many busy cores
};
Result<JoinedRuns> joinRuns(ScenarioInput first, std::span<const std::string> others, const Overrides& overrides,
                            const Caller& caller, const Progress& progress);

// The median s that the CI jobs in a file spend outside their step of tests. The caller hears which steps those are.
Result<double> setupOfRecordedJobs(const std::string& path, const Caller& caller);

}  // namespace loom
