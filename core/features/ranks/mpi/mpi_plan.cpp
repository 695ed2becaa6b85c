#include "core/features/ranks/mpi/mpi_plan.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/unused_params.h"
#include "core/features/ranks/gang/gang_servers.h"
#include "core/features/ranks/model/rank_job.h"
#include "core/features/ranks/mpi/mpi_messages.h"
#include "core/features/ranks/mpi/mpi_tally.h"
#include "core/io/archive/run_schema.h"
#include "core/io/report/report.h"
#include "core/systems/stated_times.h"
#include "core/workloads/system_job.h"

namespace loom {

namespace {

constexpr double kMaxMpiSteps = 1e15;

// A node, and how many more ranks it takes.
using MpiSlots = std::vector<std::pair<NodeId, std::uint32_t>>;

MpiSlots mpiSlotsOf(const MpiPlan& plan, const Platform& platform) {
    MpiSlots slots;
    for (const NodeId node : GangServers(platform).working(plan.gang.spares)) {
        const std::uint32_t cores = platform.node(node).cores;
        slots.emplace_back(node, std::min(cores, plan.settings.ranksPerNode.value_or(cores)));
    }
    return slots;
}

Result<std::uint32_t> mpiRankCount(const RankJob& job, const MpiPlan& plan, const MpiSlots& slots) {
    const MpiSettings& settings = plan.settings;
    if (job.ranks && settings.ranks && *job.ranks != *settings.ranks)
        return failure("mpi: %1 is made for %2 ranks, not %3; leave out the parameter `ranks`",
                       {job.name, *job.ranks, *settings.ranks});
    std::uint32_t room = 0;
    for (const auto& [node, count] : slots) room += count;
    const std::uint32_t ranks = job.ranks.value_or(settings.ranks.value_or(std::max(room, 1U)));
    if (ranks <= room) return ranks;
    return failure(
        "mpi: %1 ranks do not fit: the cluster has capacity for %2%select{, one per core| with that ranksPerNode}3%select{|, "
        "beside "
        "its spares}4; give it more nodes or cores",
        {ranks, room, settings.ranksPerNode.has_value(), plan.gang.spares.value_or(0) > 0});
}

// Works like mpirun's --map-by core and --map-by node. The ranks must fit.
std::vector<NodeId> mapMpiRanks(MpiSlots slots, std::uint32_t ranks, bool byNode) {
    std::vector<NodeId> nodes;
    while (nodes.size() < ranks) {
        for (auto& [node, room] : slots) {
            const std::uint32_t taken = std::min(byNode ? 1 : room, ranks - static_cast<std::uint32_t>(nodes.size()));
            nodes.insert(nodes.end(), taken, node);
            room -= taken;
        }
        ranges::erase_if(slots, [](const auto& slot) { return slot.second == 0; });
    }
    return nodes;
}

Status countMpiSaves(MpiPlan& plan) {
    std::optional<std::size_t> first;
    for (std::size_t rank = 0; rank < plan.programs->ranks.size(); ++rank) {
        if (plan.programs->ranks[rank].empty()) continue;
        if (!first) plan.saves = plan.loops.sums[first.emplace(rank)].saves;
        if (plan.loops.sums[rank].saves != plan.saves)
            return failure("mpi: all ranks must make the same checkpoints, but rank %1 makes %2 and rank %3 makes %4",
                           {*first, formatNumber(plan.saves), rank, formatNumber(plan.loops.sums[rank].saves)});
    }
    return Done{};
}

Status checkMpiSize(const MpiPlan& plan) {
    double all = 0;
    for (const ProgramSums& sums : plan.loops.sums) all += sums.operations;
    if (!(plan.loops.steps <= kMaxMpiSteps)) return failure("mpi: the program has more than 1e15 iterations");
    const bool reuses = plan.settings.reuses && (plan.settings.noise.mean == 0 || plan.settings.reuseTolerance > 0);
    if ((reuses ? plan.loops.leastOperations : all) <= kMaxMpiOperations) return Done{};
    const Message remedy =
        reuses ? Message("only loops that all ranks repeat equally often are reused; take fewer iterations or ranks")
               : Message(
                     "with reuse=false, or with noise and reuseTolerance=0, every iteration is simulated; take fewer iterations "
                     "or ranks");
    return failure("mpi: the ranks have %1 operations, and at most %2 can be simulated: %3",
                   {formatNumber(all, 3), formatNumber(kMaxMpiOperations), remedy});
}

void setMpiTimeFactors(MpiPlan& plan, const RankJob& job, const SystemInput& input) {
    plan.timeFactors.assign(input.platform.nodeCount(), 1);
    if (job.timesAreSleeps || std::ranges::max(plan.loops.sums, {}, &ProgramSums::seconds).seconds == 0) return;
    for (std::size_t n = 0; n < plan.timeFactors.size(); ++n)
        plan.timeFactors[n] = timeFactorInForce(statedTimeFactor(input.platform.node(NodeId(n))), input.setting, plan);
}

Status placeMpiRanks(MpiPlan& plan, const std::vector<NodeId>& nodes, const SystemInput& input) {
    std::vector<GangRank> ranks;
    for (const NodeId node : nodes) {
        const ProgramSums& sums = plan.loops.sums[ranks.size()];
        const double speed = input.platform.node(node).speed,
                     work = sums.flop + sums.seconds * plan.timeFactors[node.index()] * speed;
        if (!(work / speed * (1 + plan.settings.noise.mean) <= kMaxJobSeconds))
            return failure("mpi: rank %1 would compute for more than thirty years", {ranks.size()});
        ranks.push_back({"rank" + std::to_string(ranks.size()), "rank", node, 1, work});
    }
    return plan.addRanks("mpi", ranks, input);
}

Result<std::shared_ptr<SystemPlan>> planMpi(const SystemInput& input) {
    const JobForm<RankJob>::Made job = input.job.get<RankJob>();
    if (!job) return job.error();
    const Result<GangSettings> gang = gangSettings("mpi", input.params, kMpiGangDefaults, {});
    if (!gang) return gang.error();
    auto plan = std::make_shared<MpiPlan>();
    plan->gang = *gang;
    plan->settings = mpiSettings(input.params);
    plan->network = input.setting.network;
    plan->recordedSeconds = (*job)->recordedSeconds;

    const MpiSlots slots = mpiSlotsOf(*plan, input.platform);
    const Result<std::uint32_t> ranks = mpiRankCount(**job, *plan, slots);
    if (!ranks) return ranks.error();
    Result<std::shared_ptr<const RankPrograms>> programs = (*job)->programs(*ranks);
    if (!programs) return programs.error();
    plan->programs = std::move(*programs);
    const bool savesByRule = gang->saveRule == GangSaveRule::steps || gang->saveRule == GangSaveRule::interval ||
                             (gang->saveRule != GangSaveRule::none && gang->stopRate > 0);
    const LoopFolding folding = savesByRule ? LoopFolding::unshared : LoopFolding::all;
    plan->loops = findMpiLoops(*plan->programs, plan->settings.noise.mean > 0 ? LoopFolding::none : folding);
    if (const Status sized = checkMpiSize(*plan); !sized) return sized.error();
    if (const Status counted = countMpiSaves(*plan); !counted) return counted.error();
    plan->steps = static_cast<std::uint64_t>(plan->loops.steps);
    if (savesByRule && plan->steps == 0 && plan->saves == 0)
        plan->warnings.push_back(Message(
            "checkpoints by a rule are written between the iterations of a loop that all ranks have, and this program has none"));
    if (input.params.has("storeRate") && !input.params.has("checkpointBytes"))
        plan->warnings.push_back(
            Message("storeRate moves no bytes: a program does not say how large its state is; set checkpointBytes"));
    if (plan->settings.noise.mean == 0) warnOfUnusedParams(input.params, {"noiseModel"}, "noise", plan->warnings);
    setMpiTimeFactors(*plan, **job, input);
    const Status placed = placeMpiRanks(*plan, mapMpiRanks(slots, *ranks, plan->settings.mapsByNode), input);
    if (!placed) return placed.error();
    return std::shared_ptr<SystemPlan>(std::move(plan));
}

}  // namespace

std::shared_ptr<RecordSink> MpiPlan::tally() const { return std::make_shared<MpiTally>(*this); }

std::vector<ExpectedFigure> MpiPlan::laws() const {
    std::call_once(lawsMade_, [this] { laws_ = mpiLaws(*this); });
    return laws_;
}

std::vector<Figure> MpiPlan::figures(const SystemTotals& totals) const { return mpiFigures(*this, totals); }

std::vector<ReportTable> MpiPlan::tables(const SystemTotals& totals) const { return mpiTables(*this, totals); }

std::unique_ptr<RuleFold> MpiPlan::rules() const { return makeMpiRules(*this); }

System mpiSystem() {
    return {.entry = mpiEntry(),
            .words = mpiTexts(),
            .plan = planMpi,
            .accepts = {&RankJob::kForm},
            .family = "ranks",
            .remedies = gangRemedies(),
            .variedParameter = "library",
            .variedValues = {"mpich", "openmpi"},
            .savedFormat = kWithPeople};
}

}  // namespace loom
