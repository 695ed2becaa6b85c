#include "core/features/pregel/model/vertex_dataflow.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "core/features/dataflow/model/dataflow.h"
#include "core/features/pregel/model/vertex_profile.h"

namespace loom {

namespace {

// One partition per input split, and at least enough to keep a small cluster busy.
std::uint32_t usualVertexPartitions(const VertexJob& job) {
    return static_cast<std::uint32_t>(std::clamp<double>(std::ceil(job.graphBytes() / kUsualSplit), 8, kMaxPartitions));
}

}  // namespace

Result<DataflowSpec> vertexDataflow(const VertexJob& job) {
    const std::uint32_t partitions = job.partitions > 0 ? job.partitions : usualVertexPartitions(job);
    const std::uint32_t most = std::min(kMaxSupersteps, kMaxDataflowTasks / partitions);
    const Result<VertexProfile> profile = profileVertexJob(job, {PartitionRule::hash, partitions, partitions}, most);
    if (!profile) return profile.error();
    DataflowSpec spec;
    DatasetSpec graph{.name = "graph", .partitions = partitions, .cache = CacheLevel::memoryAndDisk};
    for (const PartitionSize& size : profile->sizes)
        graph.partitionBytes.push_back(size.vertices * job.vertexBytes + size.arcs * job.edgeBytes);
    spec.datasets.push_back(std::move(graph));
    for (std::uint32_t number = 0; number < profile->supersteps.size(); ++number) {
        DatasetSpec step{
            .name = "superstep " + std::to_string(number), .from = {{0, DependencyKind::narrow}}, .partitions = partitions};
        step.fixedPartitions = true;
        step.partitionBytes.resize(partitions);
        step.partitionWork.resize(partitions);
        std::vector<double> read(partitions);
        for (const PartitionLoad& load : profile->supersteps[number].loads) {
            step.partitionBytes[load.partition] = load.made * job.messageBytes;
            step.partitionWork[load.partition] = load.work(job);
            read[load.partition] = load.read;
        }
        if (number > 0) step.from.push_back({number, DependencyKind::wide});
        if (number > 0 && profile->supersteps[number - 1].sent > 0) step.skew.weights = std::move(read);
        spec.datasets.push_back(std::move(step));
    }
    for (std::uint32_t partition = 0; partition < partitions;
         ++partition)  // the last superstep sends nothing: it gives the values
        spec.datasets.back().partitionBytes[partition] = profile->sizes[partition].vertices * job.vertexBytes;
    return spec;
}

}  // namespace loom
