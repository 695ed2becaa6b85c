// What a comparison shows, in a sentence or two.
#pragma once

#include "app/text/headline.h"
#include "core/results/trace/metrics/least_makespan.h"

namespace loom {

class Comparison;

// `better` and `worse` are places among its sides, or -1. The detail has only what qualifies the result.
Headline comparisonHeadline(const Comparison& comparison, int better, int worse);
// Whether the two sides are a schedule that was changed by hand and its original.
bool isOfMoves(const Comparison& comparison, int better, int worse);
// Of the makespan on the document's cluster; none under another metric or a system.
LeastMakespan lowerBoundOf(const Comparison& comparison);

}  // namespace loom
