#include "core/features/checker/attempt_rules.h"

#include <algorithm>
#include <utility>

#include "core/base/units.h"
#include "core/results/trace/metrics/bounds.h"
#include "core/results/trace/record_fits.h"
#include "core/systems/system.h"

namespace loom {

// An attempt that computes after its timeout has its lanes like any other. Its node may be down without anybody knowing.
void AttemptRules::readRetries(const Record& record) {
    if (ledger_.held.collects().valid()) checkTurn(record);
    if (const RetryRules::Breach breach = tries_.read(record); breach.rule != nullptr) blame(breach.rule, breach.text);
    // A planned task that is tried again moves, as it does when its node goes down.
    anyMoved_ = anyMoved_ || record.kind == RecordKind::taskRetry;
    if (record.kind == RecordKind::taskDropped) {
        if (ledger_.runs(record.task()) || ledger_.tasks[record.subject].committed)
            blame("dropped", name(record.task()) + " is dropped although it runs or has committed");
        leavePlace(record.task());
    } else if (record.kind == RecordKind::abandonedBegin) {
        if (!run_.scenario->file.retry.abandonedRuns) blame("timeout", name(record.task()) + " computes on after its timeout");
        if (nodes_[record.a].up) lanes_.hold({record.task(), {}}, {record.node(), record.b, record.extra});
    } else if (record.kind == RecordKind::abandonedEnd) {
        lanes_.release(record.task(), NodeId(record.a), record.b);
    }
}

void AttemptRules::apply(const Record& record) {
    switch (record.kind) {
        case RecordKind::taskReady:
            return ready(record);
        case RecordKind::taskPlaced:
            return place(record);
        case RecordKind::computeBegin:
            return begin(record);
        case RecordKind::computeEnd:
        case RecordKind::computeFailed:
        case RecordKind::computeStopped:
            return end(record);
        case RecordKind::partHeld:
            return ledger_.held.hold(record);
        case RecordKind::schedulerUp:
        case RecordKind::schedulerDown:
            return workloads_.schedulerChanged(record);
        case RecordKind::stateSaved:
        case RecordKind::stateRestored:
            return saved(record);
        case RecordKind::workAdded:
            return workloads_.added(record);
        case RecordKind::taskRetry:
            return retry(record);
        case RecordKind::nodeSpeed:
            return shares_.changeSpeed(record);
        case RecordKind::attemptUnheard:
            ++ledger_.tasks[record.subject].begun;
            return leavePlace(record.task());
        case RecordKind::workBegin:
        case RecordKind::workEnd:
            return lanes_.work(record);
        default:
            return;
    }
}

// An attempt that had lanes on the node leaves its other nodes too.
void AttemptRules::nodeWentDown(const Record& record) {
    anyMoved_ = true;
    lanes_.clear(record.node());
    ledger_.held.nodeDown(record.node(), record.time,
                          [this](TaskId task, std::span<const HeldLanes> lanes) { lanes_.free(task, lanes); });
}

void AttemptRules::endInstant() {
    for (const TaskId task : decided_) {
        if (ledger_.tasks[task.index()].committedAt != now_)
            blame("attempt", name(task) + " is stopped although no other attempt of it commits then");
        else if (ledger_.runs(task) && ledger_.tasks[task.index()].committed)  // else its output was lost in that instant
            blame("attempt", name(task) + " has committed, and another attempt of it runs on");
    }
    decided_.clear();
    gangs_.checkTouched();
}

void AttemptRules::checkAllCommitted() {
    for (std::size_t i = 0; i < ledger_.tasks.size(); ++i) {
        if (ledger_.runs(TaskId(i)))
            blame("attempt", "the run ends but " + name(TaskId(i)) + " still runs");
        else if (!ledger_.tasks[i].committed && !tries_.isDropped(TaskId(i)))
            blame("finish", "the run ends as finished but " + name(TaskId(i)) + " has not committed");
    }
}

void AttemptRules::checkNoneOutlivesNode() {
    for (std::size_t i = 0; i < ledger_.tasks.size(); ++i) {
        const CheckedTask& facts = ledger_.tasks[i];
        if (!facts.run.node.valid() || facts.run.life == nodes_[facts.run.node.index()].life) continue;
        if (nodes_[facts.run.node.index()].downSince < now_)
            blame("dead node", name(TaskId(i)) + " runs on although " + name(facts.run.node) + " went down");
    }
    for (const auto& [key, attempt] : ledger_.held.attempts())
        if (attempt.cutOff < now_) blame("dead node", name(key.first) + " runs on although one of its nodes went down");
}

void AttemptRules::checkBounds() {
    if (shares_.spedUp() || tries_.anyDropped()) return;
    // Durations are whole nanoseconds; one that was cut in parts by changes of speed or share may be short by one.
    const Time allowed = lastCommit_ + Time::fromNanoseconds(static_cast<std::int64_t>(ledger_.tasks.size()));
    // Saved states are known to a millionth of their task.
    const double known = 1 - 1e-6 * static_cast<double>(std::min<std::size_t>(resumed_, 1'000'000));
    const auto compare = [&](Time bound, const char* which) {
        if (bound > allowed && (resumed_ == 0 || bound.seconds() * known > allowed.seconds()))
            blame("bound", "the run is over, sooner than " + std::string(which) + " of " + formatNumber(bound.seconds(), 12) +
                               " s allows");
    };
    compare(criticalPathTime(graph_, platform_), "the critical path");
    compare(areaTime(graph_, platform_), "the work over all cores");
}

void AttemptRules::requireReleased(TaskId task, const char* what) {
    workloads_.requireAdded(task, what);
    if (now_ < Time::fromSeconds(graph_.release(task)))
        blame("release", name(task) + what + " before its release at " + formatNumber(graph_.release(task), 12) + " s");
}

// In the instant of the cordon its scheduler has not heard of it yet.
void AttemptRules::requireOpen(NodeId node, TaskId task) {
    if (nodes_[node.index()].cordonedSince < now_)
        blame("scaling", name(task) + " comes to " + name(node) + ", which takes no new work");
}

void AttemptRules::ready(const Record& record) {
    requireReleased(record.task(), " is ready");
    if (!checksInputs_) return;
    for (TaskId parent : graph_.predecessors(record.task())) {
        if (!ledger_.tasks[parent.index()].everCommitted)
            return blame("ready", name(record.task()) + " is ready before " + name(parent) + " has committed");
    }
    if (run_.detail != RecordDetail::full || recovery_.isAnyUnnoticed()) return;
    for (DataId data : graph_.inputs(record.task())) {
        if (!copies_.exists(data))
            return blame("ready", name(record.task()) + " is ready although " + name(data) + " is nowhere");
    }
}

void AttemptRules::leavePlace(TaskId task) {
    const CheckedPlace place = std::exchange(ledger_.tasks[task.index()].place, CheckedPlace{});
    // What a node held in an earlier life was cleared when it went down.
    if (place.lane == Record::kNone || place.life != nodes_[place.node.index()].life) return;
    lanes_.release(task, place.node, place.lane);
}

void AttemptRules::leaveRun(TaskId task) {
    const CheckedPlace run = std::exchange(ledger_.tasks[task.index()].run, CheckedPlace{});
    if (!run.node.valid() || run.life != nodes_[run.node.index()].life) return;
    const HeldLanes lanes{run.node, run.lane, lanesTogether(graph_, platform_, task, run.node)};
    lanes_.free(task, {&lanes, 1});
}

// A speculative attempt has no placement record; it simply begins.
void AttemptRules::place(const Record& record) {
    const TaskId task = record.task();
    if (ledger_.runs(task)) return blame("attempt", name(task) + " is placed on " + name(record.node()) + " while it runs");
    workloads_.requireAdded(task, " is placed");
    workloads_.requireScheduler(task);
    leavePlace(task);
    if (recovery_.isUnnoticed(record.node()) || !requireUp(record.node(), name(task) + " is placed")) return;
    requireOpen(record.node(), task);
    ledger_.tasks[record.subject].place = {record.node(), record.b, nodes_[record.a].life};
    if (record.b != Record::kNone)
        lanes_.hold({task, {}}, {record.node(), record.b, lanesTogether(graph_, platform_, task, record.node())});
}

// partHeld records stand directly before their computeBegin.
void AttemptRules::checkTurn(const Record& record) {
    const TaskId named = ledger_.held.collects();
    if (record.task() == named && (record.kind == RecordKind::partHeld || record.kind == RecordKind::computeBegin)) return;
    blame("parts", "something else follows the lanes of " + name(named) + " than its begin");
}

bool AttemptRules::runsOn(TaskId task, NodeId node) const {
    const CheckedPlace& run = ledger_.tasks[task.index()].run;
    if (run.node == node && run.node.valid() && run.life == nodes_[node.index()].life) return true;
    if (ledger_.held.empty()) return false;
    const auto& attempts = ledger_.held.attempts();
    for (auto each = attempts.lower_bound({task, 0}); each != attempts.end() && each->first.first == task; ++each)
        if (each->second.runs() && each->second.lanes.front().node == node) return true;
    return false;
}

void AttemptRules::begin(const Record& record) {
    const TaskId task = record.task();
    CheckedTask& facts = ledger_.tasks[record.subject];
    const bool beside = ledger_.runs(task);
    if (facts.committed) blame("attempt", name(task) + " begins although it has committed and was not lost");
    if (record.extra != static_cast<std::uint16_t>(facts.begun)) {
        blame("attempt", name(task) + " begins attempt " + std::to_string(record.extra) + ", which should be " +
                             std::to_string(facts.begun));
        if (beside) return;
    }
    if (beside && runsOn(task, record.node()))
        return blame("attempt", name(task) + " begins on " + name(record.node()) + ", where another attempt of it runs");
    if (facts.place.node.valid() && facts.place.node != record.node()) {
        blame("placement", name(task) + " begins on " + name(record.node()) + " but was placed on " + name(facts.place.node));
    }
    leavePlace(task);
    requireReleased(task, " begins");
    ++facts.begun;
    const std::uint32_t together = lanesTogether(graph_, platform_, task, record.node());
    // The attempt before is still in its row where nobody said that it ended with its node.
    const HeldAttempt* other = ledger_.held.begin(record, beside && facts.run.node.valid(), together);
    const HeldLanes alone{record.node(), record.b, together};
    if (other == nullptr) {
        facts.attempt = record.extra;
        facts.run = {record.node(), record.b, nodes_[record.a].life};
    }
    beginOnNodes(record, other != nullptr ? std::span<const HeldLanes>(other->lanes) : std::span<const HeldLanes>(&alone, 1));
    if (checksInputs_) checkInputs(record);
    gangs_.touchGang(task, GangStartRules::began);
    if (!beside) workloads_.checkNear(record, wiped_, anyMoved_);
    if (CoreAccount* account = shares_.account()) account->begin(record, other);
}

void AttemptRules::beginOnNodes(const Record& record, std::span<const HeldLanes> lanes) {
    const TaskId task = record.task();
    if (record.b == Record::kNone) blame("slots", name(task) + " begins without a lane");
    if (!graph_.distinctTerms().empty() || lanes.size() > 1) lanes_.checkParts(record, lanes);
    workloads_.checkPlaces(task, lanes);
    workloads_.countCores(record, lanes);
    for (std::size_t i = 0; i < lanes.size();) {
        const NodeId node = lanes[i].node;
        requireUp(node, name(task) + " begins");
        requireOpen(node, task);
        std::uint32_t here = 0;
        for (; i < lanes.size() && lanes[i].node == node; ++i) {
            if (lanes[i].lane != Record::kNone) lanes_.hold({task, {}}, lanes[i]);
            here += lanes[i].lanes;
        }
        lanes_.start(task, node, here);
    }
}

void AttemptRules::checkInputs(const Record& record) {
    const TaskId task = record.task();
    for (DataId data : graph_.inputs(task)) {
        if (run_.detail != RecordDetail::full) break;
        if (!copies_.on(data, record.node()))
            return blame("inputs",
                         name(task) + " begins on " + name(record.node()) + ", where its input " + name(data) + " is not");
    }
    for (TaskId parent : graph_.predecessors(task)) {
        if (!ledger_.tasks[parent.index()].everCommitted)
            return blame("inputs", name(task) + " begins before its predecessor " + name(parent) + " has committed");
    }
}

void AttemptRules::end(const Record& record) {
    const TaskId task = record.task();
    CheckedTask& facts = ledger_.tasks[record.subject];
    workloads_.countCores(record, {});
    if (record.kind == RecordKind::computeFailed) {
        gangs_.touchGang(task, GangStartRules::failed);
        facts.lostUnnoticed = run_.scenario->file.detection.use.has_value();
    }
    if (const HeldAttempt* other = ledger_.held.find(record)) return endOther(record, *other);
    if (!facts.run.node.valid()) return blame("attempt", name(task) + " ends without having begun");
    if (facts.run.node != record.node() || facts.run.lane != record.b || facts.attempt != record.extra) {
        blame("attempt", name(task) + " ends with another node, lane or attempt than it began with");
    }
    const NodeLife& node = nodes_[facts.run.node.index()];
    const bool cutOff = facts.run.life != node.life;
    const bool committed = record.kind == RecordKind::computeEnd;
    // An attempt ends with its node, in the same instant, and does not commit.
    if (cutOff && (committed || node.downSince != record.time)) {
        blame("dead node", name(task) + " ran on although " + name(facts.run.node) + " went down");
    }
    const NodeId where = facts.run.node;
    leaveRun(task);
    shares_.checkShares(record);
    if (committed) commit(record, where);
    if (record.kind == RecordKind::computeStopped && !tries_.hasVoted(record)) decided_.push_back(task);
}

void AttemptRules::endOther(const Record& record, const HeldAttempt& attempt) {
    const TaskId task = record.task();
    const HeldLanes first = attempt.lanes.front();
    const bool committed = record.kind == RecordKind::computeEnd;
    if (first.node != record.node() || first.lane != record.b)
        blame("attempt", name(task) + " ends with another node or lane than it began with");
    if (attempt.runs())
        lanes_.free(task, attempt.lanes);
    else if (committed || attempt.cutOff != record.time)
        blame("dead node", name(task) + " ran on although one of its nodes went down");
    ledger_.held.end(record);
    if (CoreAccount* account = shares_.account()) account->end(record);
    if (committed) commit(record, first.node);
    if (record.kind == RecordKind::computeStopped && !tries_.hasVoted(record)) decided_.push_back(task);
}

void AttemptRules::commit(const Record& record, NodeId where) {
    const TaskId task = record.task();
    CheckedTask& facts = ledger_.tasks[record.subject];
    if (facts.committed) blame("attempt", name(task) + " commits although another attempt of it has");
    if (ledger_.runs(task)) decided_.push_back(task);
    facts.committed = facts.everCommitted = true;
    facts.committedAt = record.time;
    facts.committedOn = where;
    lastCommit_ = std::max(lastCommit_, record.time);
    for (DataId data : graph_.outputs(task)) copies_.add(data, where);
}

void AttemptRules::retry(const Record& record) {
    ledger_.tasks[record.subject].lostUnnoticed = false;
    if (std::exchange(ledger_.tasks[record.subject].committed, false)) gangs_.touchGang(record.task(), GangStartRules::retried);
    leavePlace(record.task());
}

void AttemptRules::saved(const Record& record) {
    const TaskId task = record.task();
    const HeldAttempt* other = ledger_.held.find(record);
    const CheckedTask& facts = ledger_.tasks[record.subject];
    const bool running = other != nullptr ? other->runs() && other->lanes.front().node == record.node()
                                          : facts.run.node == record.node() && facts.attempt == record.extra;
    if (!running) return blame("saved", name(task) + " saves or reads the state of an attempt that does not run there");
    if (record.b > 1'000'000) return blame("saved", name(task) + " saves more than all of its work");
    if (record.kind == RecordKind::stateSaved) {
        saved_.emplace(task, record.b);
        return;
    }
    ++resumed_;
    if (!saved_.contains({task, record.b})) blame("saved", name(task) + " goes on from a state that it never saved");
}

}  // namespace loom
