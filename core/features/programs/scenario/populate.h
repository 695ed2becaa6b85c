// Places the programs of a scenario on the cluster, one process per node.
#pragma once

#include <memory>

#include "core/scenario/scenario.h"

namespace loom {

// Null without programs. The platform's names, the programs' parameters, their inputs and what the failure plan says of messages
// are checked; the error names the place in the file.
Result<std::shared_ptr<const Population>> populate(const ScenarioFile& file, const Platform& platform);
// Replaces the warnings about programs, which a scenario may have inherited from a similar one.
void renewProgramWarnings(Scenario& scenario);

}  // namespace loom
