#include "sim/features/ranks/real/machine_scenario.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/workloads/system_job.h"
#include "core/features/training/learning/learner.h"
#include "core/model/platform/reference_speed.h"
#include "core/features/training/data_parallel/data_parallel_plan.h"
#include "core/features/ranks/mpi/mpi_plan.h"
#include "core/features/ranks/workload/rank_fields.h"
#include "sim/parallel/processes/process_group.h"

namespace loom {

namespace {

constexpr double kFastestMeasuredRate = 1e15;  // B/s; stands for what took no time

// Real ranks obey these parameters, and those that name the algorithm of a collective.
constexpr std::array<std::string_view, 14> kObeyedSystemParams = {
    "library", "eagerLimit", "reuse",       "foldAbove",  "algorithm",   "consistency",     "slack",
    "damping", "simulate",   "slowWorkers", "slowFactor", "speedSpread", "stragglerChance", "stragglerFactor"};

std::string measuredRate(double secondsPerByte) {
    return formatNumber(secondsPerByte > 1 / kFastestMeasuredRate ? 1 / secondsPerByte : kFastestMeasuredRate);
}

// `size` is the parameter that says how many ranks there are.
Spec obeyedPartOf(const Spec& system, std::string_view size, Messages& leftOut) {
    Spec obeyed{system.name, {}};
    for (const auto& [key, value] : system.arguments) {
        if (ranges::find(kObeyedSystemParams, key) != kObeyedSystemParams.end() || parseCollectiveKind(key))
            obeyed.set(key, value);
        else if (key != size)
            leftOut.push_back(Message::verbatim(key + "=" + value));
    }
    return obeyed;
}

// A recorded trace refuses the new size when it is read.
void resizeProgram(WorkloadSource& workload, std::uint32_t ranks) {
    if (Spec* generator = std::get_if<Spec>(&workload)) generator->set("ranks", std::to_string(ranks));
    if (std::optional<RankProgramSource> program = rankProgramOf(describedJobOf(workload))) {
        program->ranks = ranks;
        workload = DescribedJob{describeRankProgram(std::move(*program))};
    }
}

// Returns the number of ranks.
Result<std::uint32_t> fitProgram(const Scenario& scenario, const MpiPlan& plan, const ProcessGroup* processes,
                                 const MachineCosts& costs, ScenarioFile& file, Messages& leftOut) {
    const std::shared_ptr<const RankJob> job = *scenario.job->ranks.get();
    RealSpec real = file.real;
    if (real.workers == 0) real.workers = job->ranks.value_or(0);
    Result<std::uint32_t> ranks = realWorkers(real, plan.ranks(), processes);
    if (!ranks) return ranks;
    if (processes == nullptr && real.workers == 0) ranks = std::max(*ranks, std::min(plan.ranks(), 2U));
    if (job->ranks && *job->ranks != *ranks) resizeProgram(file.workload, *ranks);
    file.system = obeyedPartOf(*scenario.file.system, "ranks", leftOut);
    file.system->set("ranks", std::to_string(*ranks));
    file.system->set("reduceRate", measuredRate(costs.gamma));
    return ranks;
}

// The real passes are one piece of work, with the exchange after it.
Result<std::uint32_t> fitTraining(const Scenario& scenario, const DataParallelPlan& plan, const ProcessGroup* processes,
                                  const MachineCosts& costs, std::uint32_t oneIn, ScenarioFile& file, Messages& leftOut) {
    const bool hasServer = plan.settings.servers.has_value();
    Result<std::uint32_t> count = realWorkers(file.real, plan.workers(), processes);
    if (!count) return count;
    const std::uint32_t workers = *count - (hasServer && processes != nullptr ? 1 : 0);
    if (workers == 0) return failure("the parameter server takes a rank of its own; start at least 2");

    file.system = obeyedPartOf(*scenario.file.system, "workers", leftOut);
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
    const auto keptSteps = (plan.steps - 1) / oneIn + 1;
    for (const auto& [key, value] : {std::pair("steps", static_cast<double>(keptSteps)),
                                     {"batch", static_cast<double>(plan.batch())},
                                     {"weights", static_cast<double>(learnerWeights(*plan.job->learning))},
                                     {"bytesPerWeight", sizeof(Gradient::value_type)},
                                     {"samples", 1}})
        job.set(key, formatNumber(value, 15));
    // The two passes are measured together; the backward one has twice the operations.
    job.set("forward", formatNumber(std::max(costs.sample, 1e-9) / 3));
    job.set("backward", formatNumber(std::max(costs.sample, 1e-9) * 2 / 3));
    job.set("update", formatNumber(costs.update));
    return workers + (hasServer ? 1 : 0);
}

// The speed at which an ordinary core computes for as long as the node of the first rank, which may be a GPU.
double machineSpeedFor(const MpiPlan& plan) {
    const NodeId node = plan.rankNodes.front();
    const bool hasWork = std::ranges::max(plan.loops.sums, {}, &ProgramSums::flop).flop > 0;
    return hasWork ? plan.platform->node(node).speed : kReferenceSpeed / plan.timeFactors[node.index()];
}

}  // namespace

RealRankPlan::RealRankPlan(const Scenario& scenario)
    : program(dynamic_cast<const MpiPlan*>(scenario.system.get())),
      training(dynamic_cast<const DataParallelPlan*>(scenario.system.get())) {}

Status checkRanksRunForReal(const Scenario& scenario) {
    const auto [program, plan] = RealRankPlan(scenario);
    if (program != nullptr) return Done{};
    const Message remedy = Message("; this scenario can only be simulated, but 'training[model=digits]' can run for real");
    if (plan == nullptr || std::holds_alternative<Transformer>(plan->job->model))
        return failure("a real run cannot train a transformer: that takes the GPUs that the scenario describes%1", {remedy});
    if (!plan->job->learning || !std::holds_alternative<Spec>(scenario.file.workload))
        return failure("a real run cannot train %1: only its times are known, not its layers and data%2",
                       {plan->job->name, remedy});
    return Done{};
}

Result<RealScenario> machineScenario(const Scenario& scenario, const ProcessGroup* processes, const MachineCosts& costs,
                                     std::uint32_t oneIn) {
    const ScenarioFile& given = scenario.file;
    ScenarioFile file;
    file.name = given.name;
    file.translations = given.translations;
    file.seed = given.seed;
    file.workload = given.workload;
    file.real = given.real;
    file.baseFolder = given.baseFolder;
    Messages leftOut;
    if (!given.failures.empty()) leftOut.push_back(Message("the failures"));
    const auto [program, training] = RealRankPlan(scenario);
    const Result<std::uint32_t> ranks = training != nullptr
                                            ? fitTraining(scenario, *training, processes, costs, oneIn, file, leftOut)
                                            : fitProgram(scenario, *program, processes, costs, file, leftOut);
    if (!ranks) return ranks.error();
    // The times of training were measured on this computer, so they hold as they are.
    const double speed = training != nullptr ? kReferenceSpeed : machineSpeedFor(*program);
    file.platform = Spec{"star",
                         {{"nodes", std::to_string(*ranks)},
                          {"speed", formatNumber(speed, 15)},
                          {"bandwidth", measuredRate(costs.beta)},
                          {"latency", formatNumber(costs.alpha / 2)}}};
    file.network = Spec{"max-min", {{"tcp", "none"}}};
    const Result<ScenarioPtr> machine = resolveScenario(std::move(file), scenario);
    if (!machine) return machine.error();
    RealScenario out{*machine, notesOnWorkers(*ranks, processes)};
    if (!leftOut.empty())
        out.notes.push_back(Message("Left out of the real run and its simulation: %1.", {joinMessages(leftOut, Text("%1, %2"))}));
    return out;
}

}  // namespace loom
