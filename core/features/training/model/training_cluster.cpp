#include "core/features/training/model/training_cluster.h"

#include <algorithm>
#include <string>

#include "core/features/training/model/split_search.h"

namespace loom {

namespace {

constexpr std::uint32_t kUsualWorkers = 4;

std::optional<std::uint32_t> countWrittenIn(const Spec& system, const char* name) {
    const std::string* text = system.find(name);
    if (text == nullptr) return std::nullopt;
    const Result<double> count = parseQuantity(*text, Dimension::number);
    return count && *count <= kMaxGpus ? std::optional(static_cast<std::uint32_t>(*count)) : std::nullopt;
}

PartialSplit splitWrittenIn(const Spec& system) {
    const RegistryEntry entry{system.name, "", "", splitParams()};
    Spec split{system.name, {}};
    for (const ParamDef& param : entry.params)
        if (const std::string* text = system.find(param.name)) split.set(param.name, *text);
    const Result<Params> params = checkParams(split, entry);
    return params ? splitWishesOf(*params) : PartialSplit{};
}

std::uint32_t leastGpusOfSplit(const PartialSplit& wishes) {
    double gpus = 1;
    for (const auto& part : {wishes.tensor, wishes.context, wishes.pipeline, wishes.data}) gpus *= part.value_or(1);
    return static_cast<std::uint32_t>(std::min<double>(gpus, kMaxGpus));
}

std::uint32_t gpusThatHold(const TrainingJob& job, const GpuCluster& cluster, const PartialSplit& wishes) {
    const std::uint32_t least = std::max(cluster.gpus, leastGpusOfSplit(wishes));
    SplitRequest request{std::get<Transformer>(job.model), cluster, least, job.batch.value_or(1), job.roughBatch, wishes};
    for (; request.gpus <= kMaxGpus; request.gpus *= 2)
        if (chooseSplit(request)) return request.gpus;
    return least;
}

}  // namespace

Spec clusterForTraining(const TrainingJob& job, const Spec& system) {
    const PartialSplit wishes = splitWrittenIn(system);
    std::optional<std::uint32_t> ranks = countWrittenIn(system, "gpus");
    if (!ranks) ranks = countWrittenIn(system, "workers");
    const std::string* dedicated = system.find("dedicated");
    const std::uint32_t shards = dedicated != nullptr && *dedicated == "true" ? countWrittenIn(system, "shards").value_or(1) : 0;
    const std::uint32_t besides = countWrittenIn(system, "spares").value_or(0) + shards;
    if (std::holds_alternative<TimedModel>(job.model)) {
        const std::uint32_t usual = wishes.pipeline || wishes.data ? leastGpusOfSplit(wishes) : kUsualWorkers;
        return {"star", {{"nodes", std::to_string(std::max(1U, ranks.value_or(usual)) + besides)}, {"bandwidth", "10Gbps"}}};
    }
    Spec platform{kGpuClusterName, {}};
    const GpuCluster cluster = *gpuClusterOf(platform);
    const std::uint32_t gpus = ranks ? std::max(1U, *ranks) : gpusThatHold(job, cluster, wishes);
    platform.set("servers", std::to_string((gpus + cluster.gpus - 1) / cluster.gpus + besides));
    return platform;
}

}  // namespace loom
