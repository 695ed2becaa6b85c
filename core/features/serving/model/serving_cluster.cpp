#include "core/features/serving/model/serving_cluster.h"

#include <numeric>

#include "core/base/ranges.h"

namespace loom {

Result<Params> replicaParamsFor(const Spec& system, const ServingJob& job, const GpuCluster& cluster) {
    const RegistryEntry entry{system.name, "", "", replicaParams()};
    Spec recorded = job.engine.appliesTo(cluster.gpu.name) ? job.engine.settings : Spec();
    // The recorded size of the cache holds only for the settings that led to it.
    for (const char* name : {"tensorParallelSize", "dataParallelSize", "gpuMemoryUtilization", "blockSize", "kvCacheDtype"})
        if (const std::string* given = system.find(name), *then = recorded.find(name);
            given != nullptr && (then == nullptr || *given != *then))
            ranges::erase_if(recorded.arguments, [](const auto& argument) { return argument.first == "numGpuBlocks"; });
    Spec merged{system.name, {}};
    for (const ParamDef& param : entry.params) {
        if (const std::string* text = recorded.find(param.name)) merged.set(param.name, *text);
        if (const std::string* text = system.find(param.name)) merged.set(param.name, *text);
    }
    return checkParams(merged, entry);
}

Result<ReplicaSetup> replicaSetupFor(const Spec& system, const ServingJob& job, const GpuCluster& cluster,
                                     ModelRevision revision) {
    const Result<Params> params = replicaParamsFor(system, job, cluster);
    if (!params) return params.error();
    return replicaSetupOf(*params, job, cluster, revision);
}

Spec clusterForServing(const ServingJob& job, const Spec& system) {
    const auto count = [&](const char* name, std::uint32_t unset) {
        const std::string* text = system.find(name);
        const Result<double> value = parseQuantity(text != nullptr ? *text : "", Dimension::number);
        return value && *value >= 1 && *value <= kMaxGpus ? static_cast<std::uint32_t>(*value) : unset;
    };
    Spec platform{kGpuClusterName, {}};
    if (!job.engine.gpu.empty()) platform.set("gpu", job.engine.gpu);
    // A recorded split ran on some GPU, so an unnamed one is taken to be large enough for it.
    if (job.engine.gpu.empty() && job.engine.settings.find("tensorParallelSize") != nullptr)
        for (const char* larger : {"h200", "b200"})
            if (!replicaSetupFor(system, job, *gpuClusterOf(platform))) platform.set("gpu", larger);
    const GpuCluster usual = *gpuClusterOf(platform);
    const Result<ReplicaSetup> setup = replicaSetupFor(system, job, usual);
    const std::uint32_t gpus = setup ? setup->gpus() : 1, inServer = gpus <= usual.gpus ? gpus : std::gcd(gpus, usual.gpus);
    const std::uint64_t replicas = count("replicas", count("prefillReplicas", 0) + 1);
    platform.set("servers", std::to_string(replicas * (gpus / inServer)));
    platform.set("gpus", std::to_string(inServer));
    return platform;
}

}  // namespace loom
