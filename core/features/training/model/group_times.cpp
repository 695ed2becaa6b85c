#include "core/features/training/model/group_times.h"

#include <algorithm>
#include <cmath>

namespace loom {

namespace {

double membersInOneServer(const GpuCluster& cluster, const GpuGroup& group) {
    return std::clamp(std::floor(cluster.gpus / group.stride), 1.0, group.size);
}

double groupRingTime(double ranks, double bytes, double latency, double bandwidth) {
    return ranks > 1 ? 2 * (ranks - 1) * (latency + bytes / ranks / bandwidth) : 0;
}

}  // namespace

double groupAllReduceTime(const GpuCluster& cluster, const GpuGroup& group, double bytes) {
    const double near = membersInOneServer(cluster, group),
                 between = cluster.betweenServers(group.stride, group.size * group.stride);
    return groupRingTime(near, bytes, cluster.insideLatency, cluster.gpu.inside) +
           groupRingTime(std::ceil(group.size / near), bytes / near, cluster.latency, between);
}

double groupAllToAllTime(const GpuCluster& cluster, const GpuGroup& group, double bytes, std::uint32_t copies) {
    const double near = membersInOneServer(cluster, group), piece = bytes / group.size, span = group.size * group.stride;
    const double inside = near > 1 ? cluster.insideLatency + (near - 1) * piece / cluster.gpu.inside : 0;
    // The share of a token's copies for one server that is really sent: only the first copy travels.
    double sent = 0, missed = 1;
    for (std::uint32_t copy = 0; copy < copies; ++copy, missed *= 1 - near / group.size) sent += missed / copies;
    const double between =
        near < group.size ? cluster.latency + sent * (group.size - near) * piece / cluster.betweenServers(span, span) : 0;
    return std::max(inside, between);
}

double groupShiftTime(const GpuCluster& cluster, const GpuGroup& group, double bytes) {
    if (group.size == 1) return 0;
    if (membersInOneServer(cluster, group) == group.size) return cluster.insideLatency + bytes / cluster.gpu.inside;
    return cluster.latency + bytes / cluster.betweenServers(group.stride, group.size * group.stride);
}

}  // namespace loom
