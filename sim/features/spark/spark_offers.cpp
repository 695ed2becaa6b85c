#include "sim/features/spark/spark_offers.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/shuffle.h"

namespace loom {

std::optional<std::uint32_t> SparkStageAttempt::find(TaskId task) const {
    const auto at = ranges::lower_bound(tasks, task);
    if (at == tasks.end() || *at != task) return std::nullopt;
    return static_cast<std::uint32_t>(at - tasks.begin());
}

Time nextSparkTick(Time after, Time interval) {
    if (after.isNever()) return after;
    return after + Time::fromNanoseconds(interval.nanoseconds() - after.nanoseconds() % interval.nanoseconds());
}

SparkOffers::SparkOffers(SystemRuntime& runtime, const SparkPlan& plan, const SparkExecutors& executors, SparkPools& pools,
                         Calls calls)
    : runtime_(runtime),
      plan_(plan),
      executors_(executors),
      pools_(pools),
      calls_(std::move(calls)),
      random_(runtime.stream(0)),
      open_(runtime.platform().nodeCount()) {}

void SparkOffers::offer(NodeId node) {
    if (!executors_.hasFreeSlot(node)) return;
    idle_.insert(node);
    if (pools_.empty()) return;
    if (plan_.settings.revive == Time::zero()) return revive();
    round({node}, false);
    if (!executors_.hasFreeSlot(node)) idle_.erase(node);
    if (!pools_.empty() && !idle_.empty()) offerAllAt(nextSparkTick(runtime_.now(), plan_.settings.revive));
}

void SparkOffers::settle() {
    for (const NodeId node : runtime_.takeChangedNodes()) {
        const bool open = runtime_.nodes().isOpen(node);
        if (open && !open_[node.index()]) revive();
        open_[node.index()] = open;
        if (executors_.hasFreeSlot(node)) idle_.insert(node);
    }
    if (std::exchange(reviving_, false) && !pools_.empty()) offerAll();
}

void SparkOffers::offerAll() {
    ranges::erase_if(idle_, [this](NodeId node) { return !executors_.hasFreeSlot(node); });
    std::vector<NodeId> nodes(idle_.begin(), idle_.end());
    randomShuffle(nodes, random_);
    const bool launched = round(std::move(nodes), true);
    ranges::erase_if(idle_, [this](NodeId node) { return !executors_.hasFreeSlot(node); });
    if (idle_.empty() || pools_.empty()) return;

    // Rounds are skipped until one could have a different result.
    Time next = Time::never();
    SparkStageAttempt* first = nullptr;
    pools_.inOrder([&](const SparkTurn& turn) {
        if (turn.set->ladder().next() > runtime_.now()) next = std::min(next, turn.set->ladder().next());
        if (first == nullptr) first = static_cast<SparkStageAttempt*>(turn.set);
        return true;
    });
    const Time interval = plan_.settings.revive;
    if (interval == Time::zero())
        offerAllAt(launched ? runtime_.now() : next);
    else
        offerAllAt(nextSparkTick(launched ? runtime_.now() : next - Time::fromNanoseconds(1), interval));
    if (plan_.settings.excludeOnFailure) checkExclusion(*first);
}

void SparkOffers::offerAllAt(Time time) {
    if (time >= due_) return;
    runtime_.cancel(timer_);
    due_ = time;
    timer_ = runtime_.after(time - runtime_.now(), [this] {
        due_ = Time::never();
        revive();
    });
}

// getCompletelyExcludedTaskIfAny
void SparkOffers::checkExclusion(SparkStageAttempt& set) {
    const std::optional<std::uint32_t> index = set.firstPending();
    for (std::size_t n = 0; n < open_.size() && index; ++n)
        if (executors_.has(NodeId(n)) && !set.isExcluded(*index, NodeId(n))) return;
    if (index) calls_.unschedulable(set, *index);
}

bool SparkOffers::round(std::vector<NodeId> nodes, bool allFreeSlots) {
    std::vector<SparkTaskSet*> served;
    pools_.inOrder([&](const SparkTurn& turn) {
        if (offerToSet(turn, nodes, allFreeSlots)) served.push_back(turn.set);
        return !nodes.empty();
    });
    for (SparkTaskSet* set : served) pools_.review(*set);
    return !served.empty();
}

// Level by level, a task an executor at a time, as long as something is launched. Executors that are full leave `nodes`.
bool SparkOffers::offerToSet(const SparkTurn& turn, std::vector<NodeId>& nodes, bool allFreeSlots) {
    auto& set = static_cast<SparkStageAttempt&>(*turn.set);
    const Time now = runtime_.now();
    std::optional<SparkLevel> nearest;
    bool rejected = false;
    const auto offerSlot = [&](NodeId node, SparkLevel level) {
        const SparkTaskSet::Answer answer =
            set.offer(node, level, now, [&](std::uint32_t index) { return runtime_.fits(set.tasks[index], node); });
        rejected = rejected || answer.rejected;
        if (answer.declinedBy)
            runtime_.because(SparkRule::declined, set.tasks[*answer.declinedBy], node, {(set.ladder().next() - now).seconds()});
        if (!answer.launch) return false;
        nearest = std::min(nearest.value_or(SparkLevel::any), answer.launch->level);
        explain(turn, *answer.launch, node);
        calls_.launch(set, *answer.launch, node);
        return true;
    };
    for (const SparkLevel level : kSparkLevels)
        for (bool launched = set.ladder().uses(level); launched;) {
            launched = false;
            for (std::size_t i = 0; i < nodes.size() && set.hasPending(); ++i) launched = offerSlot(nodes[i], level) || launched;
            ranges::erase_if(nodes, [this](NodeId node) { return !executors_.hasFreeSlot(node); });
        }
    set.roundEnded(nearest, rejected, allFreeSlots, now);
    return nearest.has_value();
}

void SparkOffers::explain(const SparkTurn& turn, const SparkTaskSet::Launch& launch, NodeId node) {
    const TaskId task = static_cast<const SparkStageAttempt*>(turn.set)->tasks[launch.index];
    const double waited = launch.waited.seconds(), passedBy = launch.passedBy;
    if (launch.speculative)
        runtime_.because(SparkRule::copyLaunched, task, node);
    else if (waited > 0 && launch.declined > 0)
        runtime_.because(SparkRule::waitedForLocality, task, node, {waited, passedBy, static_cast<double>(launch.declined)});
    else if (waited > 0)
        runtime_.because(SparkRule::waitedForSlot, task, node, {waited, static_cast<double>(executors_.slots()), passedBy});
    if (turn.rival != nullptr)
        runtime_.because(turn.rule, task, node, {turn.amounts[0], turn.amounts[1], turn.amounts[2], turn.amounts[3]},
                         plan_.stages[turn.rival->name().stage].firstTask);
    static constexpr std::array kAtOnce = {SparkRule::processLocal, SparkRule::nodeLocal, SparkRule::noPreference,
                                           SparkRule::rackAtOnce, SparkRule::anyAtOnce};
    if (launch.level < SparkLevel::rack || launch.patience == Time::zero())
        return runtime_.because(kAtOnce[LocalityLadder::index(launch.level)], task, node);
    runtime_.because(launch.level == SparkLevel::rack ? SparkRule::rackLocal : SparkRule::anyLocal, task, node,
                     {launch.patience.seconds()});
}

}  // namespace loom
