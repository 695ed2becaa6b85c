// How many nodes waiting pods need. After cluster-autoscaler/estimator/binpacking_estimator.go of kubernetes/autoscaler.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/features/scaling/fleet_view.h"

namespace loom {

// A node, as it would be with the pods that were tried on it.
struct PodBin {
    std::uint32_t kind = 0;
    PodCapacity free;
    std::uint32_t slots = 0;  // free pod slots
    bool empty = true;

    // Adds as many pods as fit, and returns their number.
    std::uint64_t take(const PodGroup& group, std::uint64_t pods);
};

struct PendingPods {
    const PodGroup* group = nullptr;
    std::uint64_t count = 0;
};

// First fit on existing and ordered nodes. Pods that do not fit stay in `pods`.
void packOnto(std::span<PodBin> bins, std::vector<PendingPods>& pods);

struct NodeEstimate {
    std::uint32_t kind = 0;
    std::uint32_t nodes = 0;
    std::uint64_t pods = 0;  // pods that the nodes take
    PodCapacity asked;       // total request of those pods
};

// First fit decreasing on at most `most` new nodes like `fresh`. A pod's size is its share of the cores plus its share of the
// memory.
NodeEstimate estimateNodes(std::vector<PendingPods> pods, const PodBin& fresh, std::uint32_t most);

}  // namespace loom
