#include "core/features/checker/workload_rules.h"

#include <algorithm>
#include <cassert>
#include <string>

#include "core/model/cost/estimator.h"
#include "core/model/cost/places.h"
#include "core/model/platform/location.h"
#include "core/scenario/task_workload.h"

namespace loom {

WorkloadRules::WorkloadRules(CheckerState& state, const TaskLedger& ledger)
    : CheckerPart(state),
      ledger_(ledger),
      near_(nearData(graph_)),
      workloads_(std::max<std::size_t>(1, run_.scenario->members.size())) {}

void WorkloadRules::checkPlaces(TaskId task, std::span<const HeldLanes> lanes) {
    const std::vector<std::string>& on = graph_.terms(task).on;
    if (on.empty()) return;
    for (const HeldLanes& held : lanes) {
        const NodeInfo& node = platform_.node(held.node);
        std::vector<std::string> names = node.labels;
        for (const std::string& label : node.labels) names.emplace_back(placeOfLabel(label));
        names.insert(names.end(), {node.name, node.group});
        if (std::find_first_of(on.begin(), on.end(), names.begin(), names.end()) == on.end())
            return blame("on", name(task) + " begins on " + name(held.node) + ", which is none of those it asks for");
    }
}

// The wish holds while the data lies where it was first made, and some node near it can run the task. A plan cannot heed it once
// failures move tasks.
void WorkloadRules::checkNear(const Record& record, const std::set<NodeId>& wiped, bool anyMoved) {
    if (near_.empty()) return;
    const TaskId task = record.task();
    const DataId data = near_[graph_.termsNumber(task)];
    if (!data.valid() || !graph_.producer(data).valid()) return;
    const CheckedTask& producer = ledger_.tasks[graph_.producer(data).index()];
    if (producer.begun != 1 || !producer.committedOn.valid() || nodes_[producer.committedOn.index()].life > 0 ||
        wiped.contains(producer.committedOn) || ((anyMoved || !wiped.empty()) && !run_.plan.empty()))
        return;
    const std::string& group = platform_.node(producer.committedOn).group;
    const auto isClose = [&](NodeId node) {
        return node == producer.committedOn || (!group.empty() && platform_.node(node).group == group);
    };
    if (isClose(record.node())) return;
    // After a false alarm the outputs of a node are written off.
    for (std::size_t i = 0; run_.scenario->file.detection.use && (*run_.trace)[i].time <= now_ && i + 1 < run_.trace->size(); ++i)
        if (const Record& earlier = (*run_.trace)[i];
            earlier.kind == RecordKind::nodeSuspected && earlier.node() == producer.committedOn)
            return;
    for (std::size_t n = 0; n < nodes_.size(); ++n)
        if (isClose(NodeId(n)) && !trueComputeTime(graph_, platform_, task, NodeId(n)).isNever())
            return blame("near", name(task) + " begins on " + name(record.node()) + ", far from " + name(data) + " on " +
                                     name(producer.committedOn));
}

// Takes the records that begin and end attempts; `lanes` is empty at an end.
void WorkloadRules::countCores(const Record& record, std::span<const HeldLanes> lanes) {
    const std::vector<WorkloadSpec>& specs = run_.scenario->file.workloads;
    const std::size_t index = workloadOf(*run_.scenario, record.task());
    if (index >= specs.size() || specs[index].most == 0) return;
    WorkloadFacts& workload = workloads_[index];
    if (const auto ended = workload.attempts.extract({record.task(), record.extra})) {
        assert(workload.cores >= ended.mapped());
        workload.cores -= ended.mapped();
    }
    for (const HeldLanes& held : lanes) {
        workload.attempts[{record.task(), record.extra}] += held.lanes;
        workload.cores += held.lanes;
    }
    if (!lanes.empty() && workload.cores > specs[index].most)
        blame("limit", "workload " + specs[index].name + " computes on " + std::to_string(workload.cores) +
                           " cores, more than its " + std::to_string(specs[index].most));
}

void WorkloadRules::requireAdded(TaskId task, const char* what) {
    const Addition* piece = graph_.additionOf(task);
    if (piece != nullptr && !added_.contains(piece->firstTask)) blame("added", name(task) + what + " before it is added");
}

void WorkloadRules::added(const Record& record) {
    const Addition* piece = graph_.additionOf(record.task());
    const std::string what = "the piece that begins with " + name(record.task());
    if (piece == nullptr || piece->firstTask != record.task() || piece->tasks != record.a)
        return blame("added", what + " is none of the scenario's");
    if (!added_.insert(record.task()).second) return blame("added", what + " is added twice");
    if (now_ < Time::fromSeconds(piece->at)) return blame("added", what + " is added before its time");
    if (piece->after.valid() && !ledger_.tasks[piece->after.index()].everCommitted)
        blame("added", what + " is added before " + name(piece->after) + " has committed");
}

void WorkloadRules::schedulerChanged(const Record& record) {
    if (record.subject >= workloads_.size()) return blame("record", "a record names a workload that does not exist");
    WorkloadFacts& workload = workloads_[record.subject];
    const bool up = record.kind == RecordKind::schedulerUp;
    if (up && workload.schedulerUp) blame("scheduler", "a second scheduler of one workload comes up on " + name(record.node()));
    if (up) requireUp(record.node(), "a scheduler comes up");
    workload.schedulerUp = up;
    workload.host = {record.node(), Record::kNone, nodes_[record.a].life};
}

void WorkloadRules::requireScheduler(TaskId task) {
    const WorkloadFacts& workload = workloads_[workloadOf(*run_.scenario, task)];
    if (!workload.host.node.valid() || (workload.schedulerUp && workload.host.life == nodes_[workload.host.node.index()].life))
        return;
    blame("scheduler", name(task) + " is placed although its scheduler went down with " + name(workload.host.node));
}

}  // namespace loom
