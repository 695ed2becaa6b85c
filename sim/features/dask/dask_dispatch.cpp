#include "sim/features/dask/dask_dispatch.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/model/cost/places.h"

namespace loom {

DaskDispatch::DaskDispatch(DaskCluster& cluster, DaskThreads& threads)
    : cluster_(cluster),
      threads_(threads),
      groups_(cluster.graph),
      placement_(cluster.workers(), groups_),
      tasks_(cluster.graph.taskCount()) {}

void DaskDispatch::offer(TaskId task) {
    Task& row = tasks_[task.index()];
    if (row.worker.valid() || std::exchange(row.ready, true)) return;
    row.toldHomeless = false;
    cluster_.runtime.ready(task);
    fresh_.insert(entry(task));
}

void DaskDispatch::withdraw(TaskId task) {
    Task& row = tasks_[task.index()];
    if (std::exchange(row.ready, false))
        for (Queue* queue : {&fresh_, &queued_, &homeless_}) queue->erase(entry(task));
    book(task, {});
    row.worker = {};
    ++row.epoch;
    threads_.withdraw(task);
}

void DaskDispatch::book(TaskId task, NodeId node) {
    const NodeId before = std::exchange(tasks_[task.index()].booked, node);
    if (before == node) return;
    ++changes_;
    if (before.valid()) cluster_.workers().remove(task, before);
    if (node.valid()) cluster_.workers().add(task, node);
    for (const NodeId each : {before, node})
        if (each.valid()) touched_.insert(each);
}

void DaskDispatch::send(TaskId task, NodeId node, Time own) {
    book(task, node);
    Task& row = tasks_[task.index()];
    row.ready = false;
    row.worker = node;
    ++turn_;
    cluster_.runtime.after(cluster_.orderDelay(own), [this, task, sent = ++row.epoch] {
        if (epoch(task) == sent) threads_.deliver(task, workerOf(task));
    });
}

void DaskDispatch::place() {
    DaskWorkers& workers = cluster_.workers();
    if (std::exchange(workersSeen_, cluster_.changes()) != cluster_.changes()) fresh_.merge(homeless_);
    const auto threads = static_cast<double>(workers.totalThreads());
    std::vector<TaskId> roots;
    for (const auto& [rank, task] : std::exchange(fresh_, {})) {
        const bool isRoot = !cluster_.plan.restricted[task.index()] && groups_.isRootish(task, workers.totalThreads());
        if (isRoot && cluster_.plan.queues()) {
            queued_.insert({rank, task});
            roots.push_back(task);
        } else if (const NodeId node = choose(task, isRoot); node.valid()) {
            send(task, node, cluster_.settings.perTask);
        } else {
            homeless_.insert({rank, task});
            if (!std::exchange(tasks_[task.index()].toldHomeless, true))
                cluster_.runtime.because(DaskRule::noWorker, task, {}, {static_cast<double>(workers.live().size())});
        }
    }
    if (!roots.empty() || drainedAt_ != changes()) drainQueue();
    for (const TaskId task : roots)
        if (!workerOf(task).valid())
            cluster_.runtime.because(DaskRule::queued, task, {}, {static_cast<double>(groups_.size(task)), threads});
}

void DaskDispatch::drainQueue() {
    const double saturation = cluster_.settings.saturation;
    while (!queued_.empty()) {
        const NodeId node = placement_.withSlot(saturation);
        if (!node.valid()) break;
        const TaskId task = queued_.extract(queued_.begin()).value().second;
        const auto processing = static_cast<double>(cluster_.workers().processing(node));
        cluster_.runtime.because(DaskRule::slot, task, node, {processing, processing + placement_.freeSlots(node, saturation)});
        send(task, node, cluster_.settings.perTask);
    }
    drainedAt_ = changes();
}

NodeId DaskDispatch::choose(TaskId task, bool isRoot) {
    const DaskWorkers& workers = cluster_.workers();
    if (workers.live().empty()) return {};
    if (isRoot) return chooseTogether(task);
    // While a worker is paused, Dask treats every task as restricted to the others.
    if (!cluster_.graph.predecessors(task).empty() || cluster_.plan.restricted[task.index()] ||
        workers.live().size() < workers.members().size())
        return chooseNearInputs(task);
    const DaskChoice choice = placement_.anywhere(turn_);
    cluster_.runtime.because(DaskRule::noInputs, task, choice.worker,
                             {static_cast<double>(choice.pool.size()), cluster_.ledger().occupancy(choice.worker)});
    return choice.worker;
}

NodeId DaskDispatch::chooseTogether(TaskId task) {
    const DaskChoice choice = placement_.together(task);
    const NodeId node = choice.worker;
    if (choice.preferred)
        cluster_.runtime.because(DaskRule::sameRun, task, node, {static_cast<double>(cluster_.workers().processing(node))});
    else
        cluster_.runtime.because(
            DaskRule::newRun, task, node,
            {cluster_.ledger().objective(task, node).first, static_cast<double>(placement_.share(task, node))});
    return node;
}

NodeId DaskDispatch::chooseNearInputs(TaskId task) {
    DaskWorkers& workers = cluster_.workers();
    std::vector<NodeId> named, holders;
    if (const TaskTerms& terms = cluster_.plan.asked->terms(task); !terms.on.empty())
        for (const NodeId node : workers.live())
            if (isNamed(terms, cluster_.runtime.platform().node(node)) && cluster_.canRun(task, node)) named.push_back(node);
    for (const DataId data : cluster_.graph.inputs(task))
        for (const ObjectTable::Copy& copy : cluster_.objects.copies(data)) holders.push_back(copy.node);
    std::sort(holders.begin(), holders.end());
    holders.erase(std::unique(holders.begin(), holders.end()), holders.end());
    ranges::erase_if(holders, [&](NodeId node) {
        return !workers.isLive(node) || !cluster_.canRun(task, node) ||
               !(named.empty() || std::ranges::binary_search(named, node));
    });
    DaskChoice choice = placement_.nearInputs(task, std::move(holders), named.empty() ? workers.live() : named);
    const NodeId node = choice.worker;
    if (named.size() == 1)
        cluster_.runtime.because(DaskRule::askedFor, task, node, {cluster_.ledger().objective(task, node).first});
    else if (node.valid())
        explain(task, std::move(choice));
    return node;
}

void DaskDispatch::explain(TaskId task, DaskChoice choice) {
    DaskLedger& ledger = cluster_.ledger();
    const NodeId node = choice.worker;
    const double start = ledger.objective(task, node).first;
    const auto count = static_cast<double>(choice.pool.size());
    if (!choice.preferred) return cluster_.runtime.because(DaskRule::noHolder, task, node, {count, start});
    if (choice.pool.size() == 1) return cluster_.runtime.because(DaskRule::onlyHolder, task, node, {start});
    std::erase(choice.pool, node);
    const NodeId second = cluster_.workers().best(task, choice.pool);
    const double perThread = ledger.occupancy(node) / static_cast<double>(cluster_.workers().threads(node));
    cluster_.runtime.because(DaskRule::bestHolder, task, node,
                             {count, start, perThread, ledger.missingBytes(task, node), ledger.objective(task, second).first},
                             second.value);
}

void DaskDispatch::show() {
    cluster_.show(DaskGauge::queued, static_cast<double>(queued_.size()));
    for (const NodeId node : std::exchange(touched_, {})) {
        cluster_.show(DaskGauge::processing, static_cast<double>(cluster_.workers().processing(node)), node);
        cluster_.show(DaskGauge::occupancy, cluster_.ledger().occupancy(node), node);
    }
}

}  // namespace loom
