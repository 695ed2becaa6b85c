// Nodes by the length of the queue, as batch systems in clouds order them.
#pragma once

#include <cstdint>

#include "core/features/scaling/autoscaler.h"
#include "core/features/scaling/fleet_view.h"

namespace loom {

// Wants the busy nodes, one more for every `length` waiting tasks, and `spare` beyond that.
class QueueLengthRule final : public Autoscaler {
public:
    // A `length` of 0 means as many tasks as fit on a node. With `above` it bursts: so many tasks are left to wait for the
    // primary.
    QueueLengthRule(double length, std::uint32_t spare, Time idle, std::optional<std::uint32_t> above = {})
        : length_(length), spare_(spare), idle_(idle), above_(above) {}
    ScaleOrder decide(const FleetView& view) override;
    [[nodiscard]] std::uint32_t initial() const override { return spare_; }
    [[nodiscard]] bool needsPrimary() const override { return above_.has_value(); }

private:
    double length_;
    std::uint32_t spare_;
    Time idle_;
    std::optional<std::uint32_t> above_;
};

}  // namespace loom
