#include "core/results/trace/task_fates.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/model/record/record_scan.h"
#include "core/results/trace/metrics/abandoned_cores.h"
#include "core/results/trace/metrics/bounds.h"
#include "core/results/trace/record_fits.h"
#include "core/results/trace/wrong_results.h"
#include "core/scenario/failures/attempts_file.h"

namespace loom {

namespace {

class FateReader {
public:
    explicit FateReader(const Run& run) : run_(run), graph_(*run.scenario->graph), rows_(graph_.taskCount()), wrong_(graph_) {}

    TaskFates read() {
        const RecordBounds bounds(graph_, *run_.scenario->platform, RecordBounds::kAny);
        Time end;
        for (const Record& record : RecordScan(*run_.trace, RecordKindSet::allBut({RecordKind::partHeld}))) {
            if (!bounds.fit(record)) continue;
            end = record.time;
            abandoned_.read(record);
            wrong_.read(record);
            hear(record);
        }
        fates_.tasks = rows_.size() - unneeded_;
        for (std::size_t t = 0; t < rows_.size(); ++t) count(TaskId(t));
        fates_.abandonedSeconds = abandoned_.finish(run_.scenario->platform->nodeCount(), end) / graph_.slotScale().perCore;
        fates_.seconds = (fates_.committed + fates_.dropped == fates_.tasks ? lastFate_ : end).seconds();
        return fates_;
    }

private:
    struct Row {
        std::uint16_t failures = 0;
        bool tried = false, open = false, committed = false, inTime = false;
    };

    void hear(const Record& record) {
        switch (record.kind) {
            case RecordKind::taskReady:
                return ready(rows_[record.subject]);
            case RecordKind::taskRetry:
                return retry(record);
            case RecordKind::computeEnd:
                return commit(record);
            case RecordKind::resultCorrupted:
                corrupt_.emplace(record.task(), record.extra);
                return;
            case RecordKind::computeFailed:
            case RecordKind::computeStopped:
                fates_.caught += corrupt_.erase({record.task(), record.extra});
                return;
            case RecordKind::taskDropped:
                return drop(record);
            case RecordKind::breakerChanged:
                fates_.breakerOpenings += record.a == 1 ? 1 : 0;
                return;
            default:
                return;
        }
    }

    void ready(Row& row) {
        row.tried = true;
        if (std::exchange(row.open, true)) return;
        ++fates_.tries;
        fates_.retries += row.failures > 0 ? 1 : 0;
    }

    // A task that must run again because its output was lost has no new attempt.
    void retry(const Record& record) {
        Row& row = rows_[record.subject];
        const auto reason = static_cast<Reason>(record.a);
        row.committed = false;
        row.tried = row.tried || reason == Reason::breakerOpen;
        if (std::exchange(row.failures, record.extra) != record.extra) row.open = false;
        fates_.timeouts += reason == Reason::timedOut ? 1 : 0;
        fates_.shed += reason == Reason::queueFull || reason == Reason::waitedTooLong ? 1 : 0;
        fates_.refused += reason == Reason::breakerOpen ? 1 : 0;
    }

    void commit(const Record& record) {
        const TaskId task = record.task();
        const double deadline = graph_.deadline(task) > 0 ? graph_.deadline(task) : run_.scenario->file.giveUp.deadline;
        Row& row = rows_[record.subject];
        row.committed = true;
        row.inTime =
            row.inTime || deadline == 0 || record.time <= Time::fromSeconds(graph_.release(task)) + Time::fromSeconds(deadline);
        corrupt_.erase({task, record.extra});
        lastFate_ = record.time;
    }

    void drop(const Record& record) {
        const auto reason = static_cast<Reason>(record.a);
        lastFate_ = record.time;
        ++(reason == Reason::notNeeded ? unneeded_ : fates_.dropped);
        if (reason == Reason::notNeeded) return;
        if (reason == Reason::queueFull || reason == Reason::waitedTooLong)
            ++fates_.shedForGood;
        else if (reason == Reason::pastDeadline)
            ++fates_.givenUp;
        else if (reason == Reason::rejected)
            ++fates_.rejected;
        else if (reason == Reason::parentDropped || reason == Reason::notTogether)
            ++fates_.droppedWithOthers;
        else
            ++fates_.failedForGood;
    }

