#include "core/results/trace/recovery_rules.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/model/record/recovery_records.h"
#include "core/scenario/task_workload.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

bool hasRecoveryRecords(const ScenarioFile& file) {
    bool any = file.detection.use.has_value() || file.savePoints.coordinated;
    forEachScheduler(file, [&](const Spec&, const SchedulerHost& host, const std::string&) {
        any = any || host.standby.kind != Standby::Kind::none;
    });
    return any;
}

RecoveryRules::RecoveryRules(const Run& run, bool detectsEarly)
    : run_(run),
      inUse_(hasRecoveryRecords(run.scenario->file)),
      detected_(run.scenario->file.detection.use.has_value()),
      detectsEarly_(detectsEarly),
      coordinated_(run.scenario->file.savePoints.coordinated),
      workloads_(std::max<std::size_t>(1, run.scenario->members.size())) {}

std::string RecoveryRules::name(NodeId node) const { return "node " + run_.scenario->platform->node(node).name; }
std::string RecoveryRules::name(TaskId task) const { return "task " + std::string(run_.scenario->graph->name(task)); }

void RecoveryRules::read(std::size_t index, const Record& record) {
    const bool own = record.kind == RecordKind::nodeSuspected || record.kind == RecordKind::nodeCleared ||
                     record.kind == RecordKind::attemptUnheard || record.kind == RecordKind::failoverStep ||
                     record.kind == RecordKind::groupSave;
    if (!inUse_ && !own) return;
    if (record.time > now_) endInstant();
    index_ = index;
    now_ = record.time;
    if (!inUse_) return blame("recovery", "a record speaks of a detector, standby or checkpoint that the scenario does not have");
    switch (record.kind) {
        case RecordKind::nodeDown:
            return nodeDown(record);
        case RecordKind::nodeUp:
            down_.erase(record.node());
            return;
        case RecordKind::nodeSuspected:
            return suspect(record);
        case RecordKind::nodeCleared:
            return clear(record);
        case RecordKind::schedulerDown:
        case RecordKind::schedulerUp:
        case RecordKind::failoverStep:
            return failOver(record);
        case RecordKind::groupSave:
            return groupSave(record);
        default:
            return readTask(record);
    }
}

void RecoveryRules::readTask(const Record& record) {
    const TaskId task = record.task();
    switch (record.kind) {
        case RecordKind::taskPlaced:
            return requireTrusted(record.node(), task);
        case RecordKind::partHeld:
            return parts_.push_back(record.node());
        case RecordKind::computeBegin:
            parts_.push_back(record.node());
            for (const NodeId node : parts_) requireTrusted(node, task);
            attempts_[{task, record.extra}] = {index_, std::exchange(parts_, {})};
            return;
        case RecordKind::computeEnd:
        case RecordKind::computeFailed:
        case RecordKind::computeStopped:
            attempts_.erase({task, record.extra});
            if (record.kind == RecordKind::computeFailed && detected_) failedNow_.emplace_back(task, record.node());
            if (record.kind == RecordKind::computeEnd && coordinated_)
                workloads_[workloadOf(*run_.scenario, task)].committed.insert(task);
            return;
        case RecordKind::taskRetry:
            if (const auto lost = cutOff_.extract(task); lost && lost.mapped().second == record.a)
                blame("detection",
                      name(task) + " runs again before anybody knows that " + name(lost.mapped().first) + " is down");
            for (Stop& stop : stops_) stop.committed.erase(task);
            if (coordinated_) workloads_[workloadOf(*run_.scenario, task)].committed.erase(task);
            return;
        case RecordKind::attemptUnheard:
            if (!isUnnoticed(NodeId(record.b)))
                blame("detection", name(task) + " does not begin, though no node of it is down unnoticed");
            return;
        case RecordKind::stateSaved:
        case RecordKind::stateRestored:
            return state(record);
        default:
            return;
    }
}

// --- detection ---

void RecoveryRules::nodeDown(const Record& record) {
    const NodeId node = record.node();
    if (!down_.insert(node).second || !detected_ || suspected_.contains(node)) return;
    if (isAnnounced(static_cast<Reason>(record.a))) return cutOff_.clear();
    unnoticed_.insert(node);
    for (const auto& [task, where] : failedNow_)
        if (where == node) cutOff_[task] = {node, record.a};
}

void RecoveryRules::suspect(const Record& record) {
    const NodeId node = record.node();
    const auto cause = static_cast<SuspicionCause>(record.extra);
    const bool crashed = unnoticed_.erase(node) > 0, down = down_.contains(node);
    if (!suspected_.insert(node).second) blame("detection", name(node) + " is suspected although it is already");
    if (crashed != (cause != SuspicionCause::falseAlarm) ||
        down != (cause == SuspicionCause::silence || cause == SuspicionCause::declared))
        blame("detection", name(node) + " is suspected for a cause that is not the truth");
    cutOff_.clear();  // a task may have waited for this node, too
    stops_.push_back({index_, node});
}

