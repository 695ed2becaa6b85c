// The figure by which a configuration is judged, and how it differs from that of one of its runs.
#pragma once

#include <cstddef>

#include "sim/features/planning/search/search.h"

namespace loom {

// The goal that the chart shows.
std::size_t chartedGoal(const PlanResult& result);
// "makespan", or "finish time in 95 % of nights".
Message judgedTitle(const PlanResult& result, std::size_t goal);
// Of a configuration in its steady state: that formulas judge it, and how its runs fared. Else empty.
Message steadyStateSentence(const PlanQuestion& question, const PlanOutcome& cell);
// "only 16 nights", if those are too few for the judged quantile; else empty.
Message fewRunsPhrase(const PlanQuestion& question, const PlanOutcome& cell, std::size_t goal);
// "finish within 3 h, but give cost 21 EUR": what follows the name of the configuration that comes closest to the goals.
Message nearMissPhrase(const PlanQuestion& question, const PlanOutcome& cell);

// Two sentences: both figures, and why they differ. None if the usual or the worst run shows the judged figure.
Messages runBesidePlan(const PlanResult& result, const PlanOutcome& cell, std::size_t goal, bool isWorst);
// The configuration is larger than the one recorded run, so its time is a best case.
bool isBestCase(const PlanQuestion& question, const PlanOutcome& cell);
// Says where the figure of a configuration without randomness comes from.
Message singleRunSentence(const PlanQuestion& question, const PlanOutcome& cell, std::size_t goal, const std::string& figure);
// What the record of a run leaves open about the configuration's time; may be empty.
Message recordSentence(const PlanQuestion& question, const PlanOutcome& cell);
// What a log records, if the scenario states faster jobs or another demand, so that no figure of the plan is that. Else empty.
Message changedLogSentence(const PlanQuestion& question);
// The answer's value of what was minimised; empty if that is a cost, the size or the goal.
Message minimisedSentence(const PlanResult& result, std::size_t goal);

}  // namespace loom
