// Kubernetes' cluster autoscaler: adds nodes of one kind for the pods that fit nowhere, and removes nodes that have not been
// needed for a while. After the folder cluster-autoscaler of kubernetes/autoscaler, whose files the source names.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/features/scaling/autoscaler.h"
#include "core/features/scaling/expanders.h"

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
    [[nodiscard]] bool needsTasks() const override { return true; }

private:
    // A node whose utilisation is low enough for removal.
    struct Candidate {
        NodeId id;
        std::size_t place = 0;  // index in bins_
        bool hasPods = false;
        Time since;  // when the node became unneeded
    };

    void makeBins(const FleetView& view);
    ScaleOrder scaleUp(const FleetView& view, const std::vector<PendingPods>& pending);
    void findCandidates(const FleetView& view);
    void findUnneeded(const FleetView& view);
    [[nodiscard]] ScaleOrder scaleDown(const FleetView& view) const;

    Settings settings_;
    RandomStream draws_;
    // The nodes with room, managed ones first. A full node takes no pod, and is not below any threshold.
    std::vector<PodBin> bins_;
    std::vector<Candidate> unneeded_, unneededBefore_;  // sorted by node id
    Time quietFrom_;                                    // no node is removed before this time
};

}  // namespace loom
