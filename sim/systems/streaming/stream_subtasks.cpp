#include "sim/systems/streaming/stream_subtasks.h"

#include <cassert>
#include <utility>

#include "core/base/ranges.h"
#include "core/scenario/cluster/network_factors.h"
#include "core/systems/streaming/streaming_messages.h"

namespace loom {

StreamSubtasks::StreamSubtasks(SystemRuntime& runtime, const StreamingPlan& plan)
    : runtime_(runtime),
      plan_(plan),
      parallelism_(plan.initial.size()),
      wanted_(plan.initial),
      isWaiting_(plan.graph->taskCount()) {}

std::vector<std::uint32_t> StreamSubtasks::usableCores() const {
    std::vector<std::uint32_t> cores(runtime_.platform().nodeCount());
    for (std::size_t n = 0; n < cores.size(); ++n)
        if (runtime_.nodes().isOpen(NodeId(n))) cores[n] = runtime_.platform().node(NodeId(n)).cores;
    return cores;
}

StreamParallelism StreamSubtasks::feasible() const {
    const std::uint32_t cores = subtaskCount(usableCores());
    if (cores >= subtaskCount(wanted_)) return wanted_;
    if (cores < wanted_.size() || (!plan_.settings.isAdaptive && cores < runtime_.platform().totalCores())) return {};
    return balanceParallelism(*plan_.job, runtime_.platform(), StreamParallelism(wanted_.size(), 1), wanted_, cores);
}

bool StreamSubtasks::needsRescaling() const {
    const StreamParallelism next = feasible();
    const auto isDrained = [this](AttemptId each) { return runtime_.nodes().isCordoned(runtime_.facts(each).node); };
    return ranges::any_of(attempts_, isDrained) || (!next.empty() && next != parallelism_);
}

bool StreamSubtasks::areResponsive() const {
    return ranges::all_of(attempts_, [this](AttemptId each) {
        return runtime_.isAlive(each) && !runtime_.nodes().isSilent(runtime_.facts(each).node);
    });
}

std::vector<OperatorCapacity> StreamSubtasks::capacities() const {
    std::vector<OperatorCapacity> all = deployment_.capacities([this](LinkId link) { return runtime_.links().rate(link); });
    auto attempt = attempts_.begin();
    for (OperatorCapacity& op : all)
        for (double& rate : op.rates) {
            const NodeId node = runtime_.facts(*attempt).node;
            rate *= runtime_.isAlive(*attempt) && !runtime_.nodes().isSilent(node) ? runtime_.pace(*attempt) : 0;
            // A driver does not learn the sides of a partition, so any partition stops a job that spans nodes.
            if (runtime_.links().isPartitioned() && node != runtime_.facts(attempts_.front()).node) op.networkLimit = 0;
            ++attempt;
        }
    return all;
}

void StreamSubtasks::deploy(const StreamParallelism& parallelism) {
    assert(attempts_.empty());
    const ScenarioFile& file = runtime_.scenario().file;
    // An autoscaler of the cluster can only release nodes that the job leaves empty.
    const StreamPlacement placement = placeSubtasks(parallelism, usableCores(), file.autoscaling.rule.has_value());
    parallelism_ = parallelism;
    deployment_ = StreamDeployment(*plan_.job, runtime_.platform(), networkFactors(file.network), placement);
    for (std::size_t o = 0; o < placement.size(); ++o)
        for (std::size_t i = 0; i < placement[o].size(); ++i) {
            const TaskId task = plan_.taskOf(o, i);
            if (!isWaiting_[task.index()]) runtime_.ready(task);
            isWaiting_[task.index()] = false;
            runtime_.because(StreamingRule::placed, task, placement[o][i], {static_cast<double>(parallelism[o])});
            attempts_.push_back(runtime_.begin(task, placement[o][i], {}));
        }
}

void StreamSubtasks::requestCores() {
    const double wanted = subtaskCount(wanted_), cores = subtaskCount(usableCores());
    const StreamParallelism placeable = feasible();
    for (std::size_t o = 0; o < wanted_.size(); ++o)
        for (std::size_t i = parallelism_[o]; i < plan_.most[o]; ++i) {
            const TaskId task = plan_.taskOf(o, i);
            if (isWaiting_[task.index()] && i >= wanted_[o]) {
                isWaiting_[task.index()] = false;
                runtime_.again(task, Reason::notNeeded, 0);
            } else if (!isWaiting_[task.index()] && i < wanted_[o] && (placeable.empty() || i >= placeable[o])) {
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
}

void StreamSubtasks::commit() {
    for (const AttemptId attempt : std::exchange(attempts_, {})) runtime_.commit(attempt);
    for (std::size_t o = 0; o < parallelism_.size(); ++o)
        for (std::size_t i = parallelism_[o]; i < plan_.most[o]; ++i) {
            runtime_.because(StreamingRule::unused, plan_.taskOf(o, i), {}, {static_cast<double>(parallelism_[o])});
            runtime_.drop(plan_.taskOf(o, i), Reason::notNeeded);
        }
}

}  // namespace loom
