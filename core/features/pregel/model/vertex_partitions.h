// Which vertex lies in which partition.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/pregel/model/vertex_job.h"

namespace loom {

enum class PartitionRule : std::uint8_t {
    hash,      // id mod partitions, as Pregel and Giraph do; a text is hashed first
    range,     // equally many consecutive ids
    balanced,  // equal sums of degrees: the heaviest vertex goes to the lightest partition
    greedy,    // each vertex goes to where most of its neighbours are while there is room (Stanton and Kliot, KDD 2012: LDG)
};

inline constexpr std::uint32_t kMaxPartitions = 65'535;

// Partition p begins on worker p mod workers.
struct PartitionScheme {
    PartitionRule rule = PartitionRule::hash;
    std::uint32_t partitions = 1, workers = 1;  // 1 <= workers <= partitions <= kMaxPartitions
    bool combines = false;                      // a worker sends at most one message to a vertex in a superstep
};

// Returns each vertex's partition. The job must have a graph.
std::vector<std::uint16_t> partitionVertices(const VertexJob& job, PartitionRule rule, std::uint32_t partitions);

}  // namespace loom
