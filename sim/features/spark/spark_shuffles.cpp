#include "sim/features/spark/spark_shuffles.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/features/spark/system/spark_messages.h"

namespace loom {

SparkShuffles::SparkShuffles(SystemRuntime& runtime, const SparkPlan& plan, SparkExecutors& executors)
    : runtime_(runtime), plan_(plan), executors_(executors), stages_(plan.stages.size()) {
    for (std::uint32_t s = 0; s < stages_.size(); ++s) {
        if (!plan.shuffles(s)) continue;
        const SparkPlanStage& stage = plan.stages[s];
        std::uint32_t readers = 1;
        for (const std::uint32_t child : stage.children) readers = std::max(readers, plan.stages[child].tasks);
        stages_[s] = std::make_unique<Stage>(
            Stage{Shuffle(runtime, stage.tasks, readers), MapOutputs(stage.tasks), std::vector<NodeId>(stage.tasks)});
    }
}

std::size_t SparkShuffles::countOn(NodeId node) const {
    std::size_t count = 0;
    for (const std::uint32_t stage : needed_) count += registered(stage).on(node).size();
    return count;
}

void SparkShuffles::add(std::uint32_t stage, std::uint32_t map, NodeId node) {
    const double bytes = plan_.stages[stage].outputs[map];
    needed_.insert(stage);
    stages_[stage]->files.registerOutput(map, node, bytes);
    stages_[stage]->registered.add(map, node, bytes);
    stages_[stage]->holders[map] = node;
    executors_.keep(node, bytes, 1);
}

void SparkShuffles::unregister(std::uint32_t stage, std::uint32_t map) {
    MapOutputs& outputs = stages_[stage]->registered;
    executors_.keep(outputs.node(map), outputs.bytes(map), -1);
    outputs.remove(map);
    stages_[stage]->staleOutputs.erase(map);
}

std::vector<TaskId> SparkShuffles::unregisterOn(NodeId node) {
    std::vector<TaskId> tasks;
    for (const std::uint32_t stage : needed_)
        for (const std::uint32_t map : registered(stage).on(node)) {
            unregister(stage, map);
            tasks.push_back(plan_.stages[stage].task(map));
        }
    return tasks;
}

void SparkShuffles::destroyOn(NodeId node) {
    std::vector<std::pair<AttemptId, std::uint32_t>> cutOff;
    for (const std::uint32_t s : needed_) {
        Stage& stage = *stages_[s];
        const std::vector<std::uint32_t> maps = stage.files.outputs().on(node);
        if (maps.empty()) continue;
        for (const auto& each : fetching_) {
            if (each.second.left.back().stage != s) continue;
            const auto lacked = ranges::find_if(maps, [&](std::uint32_t map) { return stage.files.lacks(each.first, map); });
            if (lacked != maps.end()) cutOff.emplace_back(each.first, *lacked);
        }
        for (const std::uint32_t map : stage.files.unregisterOn(node))
            if (stage.registered.node(map) == node) stage.staleOutputs.insert(map);
    }
    for (const auto& [attempt, map] : cutOff) broken(attempt, node, map, true);
}

void SparkShuffles::release(std::uint32_t stage) {
    if (needed_.erase(stage) == 0) return;
    const MapOutputs& outputs = registered(stage);
    for (std::uint32_t map = 0; map < outputs.maps(); ++map)
        if (outputs.has(map)) executors_.keep(outputs.node(map), outputs.bytes(map), -1);
}

// The shuffles of a join are read one after the other.
void SparkShuffles::fetch(AttemptId attempt, const std::vector<SparkFetch>& fetches, Calls calls) {
    fetching_[attempt] = {std::move(calls), {fetches.rbegin(), fetches.rend()}};
    fetchNext(attempt);
}

void SparkShuffles::fetchNext(AttemptId attempt) {
    Fetching& fetching = fetching_.at(attempt);
    while (!fetching.left.empty() && fetching.left.back().bytes <= 0) fetching.left.pop_back();
    if (fetching.left.empty()) return fetching_.extract(attempt).mapped().calls.done();
    const SparkFetch next = fetching.left.back();
    Stage& stage = *stages_[next.stage];
    if (!stage.registered.complete()) {  // MetadataFetchFailedException
        const AttemptFacts& facts = runtime_.facts(attempt);
        runtime_.because(SparkRule::locationMissing, facts.task, facts.node, {static_cast<double>(stage.registered.missing())},
                         plan_.stages[next.stage].firstTask);
        return fetching_.extract(attempt).mapped().calls.failed({next.stage});
    }
    fetching.arrived = false;
    fetching.troubles.clear();
    FetchOrder order{attempt, next.share, next.maps.first, next.maps.end};
    order.done = [this, attempt] {
        fetching_.at(attempt).arrived = true;
        goOn(attempt);
    };
    order.broken = [this, attempt](const FetchFailure& failure) { broken(attempt, failure.from, failure.maps.front(), false); };
    stage.files.fetch(std::move(order));
    if (const auto stale = stage.staleOutputs.lower_bound(next.maps.first);
        stale != stage.staleOutputs.end() && *stale < next.maps.end)
        broken(attempt, stage.registered.node(*stale), *stale, true);
}

// A task keeps to the places that it was told: a new output elsewhere is of no use to it.
void SparkShuffles::goOn(AttemptId attempt) {
    Fetching& fetching = fetching_.at(attempt);
    if (!fetching.arrived || ranges::any_of(fetching.troubles, [](const auto& each) { return each.second.waiting; })) return;
    fetching.left.pop_back();
    fetchNext(attempt);
}

// The rest runs from a timer, so that the caller's state does not change under it.
void SparkShuffles::broken(AttemptId attempt, NodeId from, std::uint32_t map, bool hopeless) {
    Trouble& trouble = fetching_.at(attempt).troubles[from];
    trouble.map = map;
    trouble.hopeless = trouble.hopeless || hopeless;
    if (std::exchange(trouble.waiting, true)) return;
    const SparkSettings& settings = plan_.settings;
    const bool again = trouble.retries < settings.fetchRetries;
    const AttemptFacts& facts = runtime_.facts(attempt);
    if (again && !runtime_.nodes().hasCrashed(facts.node))
        runtime_.because(SparkRule::fetchRetried, facts.task, facts.node,
                         {settings.retryWait.seconds(), trouble.retries + 1.0, static_cast<double>(settings.fetchRetries)},
                         from.value);
    runtime_.pause(attempt, again ? settings.retryWait : Time::zero(), [this, attempt, from] { retry(attempt, from); });
}

void SparkShuffles::retry(AttemptId attempt, NodeId from) {
    Fetching& fetching = fetching_.at(attempt);
    Trouble& trouble = fetching.troubles.at(from);
    const std::uint32_t stage = fetching.left.back().stage;
    if (trouble.retries == plan_.settings.fetchRetries) {
        const AttemptFacts& facts = runtime_.facts(attempt);
        runtime_.because(SparkRule::fetchFailed, facts.task, facts.node, {static_cast<double>(trouble.retries)}, from.value);
        const SparkFetchFailure failure{stage, from, trouble.map};
        return fetching_.extract(attempt).mapped().calls.failed(failure);
    }
    ++trouble.retries;
    trouble.waiting = false;
    if (trouble.hopeless || runtime_.nodes().hasCrashed(from)) return broken(attempt, from, trouble.map, false);
    stages_[stage]->files.retry(attempt, from);
    goOn(attempt);
}

}  // namespace loom
