// Why a configuration is not enough: the bound that it breaks, or what limits the nearest one.
#pragma once

#include "sim/features/planning/words/sentence.h"

namespace loom {

// "the backlog grows without end, as the offered load is 280 % of what the cores can do". The configuration must be overloaded.
Message overloadClause(const PlanOutcome& cell);
// The words that take the place of a configuration's usual verdict; may be empty. `meetsShown` is about the goal that is shown.
Message remarkOnVerdict(const PlanResult& result, const PlanOutcome& cell, bool meetsShown);
// "error rate: 3 %", for a table that shows the metric of another goal.
Message figureOfGoal(const PlanQuestion& question, std::size_t goal, double value);
// "14 workers in 'database'", for each resource that the search has enlarged.
Messages enlargedPhrases(const PlanQuestion& question);
// Names the resources that the search has enlarged, and the assumed limit on errors. May be empty.
Message systemSentences(const PlanQuestion& question);
// Empty unless a bound, and not the simulation, gives the configuration's figure for that goal.
Message boundSentence(const PlanQuestion& question, const PlanOutcome& cell, std::size_t goal);
// That of a sufficient answer, or else the one that rules out the next smaller size or the autoscaler's minimum. May be empty.
Message boundOfAnswerSentence(const PlanResult& result, std::size_t goal, const SettingNames& names);
// Names the set-up and the time outside the tasks. Empty unless they are a notable part of `total`, in s.
Message timeBeforeTasksSentence(const Scenario& scenario, double total);
Message limitSentence(const PlanResult& result, const PlanLimit& limit);

}  // namespace loom
