#include "core/results/trace/explain/task_surroundings.h"

#include <algorithm>
#include <span>

#include "core/base/ranges.h"
#include "core/scenario/task_workload.h"

namespace loom {

namespace {

std::uint64_t arrivalKey(DataId data, NodeId node) { return std::uint64_t{data.value} << 32 | node.value; }

// The latest of the records that `numbers` holds for `ids`; an empty record if it holds none.
Record latestRecord(const Trace& trace, const std::unordered_map<std::uint32_t, std::size_t>& numbers, const auto& ids) {
    std::size_t behind = 0;
    for (const auto id : ids)
        if (const auto found = numbers.find(id.value); found != numbers.end()) behind = std::max(behind, found->second + 1);
    return behind == 0 ? Record() : trace[behind - 1];
}

}  // namespace

TaskSurroundings::Load& TaskSurroundings::Load::advance(Time now) {
    if (at == now) return *this;
    coresBefore = cores;
    memoryBefore = memory;
    left = TaskId::none();
    at = now;
    return *this;
}

TaskSurroundings::TaskSurroundings(const Run& run)
    : scenario(*run.scenario),
      wrong(*scenario.graph),
      loads(scenario.platform->nodeCount()),
      workloads(std::max<std::size_t>(1, scenario.members.size())),
      graph_(*scenario.graph),
      trace_(*run.trace),
      settled_(graph_.taskCount()),
      dropped_(graph_.taskCount()),
      awaited_(graph_.dataCount()) {
    for (const Placement& each : run.plan) workloads[workloadOf(scenario, each.task)].planned = true;
}

void TaskSurroundings::follow(TaskId task) {
    for (const DataId data : graph_.inputs(task)) awaited_[data.index()] = true;
}

void TaskSurroundings::hear(std::size_t index) {
    const Record& record = trace_[index];
    wrong.read(record);
    switch (record.kind) {
        case RecordKind::computeBegin:
            return takeOrGive(record, true);
        case RecordKind::computeEnd:
        case RecordKind::computeStopped:
            return takeOrGive(record, false);
        case RecordKind::computeFailed:
            if (const std::string& group = graph_.terms(record.task()).together; !group.empty()) {
                std::vector<Record>& failed = failures_[group];
                if (!failed.empty() && failed.front().time != record.time) failed.clear();
                failed.push_back(record);
            }
            return takeOrGive(record, false);
        case RecordKind::partHeld:
            return held_.hold(record);
        case RecordKind::transferEnd:
            if (awaited_[record.subject]) arrivals_[arrivalKey(record.data(), record.to())] = record.time;
            return;
        case RecordKind::dataLost:
            lost_[record.subject] = index;
            return;
        case RecordKind::taskRetry:
            settled_[record.subject] = false;
            if (static_cast<Reason>(record.a) == Reason::outputLost) remade_[record.subject] = index;
            return;
        case RecordKind::taskDropped:
            settled_[record.subject] = dropped_[record.subject] = true;
            return;
        case RecordKind::nodeUp:
            loads[record.subject].up = record.time;
            return;
        case RecordKind::nodeDown:
            lastDown = record;
            return;
        case RecordKind::workEnd:
            loads[record.node().index()].rested = record.time;
            return;
        case RecordKind::schedulerUp:
            if (record.subject >= workloads.size()) return;
            if (workloads[record.subject].schedulerNode.valid()) workloads[record.subject].schedulerBack = record.time;
            workloads[record.subject].schedulerNode = record.node();
            return;
        default:
            return;
    }
}

void TaskSurroundings::takeOrGive(const Record& record, bool begins) {
    const TaskId task = record.task();
    settled_[task.index()] = record.kind != RecordKind::computeFailed;
    if (begins)
        begunOn.clear();
    else
        lastEnd = record.time;
    const HeldLanes alone{record.node(), record.b, lanesTogether(graph_, *scenario.platform, task, record.node())};
    const HeldAttempt* other = begins ? held_.begin(record, false, alone.lanes) : held_.find(record);
    for (const HeldLanes& held : other != nullptr ? std::span<const HeldLanes>(other->lanes) : std::span(&alone, 1)) {
        Load& load = loads[held.node.index()].advance(record.time);
        const double memory = graph_.memory(task) * std::max(1u, held.lanes / graph_.cores(task));
        load.cores = begins ? load.cores + held.lanes : load.cores - std::min(load.cores, held.lanes);
        load.memory += begins ? memory : -memory;
        if (!begins) load.left = task;
        workloads[workloadOf(scenario, task)].load.advance(record.time).cores += begins ? held.lanes : 0 - held.lanes;
        if (begins && (begunOn.empty() || begunOn.back() != held.node)) begunOn.push_back(held.node);
    }
    if (!begins && other != nullptr) held_.end(record);
}

Time TaskSurroundings::arrival(TaskId task, NodeId node) const {
    Time last = Time::zero();
    for (const DataId data : graph_.inputs(task))
        if (const auto found = arrivals_.find(arrivalKey(data, node)); found != arrivals_.end())
            last = std::max(last, found->second);
    return last;
}

Record TaskSurroundings::lastLoss(DataSpan data) const { return latestRecord(trace_, lost_, data); }

TaskId TaskSurroundings::waitingReader(DataId data) const {
    TaskId first;
    if (!data.valid()) return first;
    for (const TaskId reader : graph_.consumers(data))
        if (!settled_[reader.index()] && (!first.valid() || reader < first)) first = reader;
    return first;
}

TaskId TaskSurroundings::droppedParent(TaskId task) const {
    for (const TaskId parent : graph_.predecessors(task))
        if (dropped_[parent.index()]) return parent;
    return {};
}

TaskId TaskSurroundings::remadeFor(TaskId task, Time now) const {
    const Record retry = latestRecord(trace_, remade_, graph_.predecessors(task));
    return retry.time == now ? retry.task() : TaskId::none();
}

TaskId TaskSurroundings::failedBeside(TaskId task, Time now) const {
    const auto group = failures_.find(graph_.terms(task).together);
    if (group == failures_.end() || group->second.front().time != now) return {};
    const auto other = ranges::find_if(group->second, [task](const Record& each) { return each.task() != task; });
    return other == group->second.end() ? TaskId::none() : other->task();
}

}  // namespace loom
