#include "app/common/picture/failure_history.h"

#include <utility>

#include "app/common/picture/picture_extensions.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/model/record/record_scan.h"
#include "core/model/record/storage_records.h"
#include "core/scenario/failures/fault_targets.h"

namespace loom {

namespace {

// Returns true if this begins a new span.
bool openCourse(FailureHistory::Course& course, std::uint32_t subject, Time at) {
    if (course.open++ > 0) {
        ++course.spans.back().count;
        return false;
    }
    course.spans.push_back({at, Time::never(), subject});
    return true;
}

// Returns true if this ends the span.
bool closeCourse(FailureHistory::Course& course, bool all, Time at) {
    if (course.open == 0) return false;
    course.open = all ? 0 : course.open - 1;
    if (course.open == 0) course.spans.back().end = at;
    return course.open == 0;
}

}  // namespace

FailureHistory::FailureHistory(RunPtr run)
    : run_(std::move(run)),
      bounds_(*run_->scenario->graph, *run_->scenario->platform),
      believedDown_(run_->scenario->platform->nodeCount()),
      tasks_(run_->scenario->graph->taskCount()),
      store_(firstAnswer(pictureExtensions(), &PictureExtensions::makeStoreHistory, *run_)),
      alerts_(firstAnswer(pictureExtensions(), &PictureExtensions::makeAlertHistory, *run_)) {
    if (!run_->scenario->file.failures.corruption.empty()) wrong_.emplace(*run_->scenario->graph);
}

FailureHistory::~FailureHistory() = default;

void FailureHistory::readUntil(std::size_t count) {
    if (count <= read_) return;
    RecordScan scan(*run_->trace, RecordKindSet::allBut({RecordKind::partHeld, RecordKind::transferBegin}), read_, count);
    for (const Record& record : scan) {
        read_ = scan.indexOf(record);
        if (!bounds_.fit(record)) continue;
        now_ = record.time;
        if (wrong_) wrong_->read(record);
        switch (record.kind) {
            case RecordKind::computeBegin:
            case RecordKind::computeEnd:
            case RecordKind::computeFailed:
            case RecordKind::resultCorrupted:
            case RecordKind::resultChecked:
                readTask(record);
                break;
            case RecordKind::taskRetry:
                readRetry(record);
                break;
            case RecordKind::taskDropped:
                if (static_cast<Reason>(record.a) != Reason::notNeeded) note(Trouble::dropped, record.subject);
                break;
            case RecordKind::partitionBegin:
            case RecordKind::partitionEnd:
                readPartition(record);
                break;
            case RecordKind::alertChanged:
                readAlert(record);
                break;
            case RecordKind::breakerChanged:
                record.a == 1 ? begin(Trouble::breakerOpen, record.subject) : end(Trouble::breakerOpen, record.subject);
                break;
            default:
                isStorageRecord(record) ? readStore(record) : readNode(record);
        }
    }
    read_ = count;
}

void FailureHistory::begin(Trouble trouble, std::uint32_t subject, std::uint32_t group) {
    if (openCourse(each_[{trouble, subject}], subject, now_)) openCourse(any_[{trouble, group}], subject, now_);
}

void FailureHistory::end(Trouble trouble, std::uint32_t subject, bool all, std::uint32_t group) {
    const auto course = each_.find({trouble, subject});
    if (course != each_.end() && closeCourse(course->second, all, now_)) closeCourse(any_[{trouble, group}], false, now_);
}

void FailureHistory::note(Trouble trouble, std::uint32_t subject) {
    TroubleSpans& spans = any_[{trouble, 0}].spans;
    if (!spans.empty() && spans.back().begin == now_)
        ++spans.back().count;
    else
        spans.push_back({now_, now_, subject});
}

void FailureHistory::readTask(const Record& record) {
    const std::pair attempt(record.task(), record.extra);
    if (record.kind == RecordKind::resultCorrupted) {
        verdicts_[attempt].corrupt = true;
        return;
    }
    if (record.kind == RecordKind::resultChecked) {
        verdicts_[attempt].votes = record.b;
        return;
    }
    TaskRow& task = tasks_[record.subject];
    Redo* redo = task.redo == Record::kNone ? nullptr : &redos_[task.redo];
    if (record.kind == RecordKind::computeBegin) {
        if (redo == nullptr || redo->to.valid()) return;
        redo->to = record.node();
        redo->begin = now_;
        return begun_.push_back(task.redo);
    }
    if (redo != nullptr && redo->to.valid()) redo->end = now_;
    task = {record.node(), Record::kNone, record.kind == RecordKind::computeEnd};
    if (!task.done || !wrong_ || !wrong_->isWrong(record.task())) return;
    verdicts_[attempt].wrong = true;
    note(Trouble::wrong, record.subject);
}

// A task that had not begun, or whose result waits for votes, has lost nothing.
void FailureHistory::readRetry(const Record& record) {
    TaskRow& task = tasks_[record.subject];
    const NodeId from = std::exchange(task.node, NodeId::none());
    const bool wasDone = std::exchange(task.done, false);
    if (!from.valid() || static_cast<Reason>(record.a) == Reason::tooFewVotes) return;
    Redo redo{record.task(), from, NodeId::none(), now_, Time::never(), Time::never(), TaskId::none()};
    for (const TaskId successor : run_->scenario->graph->successors(record.task())) {
        if (!wasDone || redo.neededBy.valid()) break;
        if (!tasks_[successor.index()].done) redo.neededBy = successor;
    }
    task.redo = static_cast<std::uint32_t>(redos_.size());
    redos_.push_back(redo);
}

// Reads the records of nodes and of links.
void FailureHistory::readNode(const Record& record) {
    const std::uint32_t subject = record.subject;
    const auto reason = static_cast<Reason>(record.a);
    switch (record.kind) {
        case RecordKind::nodeDown: {
            const bool isKnown = reason == Reason::scaledIn || reason == Reason::reclaimed || reason == Reason::alerted;
            end(Trouble::paused, subject);
            end(Trouble::suspected, subject);
            if (isKnown) {
                believedDown_[subject] = true;
                end(Trouble::unnoticed, subject);
            } else if (run_->scenario->file.detection.use && !believedDown_[subject]) {
                begin(Trouble::unnoticed, subject);
            }
            return;
        }
        case RecordKind::nodeSuspected:
            believedDown_[subject] = true;
            return record.extra == 1 ? begin(Trouble::suspected, subject) : end(Trouble::unnoticed, subject);
        case RecordKind::nodeUp:
        case RecordKind::nodeCleared:
            believedDown_[subject] = false;
            return end(record.kind == RecordKind::nodeUp ? Trouble::unnoticed : Trouble::suspected, subject);
        case RecordKind::nodePaused:
            return begin(Trouble::paused, subject);
        case RecordKind::nodeResumed:
            return end(Trouble::paused, subject);
        case RecordKind::diskDown:
            return begin(Trouble::diskDown, subject);
        case RecordKind::diskUp:
            return end(Trouble::diskDown, subject, false);
        case RecordKind::linkDown:
            if (reason != Reason::rackFailed && reason != Reason::regionFailed) begin(Trouble::linkCut, subject);
            return;
        case RecordKind::linkUp:
            return end(Trouble::linkCut, subject);
        default:
            return;
    }
}

void FailureHistory::readPartition(const Record& record) {
    const std::vector<Partition>& plan = run_->scenario->file.failures.partitions;
    if (record.subject >= plan.size()) return;
    std::vector<std::vector<NodeId>> sides = partitionGroups(plan[record.subject], *run_->scenario->platform);
    // Of equal sides, the first is the one that is cut off.
    stableSort(sides, {}, [](const std::vector<NodeId>& side) { return side.size(); });
    for (std::size_t side = 0; side + 1 < sides.size(); ++side)
        for (const NodeId node : sides[side])
            record.kind == RecordKind::partitionBegin ? begin(Trouble::cutOff, node.value)
                                                      : end(Trouble::cutOff, node.value, false);
}

void FailureHistory::readStore(const Record& record) {
    if (!store_) return;
    store_->read(record, read_);
    if (record.kind == RecordKind::blockChanged) {
        if (blockChangeOf(record) == BlockChange::lost) note(Trouble::blockLost, record.a);
    } else if (record.kind == RecordKind::storeChanged && storeChangeOf(record) == StoreChange::nameServerDown) {
        begin(Trouble::nameServerDown, record.subject);
    } else if (record.kind == RecordKind::storeChanged && storeChangeOf(record) == StoreChange::nameServerUp) {
        if (const auto down = any_.find({Trouble::nameServerDown, 0}); down != any_.end())
            end(Trouble::nameServerDown, down->second.spans.back().subject);
    }
}

void FailureHistory::readAlert(const Record& record) {
    if (!alerts_) return;
    const AlertHistory::State state = alerts_->read(record);
    end(Trouble::alertPending, state.alert, true, state.rule);
    end(Trouble::alertFiring, state.alert, true, state.rule);
    if (state.isPending) begin(Trouble::alertPending, state.alert, state.rule);
    if (state.isFiring) begin(Trouble::alertFiring, state.alert, state.rule);
}

const TroubleSpan* FailureHistory::at(Trouble trouble, std::uint32_t subject, Time time) const {
    const auto course = each_.find({trouble, subject});
    if (course == each_.end()) return nullptr;
    const auto span = ranges::upper_bound(course->second.spans, time, {}, &TroubleSpan::end);
    return span != course->second.spans.end() && span->begin <= time ? &*span : nullptr;
}

AttemptVerdict FailureHistory::verdictOf(TaskId task, std::uint16_t attempt) const {
    const auto found = verdicts_.find({task, attempt});
    return found == verdicts_.end() ? AttemptVerdict() : found->second;
}

}  // namespace loom
