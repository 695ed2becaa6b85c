// Where workers and partitions are, and what a superstep asks of them there. The master and the formula share it.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/pregel/system/pregel_plan.h"

namespace loom {

struct PregelPlacement {
    std::vector<NodeId> nodeOf;           // by worker; none() if it has no node
    std::vector<std::uint32_t> workerOf;  // by partition
};

// By partition: which of them a superstep is computed for. Empty: all.
using PartitionChoice = std::vector<bool>;

// What one worker has to do.
struct PregelShare {
    double active = 0, read = 0;
    double sent = 0;     // messages after combining
    double seconds = 0;  // time on the fastest cores, its threads taking its partitions in order
    std::uint32_t heaviestPartition = 0;
    double heaviestSeconds = -1;  // negative if it has nothing to do
};

struct NodeTraffic {
    NodeId from, to;
    double bytes = 0;
};

// Gives the workers without a node the one with the fewest workers among those that are `open` (by node) and have the cores.
// Returns those that got one.
std::vector<std::uint32_t> placePregelWorkers(const Platform& platform, std::uint32_t threads, const std::vector<bool>& open,
                                              std::vector<NodeId>& nodeOf);
// The placement while nothing has failed.
PregelPlacement firstPregelPlacement(const PregelSettings& settings, const Platform& platform);

// The result is indexed by worker.
std::vector<PregelShare> pregelShares(const PregelPlan& plan, std::uint32_t superstep, const PregelPlacement& placement,
                                      const PartitionChoice& chosen = {});
// The messages for the chosen partitions between different nodes, in any order, a pair of nodes perhaps several times. Where the
// partitions that began on one worker have parted, its messages are split as their totals are.
std::vector<NodeTraffic> pregelTraffic(const PregelPlan& plan, std::uint32_t superstep, const PregelPlacement& placement,
                                       const PartitionChoice& chosen = {});
// The bytes by partition: its vertices and edges, and the messages that it reads in the superstep.
std::vector<double> pregelStateBytes(const PregelPlan& plan, std::uint32_t superstep);

}  // namespace loom
