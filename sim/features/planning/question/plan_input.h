// Where the scenario of a plan comes from, in the words of the command line.
#pragma once

#include <string>
#include <vector>

#include "core/base/progress.h"
#include "sim/features/planning/question/plan_keys.h"
#include "sim/session/overrides.h"

namespace loom {

struct PlanInput {
    std::string name{};  // a file or a generator's text; may be empty
    Overrides overrides{};
    bool assumesSize = false;    // see assumeLeastSize()
    bool namesPlatform = false;  // the scenario has the key "platform", even if that equals the default

    // "clusterloom", "run" and the name, or else "SCENARIO".
    [[nodiscard]] std::vector<std::string> runWords() const;
    // The options that make the changes, but for system, seed and what `point` sets anew.
    [[nodiscard]] std::vector<std::string> optionWords(const PlanPoint& point = {}) const;
};

inline bool hasTests(const Scenario& scenario) { return scenario.report.replay && scenario.report.replay->hasTests; }

// Where `input` names no scheduler, tests are dealt to shards with the longest first. Unless it is a scenario file, jobs that
// arrive are not known in advance. Returns its resolved `scenario` under such a scheduler, which is also put into `overrides`.
Result<ScenarioPtr> underSchedulerOfPlan(const ScenarioPtr& scenario, const ScenarioInput& input, Overrides& overrides);

// Puts the cluster and the policy of a log into the overrides, so that the plan's commands state them. Gives the warning that
// says so, or else the empty text. A Spark log gets its system.
Message assumeSurroundingsOfLog(PlanInput& input, std::span<const std::string> vary, const Progress& progress);

// Where the input fails only because its cluster is too small for the job, puts the least size that can run it into the
// overrides. Returns whether it has.
bool assumeLeastSize(PlanInput& input, const ScenarioInput& opened);

}  // namespace loom
