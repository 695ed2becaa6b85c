#include "sim/features/dask/dask_lineage.h"

#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

// Dask would go on for ever where a result kills every worker that has made it.
constexpr std::uint16_t kMaxDaskFinishes = 200;

}  // namespace

DaskLineage::DaskLineage(DaskCluster& cluster, DaskMemory& memory, Listener listener)
    : cluster_(cluster),
      graph_(cluster.graph),
      memory_(memory),
      listener_(std::move(listener)),
      tasks_(graph_.taskCount()),
      objects_(graph_.dataCount()),
      groups_(graph_.kindCount()),
      open_(graph_.taskCount()) {
    for (std::size_t t = 0; t < tasks_.size(); ++t) {
        const TaskId task(t);
        ++groups_[graph_.kind(task).index()].open;
        tasks_[t].missing += static_cast<std::uint32_t>(graph_.predecessors(task).size());
        if (graph_.release(task) > 0) ++tasks_[t].missing;
        for (const DataId data : graph_.outputs(task)) {
            objects_[data.index()] = {static_cast<std::uint32_t>(graph_.consumers(data).size()), cluster.plan.isWanted(data)};
            for (const TaskId reader : graph_.consumers(data)) ++tasks_[reader.index()].missing;
        }
    }
}

void DaskLineage::start() {
    for (std::size_t t = 0; t < tasks_.size(); ++t) {
        const TaskId task(t);
        if (graph_.release(task) > 0)
            cluster_.runtime.after(Time::fromSeconds(graph_.release(task)), [this, task] { supply(task); });
        if (isFed(task)) announce(task);
    }
}

void DaskLineage::supply(TaskId task) {
    if (!isDone(task) && --tasks_[task.index()].missing == 0) announce(task);
}

void DaskLineage::announce(TaskId task) {
    Group& group = groups_[graph_.kind(task).index()];
    if (!std::exchange(group.submitted, true))
        cluster_.runtime.stage(graph_.kind(task), StageChange::submitted, group.submissions++, group.open);
    listener_.fed(task);
}

void DaskLineage::finished(TaskId task, NodeId node) {
    Task& row = tasks_[task.index()];
    row.done = true;
    --open_;
    if (Group& group = groups_[graph_.kind(task).index()]; --group.open == 0 && std::exchange(group.submitted, false))
        cluster_.runtime.stage(graph_.kind(task), StageChange::completed, group.submissions - 1, 0);
    releaseSpent(task, node);
    for (const DataId data : graph_.outputs(task)) {
        if (!cluster_.objects.exists(data) || std::exchange(objects_[data.index()].inMemory, true)) continue;
        for (const TaskId reader : graph_.consumers(data)) supply(reader);
    }
    if (++row.finishes == 1)
        for (const TaskId child : graph_.successors(task)) supply(child);
    // A disk may have failed under a result while the report was on its way.
    for (const DataId data : graph_.outputs(task)) remake(data);
}

void DaskLineage::releaseSpent(TaskId task, NodeId node) {
    std::vector<DataId> spent;
    for (const DataId data : graph_.inputs(task))
        if (graph_.producer(data).valid() && --objects_[data.index()].waiters == 0) spent.push_back(data);
    for (const DataId data : graph_.outputs(task)) spent.push_back(data);
    ranges::erase_if(spent, [&](DataId data) { return isNeeded(data) || !cluster_.objects.exists(data); });
    if (spent.empty()) return;
    double bytes = 0;
    for (const DataId data : spent) bytes += graph_.dataBytes(data);
    cluster_.runtime.because(DaskRule::released, task, node, {static_cast<double>(spent.size()), bytes});
    for (const DataId data : spent) {
        objects_[data.index()].inMemory = false;
        memory_.release(data);
    }
}

void DaskLineage::lost(const std::vector<DataId>& objects) {
    for (const DataId data : objects) {
        if (cluster_.objects.exists(data) || !std::exchange(objects_[data.index()].inMemory, false)) continue;
        for (const TaskId reader : graph_.consumers(data))
            if (!isDone(reader) && tasks_[reader.index()].missing++ == 0) listener_.starved(reader, data);
    }
    for (const DataId data : objects) remake(data);
}

void DaskLineage::remake(DataId data) {
    if (isNeeded(data) && !cluster_.objects.exists(data))
        cluster_.objects.walkLineage(data, [this](TaskId task, DataId needed) { return reopen(task, needed); });
}

bool DaskLineage::reopen(TaskId task, DataId data) {
    Task& row = tasks_[task.index()];
    if (!std::exchange(row.done, false)) return false;
    ++open_;
    ++groups_[graph_.kind(task).index()].open;
    cluster_.runtime.because(DaskRule::recomputed, task, {}, {}, data.value);
    cluster_.runtime.again(task, Reason::outputLost, 0);
    if (row.finishes >= kMaxDaskFinishes)
        cluster_.runtime.fail(Message("the result of task %1 was made and lost %2 times", {graph_.name(task), row.finishes}));
    row.missing = 0;
    for (const DataId input : graph_.inputs(task)) {
        if (!graph_.producer(input).valid()) continue;
        ++objects_[input.index()].waiters;
        if (!isInMemory(input)) ++row.missing;
    }
    if (row.missing == 0) announce(task);
    return true;
}

}  // namespace loom