    void count(TaskId task) {
        const Row& row = rows_[task.index()];
        fates_.tried += row.tried ? 1 : 0;
        if (!row.committed) return;
        ++fates_.committed;
        if (!wrong_.isWrong(task)) {
            fates_.good += row.inTime ? 1 : 0;
            return;
        }
        ++fates_.wrong;
        fates_.corrupt += wrong_.cause(task) == task || !wrong_.cause(task).valid() ? 1 : 0;
    }

    const Run& run_;
    const TaskGraph& graph_;
    std::vector<Row> rows_;  // by task
    WrongResults wrong_;
    AbandonedCores abandoned_;
    std::set<std::pair<TaskId, std::uint16_t>> corrupt_;  // attempts whose end follows
    Time lastFate_;
    std::size_t unneeded_ = 0;  // a system had no use for them: they are no tasks that could have finished
    TaskFates fates_;
};

}  // namespace

TaskFates taskFates(const Run& run) {
    TaskFates fates = FateReader(run).read();
    if (run.detail == RecordDetail::none)
        fates.committed = run.complete() ? fates.tasks - fates.dropped : static_cast<std::size_t>(run.totals.commits);
    const auto isOfTransfers = [](const Corruption& each) { return each.what == Corruption::Of::transfers; };
    fates.knowsWrong =
        run.detail == RecordDetail::full ||
        (run.detail == RecordDetail::tasks && ranges::none_of(run.scenario->file.failures.corruption, isOfTransfers));
    if (!fates.knowsWrong) fates.wrong = 0;
    return fates;
}

std::size_t rejectedJobs(const Run& run) {
    std::size_t count = 0;
    for (const Record& record : RecordScan(*run.trace, {RecordKind::taskDropped}))
        count += static_cast<Reason>(record.a) == Reason::rejected ? 1 : 0;
    return count;
}

bool triesMatter(const ScenarioFile& file) {
    return limitsAttempts(file) || file.retry.budget || file.retry.breaker || file.copies.count > 1 || file.checksums ||
           !file.failures.taskErrors.empty() || !file.failures.corruption.empty();
}

Message fatesSentence(const TaskFates& fates) {
    if (fates.dropped == 0 && fates.wrong == 0) return {};
    Message text = Message("%1 of %2 tasks finished", {fates.committed, fates.tasks});
    if (fates.wrong > 0) text += Message(", %1 of them with a wrong result that nobody noticed", {fates.wrong});
    if (fates.dropped == 0) return text;
    text += Message("; %1 %plural{was dropped|were dropped}1", {fates.dropped});
    Messages causes;
    for (const auto& [count, cause] : {std::pair(fates.shedForGood, Text("%1 shed")),
                                       {fates.rejected, Text("%1 rejected by the scheduler")},
                                       {fates.givenUp, Text("%1 given up for the deadline")},
                                       {fates.failedForGood, Text("%1 failed permanently")},
                                       {fates.droppedWithOthers, Text("%1 depended on a dropped task")}})
        if (count > 0) causes.push_back(Message(cause, {count}));
    text = joinMessages({text, joinMessages(causes, Text("%1, %2"))}, Text("%1: %2"));
    return text;
}

double shareNotDropped(const Run& run) {
    if (!limitsAttempts(run.scenario->file) && rejectedJobs(run) == 0) return 1;
    const TaskGraph& graph = *run.scenario->graph;
    std::vector<TaskId> dropped;
    for (const Record& record : RecordScan(*run.trace, {RecordKind::taskDropped}))
        if (record.subject < graph.taskCount()) dropped.push_back(record.task());
    return dropped.size() == graph.taskCount() ? 0 : std::max(0.0, 1 - serialShareOf(graph, *run.scenario->platform, dropped));
}

}  // namespace loom