void RecoveryRules::clear(const Record& record) {
    if (suspected_.erase(record.node()) == 0)
        blame("detection", name(record.node()) + " is cleared without having been suspected");
    if (down_.contains(record.node())) blame("detection", name(record.node()) + " is cleared although it is down");
}

void RecoveryRules::requireTrusted(NodeId node, TaskId task) {
    if (suspected_.contains(node)) blame("detection", name(task) + " is given to " + name(node) + ", which is suspected");
}

// --- standbys ---

void RecoveryRules::failOver(const Record& record) {
    if (record.subject >= workloads_.size()) return blame("record", "a record names a workload that does not exist");
    const Standby& standby = hostOf(run_.scenario->file, record.subject).standby;
    Workload& workload = workloads_[record.subject];
    const bool isStep = record.kind == RecordKind::failoverStep;
    if (standby.kind == Standby::Kind::none || (record.kind != RecordKind::schedulerDown && !workload.stepOver)) {
        if (isStep) blame("failover", "a standby takes a step although no scheduler with one is down");
        return;
    }
    if (record.kind == RecordKind::schedulerDown) {
        workload.stepOver = now_;
        workload.steps = 0;
        workload.died = record.node();
        return;
    }
    // A successor that dies sends the next one back to the election. An alert may cut the detection short.
    const std::uint16_t step = isStep ? record.extra : 3;
    const bool mirrored = standby.kind == Standby::Kind::hot && record.node() != workload.died;
    const double least[] = {detected_ || detectsEarly_ ? 0 : standby.detect, standby.elect,
                            mirrored ? 0 : standby.load + (standby.kind == Standby::Kind::cold ? standby.boot : 0),
                            standby.redirect};
    if (step > 3 || (step != workload.steps && (step != 1 || workload.steps == 0)))
        blame("failover", "a standby leaves out a step, or takes one twice");
    else if (now_ - *workload.stepOver + Time::fromNanoseconds(1) < Time::fromSeconds(least[step]))
        blame("failover", "a step of a standby takes less than its time");
    if (step == 0 && isUnnoticed(workload.died))
        blame("failover", "a standby acts before " + name(workload.died) + " is suspected");
    workload.steps = step + 1;
    workload.stepOver = isStep ? std::optional(now_) : std::nullopt;
}

// --- coordinated save points ---

void RecoveryRules::groupSave(const Record& record) {
    if (record.subject >= workloads_.size()) return blame("record", "a record names a workload that does not exist");
    Workload& workload = workloads_[record.subject];
    const auto step = static_cast<GroupSaveStep>(record.extra);
    if (step != GroupSaveStep::rolledBack && workload.saving == (step == GroupSaveStep::begun))
        blame("save point", "a coordinated checkpoint begins during another, or ends without having begun");
    workload.saving = step == GroupSaveStep::begun;
    auto written = std::exchange(workload.writing, {});
    if (step == GroupSaveStep::rolledBack)
        stops_.push_back({index_, NodeId::none(), record.subject, std::exchange(workload.committed, {})});
    if (step != GroupSaveStep::complete) return;
    for (const TaskId task : std::exchange(workload.committed, {})) workload.kept.erase(task);
    for (auto& [task, progress] : written) workload.kept[task].merge(progress);
}

void RecoveryRules::state(const Record& record) {
    if (!coordinated_) return;
    Workload& workload = workloads_[workloadOf(*run_.scenario, record.task())];
    if (record.kind == RecordKind::stateRestored) {
        if (!workload.kept[record.task()].contains(record.b))
            blame("save point", name(record.task()) + " goes on from a state of no complete checkpoint");
    } else if (workload.saving) {
        workload.writing[record.task()].insert(record.b);
    } else if (record.b < 1'000'000) {
        blame("save point", name(record.task()) + " saves its state without the others");
    }
}

void RecoveryRules::endInstant() {
    failedNow_.clear();
    for (const Stop& stop : std::exchange(stops_, {})) {
        index_ = stop.record;
        if (!stop.committed.empty())
            blame("save point", name(*stop.committed.begin()) + " stays committed although its workload rolls back behind it");
        for (const auto& [key, attempt] : attempts_) {
            if (attempt.begun > stop.record) continue;
            if (stop.node.valid() && ranges::find(attempt.nodes, stop.node) != attempt.nodes.end())
                blame("detection", name(key.first) + " runs on although " + name(stop.node) + " is suspected");
            if (!stop.node.valid() && workloadOf(*run_.scenario, key.first) == stop.workload)
                blame("save point", name(key.first) + " runs on although its workload rolls back");
        }
    }
}

}  // namespace loom
