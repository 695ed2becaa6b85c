#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "core/features/ranks/model/rank_job.h"
#include "core/features/ranks/mpi/mpi_plan.h"
#include "core/features/ranks/workload/rank_fields.h"
#include "core/workloads/system_job.h"
#include "sim/extension/real_feature.h"
#include "sim/features/ranks/real/real_ranks.h"

namespace loom {

namespace {

// A recorded trace refuses the new size when it is read.
void resizeProgram(WorkloadSource& workload, std::uint32_t ranks) {
    if (Spec* generator = std::get_if<Spec>(&workload)) generator->set("ranks", std::to_string(ranks));
    if (std::optional<RankProgramSource> program = rankProgramOf(describedJobOf(workload))) {
        program->ranks = ranks;
        workload = DescribedJob{describeRankProgram(std::move(*program))};
    }
}

// The speed at which an ordinary core computes for as long as the node of the first rank, which may be a GPU.
double machineSpeedFor(const MpiPlan& plan) {
    const NodeId node = plan.rankNodes.front();
    const bool hasWork = std::ranges::max(plan.loops.sums, {}, &ProgramSums::flop).flop > 0;
    return hasWork ? plan.platform->node(node).speed : kReferenceSpeed / plan.timeFactors[node.index()];
}

Result<std::uint32_t> fitProgram(const Scenario& scenario, MachineFit& machine) {
    const auto& plan = static_cast<const MpiPlan&>(*scenario.system);
    ScenarioFile& file = machine.file;
    const std::shared_ptr<const RankJob> job = *scenario.job->get<RankJob>();
    RealSpec real = file.real;
    if (real.workers == 0) real.workers = job->ranks.value_or(0);
    Result<std::uint32_t> ranks = realWorkers(real, plan.ranks(), machine.processes);
    if (!ranks) return ranks;
    if (machine.processes == nullptr && real.workers == 0) ranks = std::max(*ranks, std::min(plan.ranks(), 2U));
    if (job->ranks && *job->ranks != *ranks) resizeProgram(file.workload, *ranks);
    file.system = obeyedPartOf(*scenario.file.system, "ranks", machine.leftOut);
    file.system->set("ranks", std::to_string(*ranks));
    file.system->set("reduceRate", measuredRate(machine.costs.gamma));
    machine.speed = machineSpeedFor(plan);
    return ranks;
}

Result<std::unique_ptr<RankWork>> workOfProgram(const SystemPlan& plan, double memory, std::uint32_t oneIn) {
    if (oneIn > 1) return failure("a program of ranks cannot be shortened; give it fewer iterations");
    return programWork(static_cast<const MpiPlan&>(plan), memory);
}

constexpr RealRankJob kRealProgramJob{fitProgram, workOfProgram};
constexpr RealSystem kRealMpi = onRealRanks<kRealProgramJob>([](const Scenario&) { return Status(Done{}); });

}  // namespace

RealFeature ranksRealFeature() {
    return {[](const Scenario& scenario) {
        return dynamic_cast<const MpiPlan*>(scenario.system.get()) != nullptr ? &kRealMpi : nullptr;
    }};
}

}  // namespace loom
