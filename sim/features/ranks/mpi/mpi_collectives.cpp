#include "sim/features/ranks/mpi/mpi_collectives.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "core/base/ranges.h"
#include "core/features/ranks/mpi/mpi_messages.h"
#include "sim/features/ranks/mpi/mpi_messages.h"
#include "sim/features/ranks/mpi/mpi_mistakes.h"

namespace loom {

namespace {

// A blocking collective does not match one that is not (the MPI standard, "Nonblocking Collective Operations").
bool isSameCollectiveCall(const RankOperation& a, const RankOperation& b) {
    return a.collective == b.collective && (a.request == RankOperation::kBlocking) == (b.request == RankOperation::kBlocking);
}

template <class Named>
double amountOfName(Named name) {
    return static_cast<double>(static_cast<int>(name));
}

}  // namespace

MpiCollectives::Group& MpiCollectives::groupOf(std::uint32_t number) {
    Group& group = groups_[number];
    if (group.members != nullptr) return group;
    std::vector<TaskId> tasks;
    std::vector<NodeId> nodes;
    for (const std::uint32_t rank : plan_.programs->groups[number]) {
        group.placeOf[rank] = static_cast<std::uint32_t>(tasks.size());
        tasks.emplace_back(rank);
        nodes.push_back(gang_.node(rank));
    }
    group.entered.resize(tasks.size());
    group.members = collectiveMembers(runtime_, std::move(tasks), std::move(nodes));
    return group;
}

void MpiCollectives::enter(std::uint32_t rank, const RankOperation& operation) {
    Group& group = groupOf(operation.group);
    const std::uint32_t place = group.placeOf.at(rank);
    const Key key{operation.group, group.entered[place]++};
    Open& open = open_[key];
    if (open.run == nullptr) begin(open, rank, operation, group);
    if (!isSameCollectiveCall(*open.operation, operation))
        return runtime_.fail(mismatchSentence(open.first, *open.operation, rank, operation));
    runtime_.because(MpiRule::enters, TaskId(rank), gang_.node(rank), {amountOfName(open.chosen.kind), open.chosen.bytes});

    const std::uint64_t step = state_.ranks[rank].steps;
    ++state_.borders.after(step).unmatched;
    open.isOfOneStep = open.isOfOneStep && step == open.step;
    open.last = {rank, open.chosen.bytes, runtime_.now()};
    const std::uint32_t request = state_.requests.open(rank, operation, RequestStage::gathering, {step, runtime_.now()});
    open.gathering[place] = request;
    open.run->enter(place, gang_.attempt(rank), [this, key, place, request] { leave(key, place, request); });
    if (open.run->entered() == group.entered.size()) completeGathering(open, group.entered.size());
}

void MpiCollectives::begin(Open& open, std::uint32_t rank, const RankOperation& operation, const Group& group) {
    const MpiSettings& settings = plan_.settings;
    const CollectiveChoice choice = settings.choose(operation.collective, group.members->group);
    noteChoice(choice, operation, group.members->group.size());
    CollectiveOrder order{.collective = choice.collective,
                          .costs = settings.costs,
                          .foldAbove = settings.foldAbove.value_or(kMaxUnfoldedMessages),
                          .eagerBelow = std::nextafter(settings.eagerLimit, std::numeric_limits<double>::infinity())};
    if (settings.hasSizeFactors || settings.copy.alpha + settings.copy.beta > 0)
        order.adjust = [this](FlowOrder& flow, std::uint32_t messages) { addMpiMessageCosts(plan_, flow, messages); };
    open.operation = &operation;
    open.first = rank;
    open.chosen = choice.collective;
    open.step = state_.ranks[rank].steps;
    open.run = std::make_unique<CollectiveRun>(runtime_, group.members, std::move(order),
                                               [this](std::uint32_t, std::uint32_t, Reason) { broken_ = true; });
}

void MpiCollectives::noteChoice(const CollectiveChoice& choice, const RankOperation& operation, std::uint32_t ranks) {
    const Collective& chosen = choice.collective;
    if (!explained_.emplace(chosen.kind, chosen.algorithm, chosen.bytes, ranks).second) return;
    const double kind = amountOfName(chosen.kind), algorithm = amountOfName(chosen.algorithm), size = ranks;
    if (!choice.asked)
        return runtime_.because(
            MpiRule::chosenByLibrary, {}, {},
            {kind, algorithm, chosen.bytes, size, amountOfName(plan_.settings.library), choice.fromBytes, choice.belowBytes});
    const bool byProgram = operation.collective.algorithm != CollectiveAlgorithm::automatic;
    runtime_.because(byProgram ? MpiRule::chosenByProgram : MpiRule::chosenByParameter, {}, {},
                     {kind, algorithm, chosen.bytes, size});
}

void MpiCollectives::completeGathering(Open& open, std::size_t ranks) {
    ++gathered_;
    if (open.isOfOneStep) state_.borders.after(open.step).unmatched -= static_cast<std::int64_t>(ranks);
    for (const auto& [place, request] : std::exchange(open.gathering, {}))
        state_.advance(request, RequestStage::collecting, open.last);
}

void MpiCollectives::leave(Key key, std::uint32_t place, std::uint32_t request) {
    Open& open = open_.at(key);
    open.gathering.erase(place);
    state_.advance(request, RequestStage::done, open.last);
    if (!open.run->isOver()) return;
    const CollectiveGroup& group = groups_.at(key.first).members->group;
    runtime_.because(MpiRule::collected, {}, {},
                     {amountOfName(open.chosen.kind), amountOfName(open.chosen.algorithm), open.chosen.bytes,
                      static_cast<double>(group.size()), (runtime_.now() - open.last.at).seconds(),
                      plan_.settings.formulaOf(open.chosen, group).seconds});
    --gathered_;
    open_.erase(key);
}

bool MpiCollectives::isAnyUnderWay() const {
    return broken_ || gathered_ > 0 || ranges::any_of(open_, [](const auto& each) { return each.second.run->isMoving(); });
}

std::optional<MissedCollective> MpiCollectives::missed(std::optional<std::uint32_t> group) const {
    for (auto each = open_.lower_bound({group.value_or(0), 0}); each != open_.end(); ++each) {
        const auto& [key, open] = *each;
        if (key.first != group.value_or(key.first)) break;
        const std::vector<std::uint64_t>& entered = groups_.at(key.first).entered;
        const auto behind = std::ranges::min_element(entered);
        if (*behind <= key.second)
            return MissedCollective{open.first, plan_.programs->groups[key.first][behind - entered.begin()], open.operation};
    }
    return std::nullopt;
}

void MpiCollectives::halt() {
    open_.clear();
    groups_.clear();
    gathered_ = 0;
    broken_ = false;
}

}  // namespace loom
