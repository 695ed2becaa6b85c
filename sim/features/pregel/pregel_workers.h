// Pregel's workers: on which node each runs, and which partitions it holds.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/pregel/system/pregel_placement.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// A partition goes back to the worker that it began on.
struct PartitionMove {
    std::uint32_t partition = 0;
    NodeId from, to;
};

// The runtime and the plan must outlive it.
class PregelWorkers {
public:
    PregelWorkers(SystemRuntime& runtime, const PregelPlan& plan);

    [[nodiscard]] const PregelPlacement& placement() const { return placement_; }
    // The workers that have a node, ascending.
    [[nodiscard]] const std::vector<std::uint32_t>& placed() const { return placed_; }
    [[nodiscard]] std::vector<std::uint32_t> workersOn(NodeId node) const;

    // The worker is gone, and its partitions are marked in `lost`.
    void evict(const std::vector<std::uint32_t>& workers, PartitionChoice& lost);
    // Finds nodes for the workers that have none; those left over wait with their task of the superstep. Returns whether any got
    // one.
    bool place(std::uint32_t superstep);
    // Each of these partitions goes to its first worker if that has a node, else to the worker that holds least. Somebody has a
    // node.
    void deal(const PartitionChoice& partitions, std::uint32_t superstep);
    // The partitions that others hold for workers that have a node again.
    std::vector<PartitionMove> giveBack(std::uint32_t superstep);

private:
    void listPlaced();

    SystemRuntime& runtime_;
    const PregelPlan& plan_;
    PregelPlacement placement_;
    std::vector<std::uint32_t> placed_;
    std::vector<TaskId> waiting_;  // by worker without a node: its task that is ready, which is what an autoscaler sees
};

}  // namespace loom
