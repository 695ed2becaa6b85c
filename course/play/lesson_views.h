// Which views a scenario can fill.
#pragma once

#include <string_view>

#include "core/scenario/scenario.h"

namespace loom {

// What the view of this key needs and the scenario lacks, such as "tasks"; null if the view has something to show.
const char* lackOfView(std::string_view key, const Scenario& scenario);

}  // namespace loom
