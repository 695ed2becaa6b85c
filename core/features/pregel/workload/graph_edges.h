// Tells a list of a graph's edges from other text. It is no workload by itself: it needs an algorithm.
#pragma once

#include <string_view>

namespace loom {

// Whether the first lines, comments aside, begin with two integers, or are the heading of an edge table or of DIMACS.
bool looksLikeGraphEdges(std::string_view content);

}  // namespace loom
