// Declares and resolves the key "monitoring".
#pragma once

#include <optional>

#include "core/features/alerts/scenario/monitoring.h"
#include "core/scenario/scenario.h"

namespace loom {

class Fields;

void describeMonitoring(Fields& f, std::optional<Monitoring>& monitoring);
// The platform must have been built, and the checkpoints planned.
Status resolveMonitoring(Scenario& scenario);

}  // namespace loom
