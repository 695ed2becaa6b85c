// The page Compare, its menu and its exported figures.
#pragma once

namespace loom {

struct Feature;

void addComparisonRows(Feature& feature);

}  // namespace loom
