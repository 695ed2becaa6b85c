#include "core/model/platform/reference_speed.h"

#include "core/model/platform/gpu_cluster.h"

namespace loom {

double referenceSpeedOf(const NodeInfo& node) {
    // A node with the speed of an ordinary core has such a label only for the placement of tasks.
    constexpr double kLeastGpuSpeed = 1e12;
    if (node.speed < kLeastGpuSpeed || !isGpuNode(node)) return kReferenceSpeed;
    for (const std::string& label : node.labels)
        if (const Gpu* gpu = findGpu(label)) return gpu->peak16;
    return kReferenceSpeed;
}

}  // namespace loom
