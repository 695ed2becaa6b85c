// Which sizes a search tries next. The bounds of those that it has tried say how far it must look, in both directions.
#pragma once

#include <cstddef>
#include <set>
#include <span>

#include "sim/features/planning/search/outcome.h"

namespace loom {

// How far the usual run is from the goals, in shares of their limits. An overload counts instead, by its load.
double shortfallOf(const PlanQuestion& question, const PlanOutcome& cell);

// `cells` are the outcomes of the question's one ascending axis, and `best` is the leader if one `isEnough`, or else the nearest
// to the goals. Empty once the answer is among them.
std::set<double> furtherSizes(const PlanQuestion& question, std::span<const PlanOutcome> cells, std::size_t best, bool isEnough);

}  // namespace loom
