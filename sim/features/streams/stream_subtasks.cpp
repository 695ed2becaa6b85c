#include "sim/features/streams/stream_subtasks.h"

#include <cassert>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/streams/streaming_messages.h"
#include "core/scenario/cluster/network_factors.h"

namespace loom {

StreamSubtasks::StreamSubtasks(SystemRuntime& runtime, const StreamingPlan& plan)
    : runtime_(runtime),
      plan_(plan),
      parallelism_(plan.initial.size()),
      wanted_(plan.initial),
      isWaiting_(plan.graph->taskCount()),
      isolatedSince_(runtime.platform().nodeCount(), Time::never()) {}

// The job manager has no node. It is assumed to be on the side of the network that has most cores.
void StreamSubtasks::findIsolatedNodes() {
    if (!plan_.settings.detectsIsolation || runtime_.links().changes() == 0) return;
    struct Side {
        NodeId first;
        std::uint64_t cores = 0;
    };
    std::vector<Side> sides;
    for (std::size_t n = 0; n < isolatedSince_.size(); ++n) {
        const NodeId node(n);
        if (runtime_.nodes().isDown(node) || !runtime_.platform().computes(node)) continue;
        const auto side = std::ranges::find_if(sides, [&](const Side& each) { return runtime_.links().joins(each.first, node); });
        (side != sides.end() ? *side : sides.emplace_back(Side{node})).cores += runtime_.platform().node(node).cores;
    }
    if (sides.empty()) return;
    const NodeId manager = std::ranges::max(sides, {}, &Side::cores).first;
    for (std::size_t n = 0; n < isolatedSince_.size(); ++n)
        isolatedSince_[n] =
            runtime_.links().joins(manager, NodeId(n)) ? Time::never() : std::min(isolatedSince_[n], runtime_.now());
    heartbeatTimeout_.first = Time::never();
    for (const AttemptId attempt : attempts_) {
        const Time due = isolatedSince_[runtime_.facts(attempt).node.index()] + Time::fromSeconds(plan_.settings.timeout);
        if (due < heartbeatTimeout_.first) heartbeatTimeout_ = {due, attempt};
    }
}

std::vector<std::uint32_t> StreamSubtasks::usableCores() const {
    std::vector<std::uint32_t> cores(runtime_.platform().nodeCount());
    for (std::size_t n = 0; n < cores.size(); ++n)
        if (runtime_.nodes().isOpen(NodeId(n)) && isolatedSince_[n].isNever())
            cores[n] = runtime_.platform().node(NodeId(n)).cores;
    return cores;
}

StreamParallelism StreamSubtasks::feasible() const {
    const std::uint32_t cores = subtaskCount(usableCores());
    const std::vector<std::uint32_t> slots = plan_.job->slotsFor(wanted_);
    if (cores >= subtaskCount(slots)) return wanted_;
    if (cores < slots.size() || (!plan_.settings.isAdaptive && cores < runtime_.platform().totalCores())) return {};
    return balanceParallelism(*plan_.job, runtime_.platform(), StreamParallelism(wanted_.size(), 1), wanted_, cores);
}

bool StreamSubtasks::needsRescaling() const {
    const StreamParallelism next = feasible();
    const auto isDrained = [this](AttemptId each) { return runtime_.nodes().isCordoned(runtime_.facts(each).node); };
    return ranges::any_of(attempts_, isDrained) || (!next.empty() && next != parallelism_);
}

bool StreamSubtasks::responds(AttemptId attempt) const {
    const NodeId node = runtime_.facts(attempt).node;
    return runtime_.isAlive(attempt) && !runtime_.nodes().isSilent(node) && isolatedSince_[node.index()].isNever();
}

bool StreamSubtasks::areResponsive() const {
    return ranges::all_of(attempts_, [this](AttemptId each) { return responds(each); });
}

bool StreamSubtasks::spansPartition() const {
    if (!runtime_.links().isPartitioned()) return false;
    if (!plan_.settings.detectsIsolation) return true;
    std::set<NodeId> nodes;
    for (const AttemptId attempt : attempts_) nodes.insert(runtime_.facts(attempt).node);
    for (const NodeId a : nodes)
        for (const NodeId b : nodes)
            if (a < b && !runtime_.links().joins(a, b)) return true;
    return false;
}

std::vector<OperatorCapacity> StreamSubtasks::capacities() const {
    std::vector<OperatorCapacity> all = deployment_.capacities([this](LinkId link) { return runtime_.links().rate(link); });
    const bool isParted = spansPartition();
    auto attempt = attempts_.begin();
    for (OperatorCapacity& op : all) {
        if (plan_.job->execution.sharesSlots) attempt = attempts_.begin();
        for (double& rate : op.rates) {
            rate *= responds(*attempt) ? runtime_.pace(*attempt) : 0;
            if (isParted && runtime_.facts(*attempt).node != runtime_.facts(attempts_.front()).node) op.networkLimit = 0;
            ++attempt;
        }
    }
    return all;
}

void StreamSubtasks::deploy(const StreamParallelism& parallelism) {
    assert(attempts_.empty());
    const ScenarioFile& file = runtime_.scenario().file;
    // An autoscaler of the cluster can only release nodes that the job leaves empty.
    const StreamPlacement placement =
        placeStreamSlots(plan_.job->slotsFor(parallelism), usableCores(), file.autoscaling.rule.has_value());
    parallelism_ = parallelism;
    deployment_ = StreamDeployment(*plan_.job, runtime_.platform(), networkFactors(file.network), parallelism, placement);
    const StreamingRule rule = plan_.job->execution.sharesSlots ? StreamingRule::slotPlaced : StreamingRule::placed;
    for (std::size_t group = 0; group < placement.size(); ++group)
        for (std::size_t i = 0; i < placement[group].size(); ++i) {
            const TaskId task = plan_.taskOf(group, i);
            if (!isWaiting_[task.index()]) runtime_.ready(task);
            isWaiting_[task.index()] = false;
            runtime_.because(rule, task, placement[group][i], {static_cast<double>(placement[group].size())});
            attempts_.push_back(runtime_.begin(task, placement[group][i], {}));
        }
}

void StreamSubtasks::requestCores() {
    const StreamJob& job = *plan_.job;
    const std::vector<std::uint32_t> slots = job.slotsFor(wanted_), placeable = job.slotsFor(feasible());
    const std::vector<std::uint32_t> held = job.slotsFor(parallelism_), most = job.slotsFor(plan_.most);
    const double wanted = subtaskCount(slots), cores = subtaskCount(usableCores());
    for (std::size_t group = 0; group < slots.size(); ++group)
        for (std::size_t i = held[group]; i < most[group]; ++i) {
            const TaskId task = plan_.taskOf(group, i);
            if (isWaiting_[task.index()] && i >= slots[group]) {
                isWaiting_[task.index()] = false;
                runtime_.again(task, Reason::notNeeded, 0);
            } else if (!isWaiting_[task.index()] && i < slots[group] && (placeable.empty() || i >= placeable[group])) {
                isWaiting_[task.index()] = true;
                runtime_.ready(task);
                runtime_.because(StreamingRule::unplaced, task, {}, {wanted, cores});
            }
        }
}

void StreamSubtasks::enter(AttemptPhase phase) {
    for (const AttemptId attempt : attempts_) runtime_.enter(attempt, phase);
}

void StreamSubtasks::stop(Reason reason) {
    for (const AttemptId attempt : std::exchange(attempts_, {})) {
        runtime_.stop(attempt, reason);
        runtime_.again(runtime_.facts(attempt).task, reason, 0);
    }
    std::ranges::fill(parallelism_, 0U);
    heartbeatTimeout_.first = Time::never();
}

void StreamSubtasks::commit() {
    for (const AttemptId attempt : std::exchange(attempts_, {})) runtime_.commit(attempt);
    const std::vector<std::uint32_t> held = plan_.job->slotsFor(parallelism_), most = plan_.job->slotsFor(plan_.most);
    const StreamingRule rule = plan_.job->execution.sharesSlots ? StreamingRule::slotUnused : StreamingRule::unused;
    for (std::size_t group = 0; group < held.size(); ++group)
        for (std::size_t i = held[group]; i < most[group]; ++i) {
            runtime_.because(rule, plan_.taskOf(group, i), {}, {static_cast<double>(held[group])});
            runtime_.drop(plan_.taskOf(group, i), Reason::notNeeded);
        }
}

}  // namespace loom
