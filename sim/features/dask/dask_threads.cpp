#include "sim/features/dask/dask_threads.h"

namespace loom {

DaskThreads::DaskThreads(DaskCluster& cluster, DaskMemory& memory, DaskFetcher& fetcher, DaskHeartbeats& heartbeats,
                         Listener listener)
    : cluster_(cluster),
      runtime_(cluster.runtime),
      memory_(memory),
      fetcher_(fetcher),
      heartbeats_(heartbeats),
      files_(cluster.runtime, cluster.plan.files),
      listener_(std::move(listener)),
      tasks_(cluster.graph.taskCount()),
      rows_(runtime_.platform().nodeCount()) {}

void DaskThreads::deliver(TaskId task, NodeId node) {
    const TaskGraph& graph = cluster_.graph;
    Task& row = tasks_[task.index()] = {State::fetching, 0, node};
    const bool arrives = cluster_.lives(node) && !runtime_.nodes().isCordoned(node);
    if (arrives) runtime_.note({Time::zero(), RecordKind::taskPlaced, 0, 0, task.value, node.value});
    double bytes = 0;
    for (const DataId data : graph.inputs(task)) {
        if (!graph.producer(data).valid() || cluster_.has(data, node)) continue;
        ++row.lacking;
        bytes += graph.dataBytes(data);
        fetcher_.want(data, node, task);
    }
    if (row.lacking == 0) return makeReady(task);
    if (arrives) runtime_.because(DaskRule::waitsForInputs, task, node, {static_cast<double>(row.lacking), bytes});
}

void DaskThreads::supplied(TaskId task) {
    if (--tasks_[task.index()].lacking == 0) makeReady(task);
}

DaskThreads::Heap& DaskThreads::heapOf(TaskId task) {
    const TaskGraph& graph = cluster_.graph;
    const bool constrained = graph.cores(task) > 1 || graph.memory(task) > 0 || !graph.accelerator(task).empty();
    return rows_[tasks_[task.index()].node.index()].ready[constrained ? 1 : 0];
}

void DaskThreads::makeReady(TaskId task) {
    Task& row = tasks_[task.index()];
    row.state = State::ready;
    heapOf(task).insert({cluster_.plan.order[task.index()], task});
    rows_[row.node.index()].fresh.push_back(task);
    cluster_.stir(row.node);
}

void DaskThreads::withdraw(TaskId task) {
    Task& row = tasks_[task.index()];
    if (row.state == State::fetching)
        for (const DataId data : cluster_.graph.inputs(task)) fetcher_.unwant(data, row.node, task);
    if (row.state == State::ready) {
        heapOf(task).erase({cluster_.plan.order[task.index()], task});
        cluster_.stir(row.node);
    }
    heartbeats_.ended(task);
    row = {};
}

// The first of the constrained tasks holds up the others until it fits.
TaskId DaskThreads::next(NodeId node) const {
    TaskId best;
    for (const Heap& heap : rows_[node.index()].ready) {
        if (heap.empty() || !runtime_.fits(heap.begin()->second, node)) continue;
        if (!best.valid() || heap.begin()->first < cluster_.plan.order[best.index()]) best = heap.begin()->second;
    }
    return best;
}

void DaskThreads::fill(NodeId node) {
    while (!memory_.isPaused(node) && !memory_.isSpilling(node)) {
        const TaskId task = next(node);
        if (!task.valid()) break;
        begin(task, node);
        memory_.keepTarget(node);
    }
    explainWaits(node);
}

void DaskThreads::explainWaits(NodeId node) {
    Row& row = rows_[node.index()];
    for (const TaskId task : std::exchange(row.fresh, {})) {
        if (tasks_[task.index()].state != State::ready || tasks_[task.index()].node != node) continue;
        if (memory_.isPaused(node) || !runtime_.nodes().isOpen(node))
            runtime_.because(DaskRule::waitsForResume, task, node);
        else if (memory_.isSpilling(node))
            runtime_.because(DaskRule::waitsForSpill, task, node);
        else
            runtime_.because(DaskRule::waitsForThread, task, node,
                             {static_cast<double>(runtime_.runningOn(node).size()),
                              static_cast<double>(row.ready[0].size() + row.ready[1].size())});
    }
}

void DaskThreads::begin(TaskId task, NodeId node) {
    heapOf(task).erase({cluster_.plan.order[task.index()], task});
    tasks_[task.index()].state = State::begun;
    const double spilled = memory_.seize(task, node);
    runtime_.begin(task, node, [this, task, spilled] {
        const AttemptId attempt = runtime_.runningOf(task).front();
        // As with a scheduler on a node: a task that returns at once does not wait for a thread to be woken.
        const Time nominal = trueComputeTime(cluster_.graph, runtime_.platform(), task, runtime_.facts(attempt).node);
        if (cluster_.settings.start == Time::zero() || nominal + nominal < cluster_.settings.start)
            return readBack(attempt, spilled);
        runtime_.enter(attempt, AttemptPhase::starting);
        runtime_.spend(attempt, cluster_.settings.start, [this, attempt, spilled] { readBack(attempt, spilled); });
    });
}

SystemRuntime::FlowThen DaskThreads::orFail(AttemptId attempt, SystemRuntime::Then then) {
    return [this, attempt, then = std::move(then)](Reason reason) {
        if (reason == Reason::none) return then();
        runtime_.stop(attempt, reason);
        failed(attempt, reason);
    };
}

// What a failing disk loses is the business of the driver's diskLost().
void DaskThreads::readBack(AttemptId attempt, double bytes) {
    if (bytes == 0) return execute(attempt);
    const AttemptFacts& facts = runtime_.facts(attempt);
    runtime_.because(DaskRule::readsBack, facts.task, facts.node, {bytes});
    runtime_.enter(attempt, AttemptPhase::reading);
    runtime_.move({FlowPurpose::unspill, facts.node, facts.node, bytes, FlowDisks::read, attempt},
                  [this, attempt](Reason) { execute(attempt); });
}

void DaskThreads::execute(AttemptId attempt) {
    const AttemptFacts& facts = runtime_.facts(attempt);
    const Time nominal = trueComputeTime(cluster_.graph, runtime_.platform(), facts.task, facts.node);
    heartbeats_.began(facts.task);
    const auto write = [this, attempt] { files_.write(attempt, orFail(attempt, [this, attempt] { commit(attempt); })); };
    files_.read(attempt, orFail(attempt, [this, attempt, nominal, write] {
                    runtime_.enter(attempt, AttemptPhase::computing);
                    runtime_.compute(attempt, nominal, write);
                }));
}

void DaskThreads::commit(AttemptId attempt) {
    const TaskId task = runtime_.facts(attempt).task;
    const NodeId node = runtime_.facts(attempt).node;
    runtime_.commit(attempt);
    memory_.giveBack(task, node);
    for (const DataId data : cluster_.graph.outputs(task)) {
        memory_.keep(data, node);
        if (cluster_.plan.files.contains(data) && cluster_.graph.consumers(data).empty()) memory_.release(data, node);
        fetcher_.landed(data, node);
    }
    const double seconds = heartbeats_.ended(task);
    cluster_.whileAlive(node, cluster_.settings.hear, [this, task, node, seconds] { listener_.finished(task, node, seconds); });
}

void DaskThreads::failed(AttemptId attempt, Reason reason) {
    const TaskId task = runtime_.facts(attempt).task;
    const NodeId node = runtime_.facts(attempt).node;
    memory_.giveBack(task, node);
    heartbeats_.ended(task);
    cluster_.whileAlive(node, cluster_.settings.hear, [this, task, node, reason] { listener_.erred(task, node, reason); });
}

void DaskThreads::wipe(NodeId node, Reason reason) {
    while (!runtime_.runningOn(node).empty()) runtime_.stop(runtime_.runningOn(node).front(), reason);
}

}  // namespace loom
