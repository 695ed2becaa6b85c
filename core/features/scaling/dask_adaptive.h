// Dask's adaptive clusters, with a node for a worker. After Scheduler.adaptive_target of distributed/scheduler.py and
// AdaptiveCore.recommendations of distributed/deploy/adaptive_core.py.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/scaling/autoscaler.h"
#include "core/features/scaling/fleet_view.h"

namespace loom {

class DaskAdaptive final : public Autoscaler {
public:
    DaskAdaptive(Time targetDuration, std::uint32_t waitCount, Time period)
        : duration_(targetDuration), waitCount_(waitCount), period_(period) {}
    ScaleOrder decide(const FleetView& view) override;
    [[nodiscard]] bool needsTasks() const override { return true; }

private:
    // The recommendations to close a node, in consecutive evaluations.
    struct CloseCount {
        std::uint64_t lastEvaluation = 0;
        std::uint32_t count = 0;
    };

    [[nodiscard]] std::uint32_t target(const FleetView& view, ScaleReason& reason) const;

    Time duration_;
    std::uint32_t waitCount_;
    Time period_;
    std::uint64_t evaluations_ = 0;
    std::vector<CloseCount> closeCounts_;  // by node
};

}  // namespace loom
