// The scene Side by side, its menu and its exported figure.
#pragma once

namespace loom {

struct Feature;

void addComparisonRows(Feature& feature);

}  // namespace loom
