// What the JSON of several commands says of their scenario.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "core/scenario/scenario.h"

namespace loom {

// What schedulers are allowed to know: how exact task times are, and how old what they see of the nodes is (s).
nlohmann::ordered_json informationJson(const ScenarioFile& file);
// The keys "prices" and "power" with where these come from, if the scenario has them.
void addOriginsJson(const Scenario& scenario, nlohmann::ordered_json& json);

}  // namespace loom
