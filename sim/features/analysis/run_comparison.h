// What several recorded runs of one job show beside each other.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "core/features/studies/run_gap.h"
#include "core/io/report/report.h"
#include "sim/session/recorded_runs.h"

namespace loom {

// "A, B and 2 others".
Message listOfSteps(std::span<const std::string> steps);

// The slowest run against the fastest. The parts add up to the difference of the recorded times.
struct RunComparison {
    std::string slower, faster;
    double slowerTime = 0, fasterTime = 0;  // s
    RunGap gap = {};
    Message changes = {};  // names a smaller pool, the step whose work grew most, and new steps and tasks
};
RunComparison compareRecords(std::span<const ReplayedRecord> records);
Message comparisonSentence(const RunComparison& comparison);
ReportSection comparisonSection(const RunComparison& comparison);

// The mean s of a kind's tasks in the smallest and in the largest of the runs, as the scenario's contention has them.
struct SlowedStep {
    std::string name;
    double before = 0, after = 0;
    double lost = 0;  // core-seconds of all its tasks
};
// The scenario has the runs of a contention. Steps that lose most come first.
Result<std::vector<SlowedStep>> slowedStepsOf(ScenarioFile file, ImportCache& imports);
// How much faster the largest run was than the smallest, and whether tasks slow each other.
Message scalingSentence(const TaskContention& contention, std::span<const SlowedStep> steps);
// Names the steps that lose most; may be empty.
Message slowedStepsSentence(std::span<const SlowedStep> steps);

}  // namespace loom
