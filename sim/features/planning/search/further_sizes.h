// Which sizes a search tries next. The bounds of those that it has tried say how far it must look, in both directions.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <span>

#include "sim/features/planning/search/outcome.h"

namespace loom {

// How far the usual run is from the goals, in shares of their limits. An overload counts instead, by its load.
double shortfallOf(const PlanQuestion& question, const PlanOutcome& cell);

// `cells` are the outcomes of the question's one ascending axis, and `leader` is the best that is enough. Empty once the answer
// is among them.
std::set<double> furtherSizes(const PlanQuestion& question, std::span<const PlanOutcome> cells,
                              std::optional<std::size_t> leader);

}  // namespace loom
