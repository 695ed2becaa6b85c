#include "sim/features/training/megatron/megatron_buckets.h"

#include <algorithm>
#include <utility>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/features/ranks/collectives/collective_choice.h"

namespace loom {

namespace {

FlowPurpose bucketPurposeOf(CollectiveKind kind) {
    return kind == CollectiveKind::allGather ? FlowPurpose::weights : FlowPurpose::gradients;
}

}  // namespace

MegatronBuckets::MegatronBuckets(SystemRuntime& runtime, const MegatronPlan& plan, const Gang& gang,
                                 const MegatronConditions& conditions, Function<void(std::uint32_t)> arrived)
    : runtime_(runtime),
      plan_(plan),
      gang_(gang),
      conditions_(conditions),
      arrived_(std::move(arrived)),
      queues_(slotOf(plan.ranks() - 1) + 1) {}

void MegatronBuckets::reset() {
    runs_.clear();
    members_.clear();
    std::ranges::fill(queues_, Queue{});
}

std::uint64_t MegatronBuckets::ask(std::uint32_t rank, CollectiveKind kind) {
    std::deque<CollectiveKind>& kinds = queues_[slotOf(rank)].kinds;
    kinds.push_back(kind);
    if (kinds.size() == 1) begin(rank);
    return asked(rank);
}

void MegatronBuckets::begin(std::uint32_t rank) {
    if (plan_.isFolded()) return sendFolded(rank);
    join(rank, false);
}

void MegatronBuckets::end(std::uint32_t rank) {
    Queue& queue = queues_[slotOf(rank)];
    queue.kinds.pop_front();
    ++queue.through;
    if (!queue.kinds.empty()) begin(rank);
    arrived_(rank);
}

// A ring of n sends 2 (n - 1) / n of the bytes in an all-reduce, and half of that in either of its halves. Every bucket pays the
// whole latency.
void MegatronBuckets::sendFolded(std::uint32_t rank) {
    const StepMessages& messages = plan_.step.messages;
    const CollectiveKind kind = queues_[slotOf(rank)].kinds.front();
    const std::uint32_t stage = plan_.stageOf(rank), next = conditions_.peer(rank, StageTraffic::copies);
    const double part = share() * (kind == CollectiveKind::allReduce ? 1 : 0.5);
    const double copies = static_cast<double>(plan_.split.context) * plan_.split.data;
    const double bytes =
        2 * part *
        (messages.gradientBytes * (1 - 1 / copies) + messages.expertGradientBytes * (1 - plan_.split.expertSpread() / copies));
    const double slowness =
        std::max(conditions_.slowness(stage, StageTraffic::copies), conditions_.slowness(stage, StageTraffic::distantCopies));
    const double seconds =
        part * (slowness * (messages.gradientTime / messages.exchanges - plan_.bucketLatency) + plan_.bucketLatency / share());
    const FlowOrder order{.purpose = bucketPurposeOf(kind),
                          .from = gang_.node(rank),
                          .to = gang_.node(next),
                          .bytes = bytes,
                          .attempt = gang_.attempt(rank),
                          .maxRate = seconds > 0 ? bytes / seconds : 0,
                          .receiver = TaskId(next)};
    runtime_.move(order, [this, rank](Reason reason) {
        if (reason == Reason::none) end(rank);
    });
}

// The ranks that hold the same weights, in ascending order.
// The weights of an expert are on those copies that have the same place in their expert groups.
std::vector<std::uint32_t> MegatronBuckets::copiesOf(std::uint32_t rank, bool ofExperts) const {
    const ParallelSplit& split = plan_.split;
    const auto placeOf = [&](std::uint32_t each) { return each / split.expertStride() % split.expert; };
    const std::uint32_t first = plan_.stageOf(rank) * plan_.stageSize();
    std::vector<std::uint32_t> copies;
    const std::uint32_t sharers = ofExperts ? split.expertTensor() : split.tensor;
    for (std::uint32_t each = first + rank % sharers; each < first + plan_.stageSize(); each += sharers)
        if (!ofExperts || placeOf(each) == placeOf(rank)) copies.push_back(each);
    return copies;
}

void MegatronBuckets::join(std::uint32_t rank, bool ofExperts) {
    const StepMessages& messages = plan_.step.messages;
    const std::vector<std::uint32_t> copies = copiesOf(rank, ofExperts);
    std::shared_ptr<const CollectiveMembers>& members = members_[{copies.front(), ofExperts}];
    if (members == nullptr) {
        std::vector<TaskId> tasks;
        std::vector<NodeId> nodes;
        for (const std::uint32_t copy : copies) {
            tasks.emplace_back(copy);
            nodes.push_back(gang_.node(copy));
        }
        members = collectiveMembers(runtime_, std::move(tasks), std::move(nodes));
    }
    const std::tuple key(copies.front(), ofExperts, through(rank));
    std::unique_ptr<CollectiveRun>& run = runs_[key];
    if (run == nullptr) {
        const Collective wanted{.kind = queues_[rank].kinds.front(),
                                .bytes = share() * (ofExperts ? messages.expertGradientBytes : messages.gradientBytes)};
        const CollectiveOrder order{.collective = chooseCollective(wanted, CollectiveLibrary::nccl, members->group).collective,
                                    .purpose = bucketPurposeOf(wanted.kind),
                                    .foldAbove = 0};
        run = std::make_unique<CollectiveRun>(runtime_, members, order, [](std::uint32_t, std::uint32_t, Reason) {});
    }
    const auto place = static_cast<std::uint32_t>(ranges::lower_bound(copies, rank) - copies.begin());
    run->enter(place, gang_.attempt(rank), [this, rank, ofExperts, key] {
        if (const auto found = runs_.find(key); found != runs_.end() && found->second->isOver()) runs_.erase(found);
        if (!ofExperts && plan_.step.messages.expertGradientBytes > 0) return join(rank, true);
        end(rank);
    });
}

}  // namespace loom
