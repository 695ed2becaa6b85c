// A contest as JSON.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "sim/sweep/contest.h"

namespace loom {

// Of the best makespan; where performance profiles are read.
inline constexpr double kProfileFactors[] = {1, 1.01, 1.02, 1.05, 1.1, 1.2, 1.5, 2, 3, 5, 10};

nlohmann::ordered_json contestJson(const Contest& contest);

}  // namespace loom
