#include "sim/features/spark/spark_task_set.h"

#include <algorithm>

#include "core/base/ranges.h"

namespace loom {

SparkTaskSet::SparkTaskSet(SparkSetName name, std::vector<SparkPlaces> places, const SparkSites& sites, const Rules& rules,
                           Time now)
    : name_(name), sites_(sites), rules_(rules), ladder_(rules.waits, now) {
    rows_.reserve(places.size());
    for (SparkPlaces& each : places) rows_.push_back({std::move(each)});
    for (std::uint32_t index = size(); index-- > 0;) {
        rows_[index].held = rules.oneByOne && index > 0;
        if (isPending(index)) makePending(index, now);
    }
    reviewLevels();
    ladder_.reset(SparkLevel::process, now);
}

void SparkTaskSet::push(Stacks& stacks, std::uint32_t index) {
    const auto add = [&](SparkLevel level, std::uint32_t key) { stacks[LocalityLadder::index(level)][key].push_back(index); };
    const SparkPlaces& places = rows_[index].places;
    for (const NodeId node : places.nodes) {
        if (places.cached) add(SparkLevel::process, node.value);
        add(SparkLevel::node, node.value);
        if (const std::uint32_t rack = sites_.rackOf[node.index()]; rack != SparkSites::kNoRack) add(SparkLevel::rack, rack);
    }
    if (places.nodes.empty()) add(SparkLevel::noPreference, 0);
    add(SparkLevel::any, 0);
}

void SparkTaskSet::makePending(std::uint32_t index, Time now) {
    Row& row = rows_[index];
    row.since = now;
    row.launchesBefore = launches_;
    row.declinesBefore = declines_;
    ++pending_;
    push(regular_, index);
}

// computeValidLocalityLevels
void SparkTaskSet::reviewLevels() {
    if (closed_) return;
    LocalityLadder::Levels levels;
    for (const SparkLevel level : kSparkLevels) {
        const auto isReachable = [&](const auto& stack) {
            if (level == SparkLevel::rack) return sites_.aliveInRack[stack.first] > 0;
            return level > SparkLevel::node || sites_.alive[stack.first];
        };
        levels[LocalityLadder::index(level)] = ranges::any_of(regular_[LocalityLadder::index(level)], isReachable);
    }
    ladder_.useOnly(levels, rules_.backToNewLevels);
}

// A new executor on the node has nothing cached.
void SparkTaskSet::executorLost(NodeId node) {
    if (closed_) return;
    for (Stacks* stacks : {&regular_, &copies_}) (*stacks)[LocalityLadder::index(SparkLevel::process)].erase(node.value);
    for (Row& row : rows_)
        if (row.places.cached && row.places.nodes == std::vector{node}) row.places.cached = false;
    reviewLevels();
}

bool SparkTaskSet::anyWaitsAt(SparkLevel level) {
    std::map<std::uint32_t, Stack>& stacks = regular_[LocalityLadder::index(level)];
    while (!stacks.empty()) {
        Stack& stack = stacks.begin()->second;
        while (!stack.empty() && !isPending(stack.back())) stack.pop_back();
        if (!stack.empty()) return true;
        stacks.erase(stacks.begin());
    }
    return false;
}

std::optional<std::uint32_t> SparkTaskSet::firstPending() {
    if (!anyWaitsAt(SparkLevel::any)) return std::nullopt;
    return regular_[LocalityLadder::index(SparkLevel::any)].begin()->second.back();
}

std::optional<std::uint32_t> SparkTaskSet::take(Stack& stack, NodeId node, bool speculative, const MayRun& mayRun) {
    for (std::size_t at = stack.size(); at-- > 0;) {
        const std::uint32_t index = stack[at];
        const Row& row = rows_[index];
        const bool wanted = speculative ? row.speculatable : isPending(index);
        const bool hasRunHere = speculative && ranges::find(row.ranOn, node) != row.ranOn.end();
        if (wanted && (hasRunHere || isExcluded(index, node) || (mayRun && !mayRun(index)))) continue;
        stack.erase(stack.begin() + static_cast<std::ptrdiff_t>(at));
        if (wanted) return index;
    }
    return std::nullopt;
}

std::optional<SparkTaskSet::Launch> SparkTaskSet::dequeue(NodeId node, SparkLevel farthest, bool speculative,
                                                          const MayRun& mayRun) {
    for (const SparkLevel level : kSparkLevels) {
        if (level > farthest) break;
        const std::uint32_t key = level <= SparkLevel::node   ? node.value
                                  : level == SparkLevel::rack ? sites_.rackOf[node.index()]
                                                              : 0;
        std::map<std::uint32_t, Stack>& stacks = (speculative ? copies_ : regular_)[LocalityLadder::index(level)];
        const auto stack = stacks.find(key);
        if (stack == stacks.end()) continue;
        if (const std::optional<std::uint32_t> index = take(stack->second, node, speculative, mayRun))
            return Launch{*index, level, speculative};
    }
    return std::nullopt;
}

void SparkTaskSet::launch(Launch& launch, NodeId node, Time now) {
    Row& row = rows_[launch.index];
    launch.patience = ladder_.waitedBefore(launch.level);
    launch.waited = now - row.since;
    launch.passedBy = launches_++ - row.launchesBefore;
    launch.declined = declines_ - row.declinesBefore;
    if (row.copies++ == 0) --pending_;
    unmark(row);
    row.ranOn.push_back(node);
    ++running_;
}

SparkTaskSet::Answer SparkTaskSet::offer(NodeId node, SparkLevel farthest, Time now, const MayRun& mayRun) {
    const auto failed = excluded_.find(node);
    if (closed_ || (failed != excluded_.end() && failed->second.size() >= kFailedTasksThatExclude)) return {};
    const bool byClock = farthest != SparkLevel::noPreference;
    const SparkLevel allowed =
        byClock ? std::min(farthest, ladder_.allowed(now, [this](SparkLevel level) { return anyWaitsAt(level); })) : farthest;
    Answer answer{dequeue(node, allowed, false, mayRun)};
    if (!answer.launch && speculatable_ > 0) answer.launch = dequeue(node, allowed, true, mayRun);
    if (answer.launch) {
        launch(*answer.launch, node, now);
        // Spark reports a task without preference as PROCESS_LOCAL.
        const SparkLevel level = answer.launch->level == SparkLevel::noPreference ? SparkLevel::process : answer.launch->level;
        if (rules_.legacyReset && byClock) ladder_.reset(level, now);
        return answer;
    }
    answer.rejected = farthest == SparkLevel::any && hasPending();
    if (!answer.rejected || allowed == SparkLevel::any) return answer;
    ++declines_;
    const std::optional<std::uint32_t> first = firstPending();
    if (!first || isExcluded(*first, node) || (mayRun && !mayRun(*first))) return answer;
    if (!std::exchange(rows_[*first].hasDeclined, true)) answer.declinedBy = first;
    return answer;
}

// TaskSchedulerImpl.resourceOffers
void SparkTaskSet::roundEnded(std::optional<SparkLevel> nearest, bool rejected, bool allFreeSlots, Time now) {
    if (rules_.legacyReset) return;
    if (rejected) {
        noRejectsSinceReset_ = false;
    } else if (nearest && (allFreeSlots || noRejectsSinceReset_)) {
        ladder_.reset(*nearest == SparkLevel::noPreference ? SparkLevel::process : *nearest, now);
        noRejectsSinceReset_ = true;
    }
}

void SparkTaskSet::unmark(Row& row) {
    if (std::exchange(row.speculatable, false)) --speculatable_;
}

void SparkTaskSet::admit(std::uint32_t index, Time now) {
    rows_[index].held = false;
    if (isPending(index)) makePending(index, now);
}

void SparkTaskSet::ended(std::uint32_t index, Time now) {
    --running_;
    --rows_[index].copies;
    unmark(rows_[index]);
    if (isPending(index)) makePending(index, now);
}

void SparkTaskSet::done(std::uint32_t index) {
    if (isPending(index)) --pending_;
    unmark(rows_[index]);
    if (!std::exchange(rows_[index].done, true)) ++done_;
}

void SparkTaskSet::reopen(std::uint32_t index, Time now) {
    if (!std::exchange(rows_[index].done, false)) return;
    --done_;
    if (isPending(index)) makePending(index, now);
}

bool SparkTaskSet::mayBeMarked(std::uint32_t index) const {
    return !rows_[index].done && rows_[index].copies == 1 && !rows_[index].speculatable;
}

void SparkTaskSet::markSpeculatable(std::uint32_t index) {
    rows_[index].speculatable = true;
    ++speculatable_;
    push(copies_, index);
}

std::size_t SparkTaskSet::exclude(std::uint32_t index, NodeId node) {
    excluded_[node].insert(index);
    return excluded_[node].size();
}

bool SparkTaskSet::isExcluded(std::uint32_t index, NodeId node) const {
    const auto failed = excluded_.find(node);
    return failed != excluded_.end() && (failed->second.size() >= kFailedTasksThatExclude || failed->second.contains(index));
}

void SparkTaskSet::close() {
    closed_ = true;
    regular_ = {};
    copies_ = {};
}

}  // namespace loom
