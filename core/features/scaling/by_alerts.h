// The autoscaler of a cluster that only the actions of alerts scale.
#pragma once

#include "core/features/scaling/autoscaler.h"
#include "core/features/scaling/fleet_view.h"

namespace loom {

// Limits, replacements and the needs of wide tasks apply as under every rule.
class ScaledByAlerts final : public Autoscaler {
public:
    ScaleOrder decide(const FleetView&) override { return {}; }
};

}  // namespace loom
