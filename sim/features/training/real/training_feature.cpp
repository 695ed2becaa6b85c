#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "core/base/ranges.h"
#include "core/features/training/data_parallel/data_parallel_plan.h"
#include "core/features/training/learning/learner.h"
#include "core/features/training/megatron/megatron_plan.h"
#include "sim/extension/real_feature.h"
#include "sim/features/ranks/real/real_ranks.h"
#include "sim/features/training/real/training_work.h"

namespace loom {

namespace {

Status checkTrainsForReal(const Scenario& scenario) {
    const auto* plan = dynamic_cast<const DataParallelPlan*>(scenario.system.get());
    const Message remedy = Message("; this scenario can only be simulated, but 'training[model=digits]' can run for real");
    if (plan == nullptr || std::holds_alternative<Transformer>(plan->job->model))
        return failure("a real run cannot train a transformer: that takes the GPUs that the scenario describes%1", {remedy});
    if (!plan->job->learning || !std::holds_alternative<Spec>(scenario.file.workload))
        return failure("a real run cannot train %1: only its times are known, not its layers and data%2",
                       {plan->job->name, remedy});
    return Done{};
}

// The real passes are one piece of work, with the exchange after it.
Result<std::uint32_t> fitTraining(const Scenario& scenario, MachineFit& machine) {
    const auto& plan = static_cast<const DataParallelPlan&>(*scenario.system);
    ScenarioFile& file = machine.file;
    const bool hasServer = plan.settings.servers.has_value();
    Result<std::uint32_t> count = realWorkers(file.real, plan.workers(), machine.processes);
    if (!count) return count;
    const std::uint32_t workers = *count - (hasServer && machine.processes != nullptr ? 1 : 0);
    if (workers == 0) return failure("the parameter server takes a rank of its own; start at least 2");

    file.system = obeyedPartOf(*scenario.file.system, "workers", machine.leftOut);
    file.system->set("workers", std::to_string(workers));
    file.system->set("buckets", "single");
    file.system->set("overlap", "false");
    if (hasServer) {
        file.system->set("shards", "1");
        file.system->set("dedicated", "true");
    }
    if (plan.settings.stragglers.slowWorkers > workers) file.system->set("slowWorkers", std::to_string(workers));

    Spec& job = std::get<Spec>(file.workload);
    ranges::erase_if(job.arguments,
                     [](const auto& argument) { return argument.first == "throughput" || argument.first == "speed"; });
    const auto keptSteps = (plan.steps - 1) / machine.oneIn + 1;
    for (const auto& [key, value] : {std::pair("steps", static_cast<double>(keptSteps)),
                                     {"batch", static_cast<double>(plan.batch())},
                                     {"weights", static_cast<double>(learnerWeights(*plan.job->learning))},
                                     {"bytesPerWeight", sizeof(Gradient::value_type)},
                                     {"samples", 1}})
        job.set(key, formatNumber(value, 15));
    // The two passes are measured together; the backward one has twice the operations.
    job.set("forward", formatNumber(std::max(machine.costs.sample, 1e-9) / 3));
    job.set("backward", formatNumber(std::max(machine.costs.sample, 1e-9) * 2 / 3));
    job.set("update", formatNumber(machine.costs.update));
    return workers + (hasServer ? 1 : 0);
}

Result<std::unique_ptr<RankWork>> workOfTraining(const SystemPlan& plan, double, std::uint32_t) {
    return trainingWork(static_cast<const DataParallelPlan&>(plan));
}

constexpr RealRankJob kRealTrainingJob{fitTraining, workOfTraining};
constexpr RealSystem kRealTraining = onRealRanks<kRealTrainingJob>(checkTrainsForReal);

}  // namespace

RealFeature trainingRealFeature() {
    return {[](const Scenario& scenario) {
        const SystemPlan* plan = scenario.system.get();
        const bool trains =
            dynamic_cast<const DataParallelPlan*>(plan) != nullptr || dynamic_cast<const MegatronPlan*>(plan) != nullptr;
        return trains ? &kRealTraining : nullptr;
    }};
}

}  // namespace loom
