// The rows of a log of failures as entries of a plan, on the scenario's nodes and clock.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

class Fields;

void describeFailureLog(Fields& f, FailurePlan& plan);
// Takes `loggedFailures` from `like` if that has read the same log for the same nodes.
void reuseLoggedFailures(Scenario& scenario, const Scenario& like);
// Reads failures.log into `loggedFailures` unless that is set, and adds to the warnings what was assumed or left out.
Status readLoggedFailures(Scenario& scenario);

}  // namespace loom
