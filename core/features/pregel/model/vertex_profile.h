// A vertex job on partitions: what each has to do in every superstep, and who sends how much to whom.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/base/result.h"
#include "core/features/pregel/model/vertex_partitions.h"
#include "core/features/pregel/model/vertex_programs.h"

namespace loom {

// Counts are doubles: those of the synthetic mode are means.
struct PartitionLoad {
    std::uint32_t partition = 0;
    double active = 0;
    double read = 0;       // messages of the superstep before, after combining
    double made = 0;       // messages, before combining
    double sent = 0;       // messages left after combining
    double addressed = 0;  // messages of this superstep that go to it, after combining

    [[nodiscard]] double work(const VertexJob& job) const {
        return active * job.vertexWork + read * job.messageWork + made * job.edgeWork;
    }
};

// The messages between two workers after combining. `from` may be `to`.
struct WorkerMessages {
    std::uint32_t from = 0, to = 0;
    double messages = 0;
};

struct SuperstepProfile {
    double active = 0;
    double made = 0, sent = 0;  // messages before and after combining
    double remote = 0;          // the sent messages that go to another worker
    VertexAggregates aggregates = {};
    std::vector<PartitionLoad> loads = {};  // ascending; idle partitions are left out
    // Sorted by sender, then receiver, and shared among supersteps in which all vertices send. Null means uniform all-to-all
    // traffic.
    std::shared_ptr<const std::vector<WorkerMessages>> traffic = {};
};

struct PartitionSize {
    double vertices = 0, arcs = 0;
};

struct VertexProfile {
    PartitionScheme scheme;
    std::vector<std::uint16_t> partitionOf;  // by vertex; empty in the synthetic mode
    std::vector<PartitionSize> sizes;        // by partition
    double cutEdges = 0;                     // edges with their ends on two workers
    std::vector<SuperstepProfile> supersteps;
    std::vector<double> values;  // the result of runVertexProgram(); empty in the synthetic mode
};

// Runs the program. Refuses one with more than `maxSupersteps`.
Result<VertexProfile> profileVertexJob(const VertexJob& job, const PartitionScheme& scheme,
                                       std::uint32_t maxSupersteps = kMaxSupersteps);

}  // namespace loom
