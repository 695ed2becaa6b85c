#include "core/scenario/cluster/former_gpu_memory.h"

#include <algorithm>
#include <utility>

#include "core/base/typed_text.h"
#include "core/model/platform/gpu_cluster.h"
#include "core/scenario/cluster/stock_platforms.h"
#include "core/systems/system.h"

namespace loom {

namespace {

bool runsOnGpuCluster(const ScenarioFile& file) {
    const auto* platform = std::get_if<Spec>(&file.platform);
    if (platform == nullptr) return false;
    const Result<Spec> built = withoutPreset(*platform);
    return built && sameWord(built->name, kGpuClusterName);
}

}  // namespace

bool dependsOnGpuMemory(const ScenarioFile& file) {
    const System* system = file.system ? findSystem(file.system->name) : nullptr;
    return runsOnGpuCluster(file) || (system != nullptr && system->readsGpuMemory);
}

Result<Platform> withFormerGpuMemory(const ScenarioFile& file, Platform platform) {
    if (!runsOnGpuCluster(file)) return platform;
    GpuCluster cluster = gpuClusterOf(platform);
    cluster.gpu.memory -= std::exchange(cluster.gpu.memoryBeyondSheet, 0);
    return gpuClusterPlatform(cluster, platform.description());
}

}  // namespace loom
