// Kubernetes' cluster autoscaler: adds nodes of one kind for the pods that fit nowhere, and removes nodes that have not been
// needed for a while. After cluster-autoscaler/core and FAQ.md of kubernetes/autoscaler.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "core/scaling/autoscaler.h"
#include "core/scaling/expanders.h"

namespace loom {

class ClusterAutoscaler final : public Autoscaler {
public:
    struct Settings {
        Expander expander = Expander::leastWaste;
        std::uint32_t podsPerNode = 0;
        double threshold = 0;  // per cent of cores or memory below which a node may go
        Time unneeded, afterAdd;
        std::uint32_t emptyAtOnce = 0;
        bool evicts = true;
    };
    ClusterAutoscaler(const Settings& settings, std::uint64_t seed) : settings_(settings), draws_(seed, Purpose::scaling, 0) {}
    ScaleOrder decide(const FleetView& view) override;

private:
    // Those of view.nodes, then those of view.fixed.
    [[nodiscard]] std::vector<PodBin> binsOf(const FleetView& view) const;
    ScaleOrder scaleUp(const FleetView& view, const std::vector<PendingPods>& pending);
    void findUnneeded(const FleetView& view, std::vector<PodBin>& bins);
    [[nodiscard]] ScaleOrder scaleDown(const FleetView& view) const;

    Settings settings_;
    RandomStream draws_;
    std::map<NodeId, Time> unneededSince_;
    Time quietFrom_;  // no node goes before
};

}  // namespace loom
