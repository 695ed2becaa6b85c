// The time in seconds of a GPU group's collectives, when all groups of its kind run at once and there is no other traffic.
#pragma once

#include "core/model/platform/gpu_cluster.h"

namespace loom {

// `size` GPUs, `stride` places apart.
struct GpuGroup {
    double size = 1, stride = 1;
};

// An all-reduce of `bytes` on each GPU: a reduce-scatter inside the servers, an all-reduce of the pieces between them, an
// all-gather inside; all by rings. A reduce-scatter or an all-gather alone takes half of it.
double groupAllReduceTime(const GpuCluster& cluster, const GpuGroup& group, double bytes);
// Each GPU begins with `bytes`, and sends inside its server and to others at once.
// The bytes hold `copies` of each token, for members drawn at random. Copies for the same server travel there as one.
double groupAllToAllTime(const GpuCluster& cluster, const GpuGroup& group, double bytes, std::uint32_t copies = 1);
// The time in which each GPU sends `bytes` to the next.
double groupShiftTime(const GpuCluster& cluster, const GpuGroup& group, double bytes);

}  // namespace loom
