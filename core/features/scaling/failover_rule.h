// A standby in another region or cloud.
#pragma once

#include "core/features/scaling/autoscaler.h"
#include "core/features/scaling/fleet_view.h"

namespace loom {

// Replaces the cores of the unmanaged nodes that are down, once some have been down for `after`, and drains the replacements
// when they return.
class FailoverRule final : public Autoscaler {
public:
    explicit FailoverRule(Time after) : after_(after) {}
    ScaleOrder decide(const FleetView& view) override;
    [[nodiscard]] bool needsPrimary() const override { return true; }

private:
    Time after_;
    Time downSince_ = Time::never();
};

}  // namespace loom
