// Places the programs of a scenario on the cluster, one process per node.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

// Sets Scenario::population if there are programs. The platform's names, the programs' parameters, their inputs and what the
// failure plan says of messages are checked; the error names the place in the file.
Status populate(Scenario& scenario);
// The same, with the warnings about programs and the check against a system.
Status resolvePrograms(Scenario& scenario);

}  // namespace loom
