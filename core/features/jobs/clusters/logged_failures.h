// The rows of a log of failures as entries of a plan, on the scenario's nodes and clock.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

// Reads failures.log into `loggedFailures`, and adds to the warnings what was assumed or left out.
Status readLoggedFailures(Scenario& scenario);

}  // namespace loom
