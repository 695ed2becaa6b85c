#include "sim/features/spark/spark_runner.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/spark/system/spark_messages.h"

namespace loom {

namespace {

// A map that combines nothing writes so many partitions without sorting (spark.shuffle.sort.bypassMergeThreshold).
constexpr std::uint32_t kSparkBypassPartitions = 200;

// ExternalSorter writes its buffer out whenever it is full; the last one stays in memory.
double sparkSpilledOf(double bytes, double memory) {
    if (bytes <= memory) return 0;
    return memory > 0 ? (std::ceil(bytes / memory) - 1) * memory : bytes;
}

}  // namespace

SparkRunner::SparkRunner(SystemRuntime& runtime, const SparkPlan& plan, SparkMemory& memory, SparkShuffles& shuffles,
                         SparkLineage& lineage, Calls calls)
    : runtime_(runtime),
      plan_(plan),
      memory_(memory),
      shuffles_(shuffles),
      lineage_(lineage),
      broadcasts_(runtime, plan),
      calls_(std::move(calls)) {}

AttemptId SparkRunner::launch(TaskId task, NodeId node) {
    const auto id = std::make_shared<AttemptId>();
    *id = runtime_.begin(task, node, [this, id] { start(*id); });
    works_[*id] = {task, node, plan_.stageOf(task), plan_.indexOf(task)};
    return *id;
}

void SparkRunner::forget(AttemptId attempt) {
    const Work work = std::move(works_.extract(attempt).mapped());
    memory_.release(work.node, work.memory);
    shuffles_.forget(attempt);
}

double SparkRunner::inputRate(AttemptId attempt) const {
    const Work& work = works_.at(attempt);
    const Time now = runtime_.now();
    double seconds = (now - runtime_.facts(attempt).begun).seconds();
    if (runtime_.nodes().hasCrashed(work.node)) return 0;
    if (work.computeBegan.isNever() || work.computeBegan == now) {
        seconds += work.computing.seconds();
    } else if (work.computed.isNever()) {
        const double progress = runtime_.progress(attempt);
        if (progress <= 0) return 0;
        seconds += (now - work.computeBegan).seconds() * (1 / progress - 1);
    }
    return work.needs.inputBytes / seconds;
}

Time SparkRunner::recorded(const Work& work, std::vector<double> RecordedStage::*list) const {
    const RecordedStage* log = plan_.recorded(work.stage);
    return log == nullptr || (log->*list).empty() ? Time::zero() : Time::fromSeconds((log->*list)[work.index]);
}

// Returns a continuation. `next` runs once all those made for the attempt have been called.
SystemRuntime::Then SparkRunner::joining(AttemptId attempt, Step next) {
    ++works_.at(attempt).awaited;
    return [this, attempt, next] {
        if (--works_.at(attempt).awaited == 0) (this->*next)(attempt);
    };
}

SystemRuntime::FlowThen SparkRunner::orFail(AttemptId attempt, SystemRuntime::Then then) {
    return [this, attempt, then = std::move(then)](Reason reason) {
        if (!works_.contains(attempt) || runtime_.nodes().hasCrashed(runtime_.facts(attempt).node)) return;
        if (reason == Reason::none) return then();
        calls_.failed(attempt, reason);
    };
}

void SparkRunner::onDisk(AttemptId attempt, AttemptPhase phase, FlowPurpose purpose, double bytes, Step next) {
    if (bytes <= 0) return (this->*next)(attempt);
    const NodeId node = works_.at(attempt).node;
    runtime_.enter(attempt, phase);
    runtime_.move({purpose, node, node, bytes, purpose == FlowPurpose::unspill ? FlowDisks::read : FlowDisks::write, attempt},
                  orFail(attempt, joining(attempt, next)));
}

void SparkRunner::start(AttemptId attempt) {
    const Work& work = works_.at(attempt);
    const Time overhead =
        plan_.recorded(work.stage) != nullptr ? recorded(work, &RecordedStage::start) : plan_.settings.taskOverhead;
    if (overhead == Time::zero()) return walkLineage(attempt);
    runtime_.enter(attempt, AttemptPhase::starting);
    runtime_.spend(attempt, overhead, [this, attempt] { walkLineage(attempt); });
}

// BlockManager.get: its own copy, else that of another executor.
const SparkMemory::Copy* SparkRunner::copyFor(const Work& work, std::uint32_t dataset) const {
    const SparkMemory::Copy* found = nullptr;
    for (const SparkMemory::Copy& copy : memory_.copies(dataset, work.index)) {
        if (runtime_.nodes().hasCrashed(copy.node) || ranges::count(work.unreachable, copy.node) > 0) continue;
        if (found == nullptr || copy.node == work.node) found = &copy;
    }
    return found;
}

void SparkRunner::walkLineage(AttemptId attempt) {
    Work& work = works_.at(attempt);
    std::vector<NodeId> dead;
    work.needs = plan_.needs(work.stage, work.index, [&](std::uint32_t dataset) {
        for (const SparkMemory::Copy& copy : memory_.copies(dataset, work.index))
            if (runtime_.nodes().hasCrashed(copy.node)) dead.push_back(copy.node);
        return copyFor(work, dataset) != nullptr;
    });
    for (const NodeId node : dead) memory_.lose(node, false);
    work.computing = Time::fromSeconds(work.needs.lineage.work / runtime_.platform().node(work.node).speed);
    work.cacheReads.clear();
    for (const std::uint32_t dataset : work.needs.lineage.hits) {
        const SparkMemory::Copy copy = *copyFor(work, dataset);
        const SparkRule rule = copy.node != work.node ? SparkRule::remoteHit
                               : copy.onDisk          ? SparkRule::diskHit
                                                      : SparkRule::memoryHit;
        runtime_.because(rule, work.task, copy.node, {}, plan_.block(dataset, work.index).value);
        memory_.touch(dataset, work.index, copy.node);
        const double bytes = plan_.flow->datasets[dataset].sizes[work.index];
        if (rule != SparkRule::memoryHit && bytes > 0)
            work.cacheReads.push_back(
                {FlowPurpose::cache, copy.node, work.node, bytes, copy.onDisk ? FlowDisks::read : FlowDisks::none, attempt});
    }
    for (const std::uint32_t dataset : work.needs.lineage.caches)
        if (memory_.isWanted(dataset))
            runtime_.because(memory_.wasMade(dataset, work.index) ? SparkRule::cacheRecomputed : SparkRule::cacheMiss, work.task,
                             work.node, {}, plan_.block(dataset, work.index).value);
    if (!work.cacheReads.empty() || !work.needs.lineage.splits.empty() ||
        ranges::any_of(work.needs.lineage.broadcasts,
                       [&](const StageInput& each) { return !broadcasts_.has(each.stage, work.node); }))
        runtime_.enter(attempt, AttemptPhase::reading);
    read(attempt);
}

// Reads the inputs one after the other, and takes each off its list.
void SparkRunner::read(AttemptId attempt) {
    Work& work = works_.at(attempt);
    TaskNeeds& needs = work.needs.lineage;
    const auto goOn = [this, attempt] { read(attempt); };
    ranges::erase_if(needs.broadcasts, [&](const StageInput& each) { return broadcasts_.has(each.stage, work.node); });
    if (!needs.broadcasts.empty()) return broadcasts_.fetch(attempt, needs.broadcasts.back().stage, orFail(attempt, goOn));
    if (!work.cacheReads.empty()) {
        const FlowOrder order = work.cacheReads.back();
        work.cacheReads.pop_back();
        runtime_.move(order, [this, attempt, from = order.from](Reason reason) {
            if (reason == Reason::none) return read(attempt);
            works_.at(attempt).unreachable.push_back(from);
            walkLineage(attempt);
        });
        return;
    }
    if (needs.splits.empty()) return fetch(attempt);
    const JobFileId split = lineage_.split(needs.splits.back(), work.index);
    needs.splits.pop_back();
    lineage_.files().read(attempt, split, [then = orFail(attempt, goOn)](const FileRead& result) { then(result.reason); });
}

void SparkRunner::fetch(AttemptId attempt) {
    Work& work = works_.at(attempt);
    const Time least = recorded(work, &RecordedStage::fetch);
    if (work.needs.fetches.empty() && least == Time::zero()) return compute(attempt);
    const SystemRuntime::Then arrived = joining(attempt, &SparkRunner::compute);
    if (least > Time::zero()) runtime_.pause(attempt, least, joining(attempt, &SparkRunner::compute));
    const Time beside = Time::fromSeconds(work.computing.seconds() * plan_.settings.overlap);
    runtime_.enter(attempt, beside > Time::zero() ? AttemptPhase::computing : AttemptPhase::fetching);
    if (beside > Time::zero()) {
        work.computing = work.computing - beside;
        runtime_.spend(attempt, beside, [this, attempt, spent = joining(attempt, &SparkRunner::compute)] {
            if (works_.at(attempt).awaited > 1) runtime_.enter(attempt, AttemptPhase::fetching);
            spent();
        });
    }
    shuffles_.fetch(attempt, work.needs.fetches,
                    {arrived, [this, attempt](const SparkFetchFailure& failure) { calls_.fetchFailed(attempt, failure); }});
}

// What it has fetched and what it will shuffle pass through its share of the memory one after the other.
void SparkRunner::compute(AttemptId attempt) {
    Work& work = works_.at(attempt);
    const DataflowStage& stage = plan_.flow->stages[work.stage];
    const double expansion = plan_.settings.expansion;
    double fetched = 0;
    for (const SparkFetch& each : work.needs.fetches) fetched += each.bytes * expansion;
    const bool sorts =
        plan_.shuffles(work.stage) && (stage.combine < 1 || plan_.stages[work.stage].reducers > kSparkBypassPartitions);
    const double shuffled = sorts ? plan_.stages[work.stage].outputs[work.index] * expansion : 0;
    if (const double most = std::max(fetched, shuffled); most > 0 && plan_.recorded(work.stage) == nullptr) {
        const SparkMemory::Grant grant = memory_.acquire(work.task, work.node, most);
        work.memory = grant.bytes;
        work.toDisk = grant.toDisk;
        work.spilled = (sparkSpilledOf(fetched, grant.bytes) + sparkSpilledOf(shuffled, grant.bytes)) / expansion;
        if (work.spilled > 0)
            runtime_.because(SparkRule::spilled, work.task, work.node,
                             {work.spilled, most, grant.bytes, static_cast<double>(grant.tasks)});
    }
    work.computeBegan = runtime_.now();
    runtime_.enter(attempt, AttemptPhase::computing);
    runtime_.compute(attempt, work.computing, [this, attempt] { spill(attempt); });
}

void SparkRunner::spill(AttemptId attempt) {
    Work& work = works_.at(attempt);
    work.computed = runtime_.now();
    onDisk(attempt, AttemptPhase::spilling, FlowPurpose::spill, work.spilled, &SparkRunner::merge);
}

void SparkRunner::merge(AttemptId attempt) {
    onDisk(attempt, AttemptPhase::merging, FlowPurpose::unspill, works_.at(attempt).spilled, &SparkRunner::cache);
}

void SparkRunner::cache(AttemptId attempt) {
    Work& work = works_.at(attempt);
    memory_.release(work.node, std::exchange(work.memory, 0));
    for (const std::uint32_t dataset : work.needs.lineage.caches)
        work.toDisk += memory_.store(work.task, work.node, dataset, work.index);
    onDisk(attempt, AttemptPhase::saving, FlowPurpose::cache, work.toDisk, &SparkRunner::write);
}

void SparkRunner::write(AttemptId attempt) {
    const Work& work = works_.at(attempt);
    const StageOutput output = plan_.flow->stages[work.stage].output;
    const double bytes = plan_.stages[work.stage].outputs[work.index];
    const NodeId driver = broadcasts_.driverFor(work.node);
    const Time least = recorded(work, &RecordedStage::write);
    const bool moves = output == StageOutput::store || (bytes > 0 && output == StageOutput::shuffle) ||
                       (bytes > 0 && output == StageOutput::collect && driver != work.node);
    if (!moves && least == Time::zero()) return succeed(attempt);
    runtime_.enter(attempt, output == StageOutput::shuffle ? AttemptPhase::writing : AttemptPhase::storing);
    if (least > Time::zero()) runtime_.pause(attempt, least, joining(attempt, &SparkRunner::succeed));
    if (!moves) return;
    SystemRuntime::FlowThen written = orFail(attempt, joining(attempt, &SparkRunner::succeed));
    if (output == StageOutput::store)
        return lineage_.files().write(attempt, lineage_.output(work.stage, work.index), std::move(written));
    runtime_.move(output == StageOutput::shuffle
                      ? FlowOrder{FlowPurpose::mapOutput, work.node, work.node, bytes, FlowDisks::write, attempt}
                      : FlowOrder{FlowPurpose::result, work.node, driver, bytes, FlowDisks::none, attempt},
                  std::move(written));
}

// The last replica may be written while the node stands still; the task then ends when the node goes on.
void SparkRunner::succeed(AttemptId attempt) {
    const auto report = [this, attempt] { calls_.succeeded(attempt, works_.at(attempt).needs.inputBytes); };
    if (runtime_.nodes().isOpen(works_.at(attempt).node)) return report();
    runtime_.pause(attempt, Time::zero(), report);
}

}  // namespace loom
