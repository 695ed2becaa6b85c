#include "core/results/trace/explain/task_account.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "core/base/ranges.h"
#include "core/results/trace/explain/task_surroundings.h"
#include "core/results/trace/record_fits.h"
#include "core/scenario/task_workload.h"

namespace loom {

namespace {

// Follows one task through the records that concern it.
class Account {
public:
    Account(TaskSurroundings& around, TaskId task)
        : around_(around),
          scenario_(around.scenario),
          graph_(*scenario_.graph),
          task_(task),
          workload_(workloadOf(scenario_, task)) {
        around.follow(task);
    }

    void hear(const Record& record) {
        switch (record.kind) {
            case RecordKind::computeBegin:
                return beginAttempt(record);
            case RecordKind::computeEnd:
            case RecordKind::computeFailed:
            case RecordKind::computeStopped:
                return endAttempt(record);
            case RecordKind::taskReady:
                return ready(record.time);
            case RecordKind::taskPlaced:
                return place(record);
            case RecordKind::placementRefused:
                return refuse(record);
            case RecordKind::taskRetry:
                return retry(record);
            case RecordKind::stateSaved:
            case RecordKind::stateRestored:
                return saveOrRestore(record);
            case RecordKind::nodeDown:
                // A planned task whose time had not come only moves: no other record says why.
                if (waitsOn(record.node())) lostPlace_ = record.time;
                return nameLostNode();
            case RecordKind::workAdded:
                added_ = record.time;
                add(record.time, TaskEvent::added, NodeId::none()).other = task_;
                return;
            case RecordKind::stateUnreachable:
                if (steps_.empty() || steps_.back().event != TaskEvent::stateUnreachable)
                    add(record.time, TaskEvent::stateUnreachable, record.to());
                return;
            case RecordKind::limitReached:
                add(record.time, TaskEvent::killed, record.node());
                return;
            case RecordKind::orderLost:
                if (waitsOn(record.node()) && !steps_.empty() && steps_.back().event == TaskEvent::placed)
                    add(record.time, TaskEvent::orderLost, node_);
                return;
            default:
                return hearOfTries(record);
        }
    }

    [[nodiscard]] bool waitsOn(NodeId node) const { return node == node_ && running_.empty() && !done_; }

    std::vector<TaskStep> take() {
        if (graph_.additionOf(task_) != nullptr && added_.isNever())
            add(Time::never(), TaskEvent::notAdded, NodeId::none()).other = task_;
        return std::move(steps_);
    }

private:
    using Load = TaskSurroundings::Load;

    TaskStep& add(Time at, TaskEvent event, NodeId node) {
        TaskStep& step = steps_.emplace_back();
        step.at = at;
        step.event = event;
        step.node = node;
        return step;
    }

    void hearOfTries(const Record& record) {
        if (record.kind == RecordKind::resultCorrupted) add(record.time, TaskEvent::corrupted, record.node());
        if (record.kind == RecordKind::resultChecked) add(record.time, TaskEvent::voted, record.node()).done = record.b;
        if (record.kind == RecordKind::abandonedBegin) abandoned_.push_back(record);
        if (record.kind == RecordKind::abandonedBegin &&
            tryBegan_ + Time::fromSeconds(scenario_.file.retry.timeout) != record.time)
            tellAbandoned();
        if (record.kind != RecordKind::taskDropped) return;
        TaskStep& step = add(record.time, TaskEvent::dropped, NodeId::none());
        step.reason = static_cast<Reason>(record.a);
        step.other = around_.droppedParent(task_);
    }

    // An attempt that is abandoned while it runs is told after its timeout.
    void tellAbandoned() {
        for (const Record& each : std::exchange(abandoned_, {})) {
            const TaskStep* last = steps_.empty() ? nullptr : &steps_.back();
            if (last == nullptr || last->event != TaskEvent::abandoned || last->at != each.time || last->node != each.node())
                add(each.time, TaskEvent::abandoned, each.node());
        }
    }

    // Whether another task names the same group as this one.
    [[nodiscard]] bool shares(std::string TaskTerms::*group, TaskId other) const {
        const std::string& own = graph_.terms(task_).*group;
        return !own.empty() && other.index() < graph_.taskCount() && other != task_ && graph_.terms(other).*group == own;
    }

    // A workload at its limit or a group that cannot begin is refused at every change; the first time is told.
    void refuse(const Record& record) {
        const auto reason = static_cast<Reason>(record.b);
        const bool lasts = reason == Reason::overLimit || reason == Reason::notTogether;
        const bool again = lasts && !steps_.empty() && steps_.back().reason == reason;
        TaskStep& step = add(record.time, TaskEvent::refused, record.node());
        step.reason = reason;
        step.again = again;
    }

    void saveOrRestore(const Record& record) {
        if (record.kind == RecordKind::stateSaved) {
            savedAt_[record.b] = record.time;
            return;
        }
        TaskStep& step = add(record.time, TaskEvent::restored, record.node());
        step.since = savedAt_[record.b];
        step.done = record.b;
    }

    // A task on several nodes is lost with any of them; the node's record stands before or after the task's in that instant.
    void nameLostNode() {
        if (graph_.terms(task_).parts == 1 || steps_.empty() || around_.lastDown.kind != RecordKind::nodeDown) return;
        TaskStep& step = steps_.back();
        const bool ranThere =
            step.event == TaskEvent::attemptLost && ranges::find(nodes_, around_.lastDown.node()) != nodes_.end();
        if (step.at == around_.lastDown.time && (ranThere || step.event == TaskEvent::takenOff))
            step.node = around_.lastDown.node();
    }

    // What kept the task from `since` until now, where that was more than a busy node.
    [[nodiscard]] std::optional<Lack> otherLack(Time since, Time now, const Load& load) {
        const TaskTerms& terms = graph_.terms(task_);
        const std::uint32_t most = scenario_.members.empty() ? 0 : scenario_.file.workloads[workload_].most;
        if (around_.workloads[workload_].schedulerBack > since) return Lack::scheduler;
        if (most > 0 &&
            around_.workloads[workload_].load.advance(now).coresBefore + std::uint64_t{graph_.cores(task_)} * terms.parts > most)
            return Lack::limit;
        if (!terms.together.empty()) return Lack::group;
        if (load.at == now && shares(&TaskTerms::apart, load.left)) return Lack::apart;
        if (load.rested == now) return Lack::process;
        return terms.parts > 1 && around_.lastEnd == now ? std::optional(Lack::parts) : std::nullopt;
    }

    void beginAttempt(const Record& record) {
        if (running_.empty())
            begin(record);
        else
            add(record.time, TaskEvent::joined, record.node()).from = running_.front().node();
        running_.push_back(record);
        nodes_ = around_.begunOn;
        if (nodes_.size() > 1) add(record.time, TaskEvent::spread, record.node()).nodes = nodes_;
    }

    void endAttempt(const Record& record) {
        ranges::erase_if(running_, [&](const Record& each) { return each.extra == record.extra; });
        if (record.kind == RecordKind::computeStopped) {
            // It has voted, or another has committed.
            if (done_) add(record.time, TaskEvent::stopped, record.node()).from = node_;
            if (!done_ && !running_.empty()) node_ = running_.front().node();
            return;
        }
        if (record.kind == RecordKind::computeEnd && around_.wrong.isWrong(task_) && around_.wrong.cause(task_) != task_)
            add(record.time, TaskEvent::wrongInput, record.node()).other = around_.wrong.cause(task_);
        if (record.kind == RecordKind::computeEnd)
            node_ = record.node();
        else if (!running_.empty())
            node_ = running_.front().node();
        if (record.kind == RecordKind::computeFailed && !running_.empty()) {
            add(record.time, TaskEvent::survived, record.node()).from = node_;
            return;
        }
        while (!steps_.empty() && steps_.back().event == TaskEvent::survived && steps_.back().at == record.time)
            steps_.pop_back();
        done_ = record.kind == RecordKind::computeEnd;
        failedAt_ = done_ ? Time::never() : record.time;
        if (done_) tryBegan_ = Time::never();
    }

    void ready(Time at) {
        ready_ = at;
        if (tryBegan_.isNever() && backedOff_ < at) add(at, TaskEvent::retried, NodeId::none()).since = backedOff_;
        tryBegan_ = std::min(tryBegan_, at);
        backedOff_ = Time::never();
        const Time release = Time::fromSeconds(graph_.release(task_));
        if (release > Time::zero() && release == at && at != added_) add(at, TaskEvent::held, NodeId::none());
    }

    void place(const Record& record) {
        if (!running_.empty()) return;  // a speculative attempt is told when it begins
        const NodeId node = record.node();
        const Load& load = around_.loads[node.index()];
        if (node_.valid() && lostPlace_ == record.time) add(record.time, TaskEvent::takenOff, node_);
        const bool sat = !around_.workloads[workload_].planned && !ready_.isNever() && ready_ < record.time && !node_.valid();
        if (sat) {
            TaskStep& waited = add(record.time, TaskEvent::sat, node);
            waited.since = ready_;
            if (load.at == record.time) waited.other = load.left;
            waited.lack = otherLack(ready_, record.time, load).value_or(Lack::core);
        }
        TaskStep& step = add(record.time, TaskEvent::placed, node);
        step.from = node_;
        step.again = std::exchange(everPlaced_, true) && !sat;  // the step before says where
        node_ = node;
        placed_ = record.time;
        lostPlace_ = Time::never();
    }

    // It could have begun once it was ready, placed, and its inputs were there.
    void begin(const Record& record) {
        done_ = false;
        begun_ = record.time;
        const Time could = std::max({ready_.isNever() ? Time::zero() : ready_, placed_, around_.arrival(task_, node_)});
        if (could >= record.time) return;
        const Load& load = around_.loads[record.node().index()].advance(record.time);
        const NodeInfo& host = scenario_.platform->node(record.node());
        TaskStep& waited = add(record.time, TaskEvent::waited, record.node());
        waited.since = could;
        waited.other = load.left;
        if (load.up == record.time)
            waited.lack = Lack::node;
        else if (const std::optional<Lack> other = otherLack(could, record.time, load))
            waited.lack = *other;
        else if (could == placed_ && !load.left.valid() && hostOf(scenario_.file, workload_) != SchedulerHost())
            waited.lack = Lack::order;
        else if (load.coresBefore + graph_.cores(task_) > scenario_.platform->lanes(record.node()))
            waited.lack = Lack::core;
        else if (host.memory > 0 && load.memoryBefore + graph_.memory(task_) > host.memory)
            waited.lack = Lack::memory;
        else if (!graph_.accelerator(task_).empty())
            waited.lack = Lack::device;
        else
            waited.lack = Lack::turn;
    }

    void retry(const Record& record) {
        const auto reason = static_cast<Reason>(record.a);
        if (reason == Reason::attemptsUsedUp) {
            add(record.time, TaskEvent::attemptFailed, node_).since = begun_;
            add(record.time, TaskEvent::givenUp, node_);
        } else if (reason >= Reason::permanentError && reason <= Reason::rolledBack) {
            TaskStep& step = add(record.time, TaskEvent::tryEnded, node_);
            step.reason = reason;
            step.since = std::min(tryBegan_, record.time);
        } else if (reason == Reason::schedulerLost) {
            add(record.time, TaskEvent::schedulerLost, around_.workloads[workload_].schedulerNode);
        } else if (reason == Reason::preempted) {
            add(record.time, TaskEvent::preempted, node_);
        } else if (reason == Reason::notTogether) {
            TaskStep& step = add(record.time, TaskEvent::groupFailed, node_);
            if (failedAt_ == record.time) step.other = around_.failedBeside(task_, record.time);
        } else if (failedAt_ == record.time) {
            const TaskEvent event = reason == Reason::taskError ? TaskEvent::attemptFailed : TaskEvent::attemptLost;
            add(record.time, event, node_).since = begun_;
        } else if (failedAt_ < record.time && failedAt_ >= placed_ && node_.valid()) {
            add(record.time, TaskEvent::lossNoticed, node_).since = failedAt_;
        } else if (done_) {
            const Record loss = around_.lastLoss(graph_.outputs(task_));
            TaskStep& step = add(record.time, TaskEvent::outputLost, loss.node());
            step.data = loss.data();
            step.other = around_.waitingReader(loss.data());
        } else if (reason == Reason::outputLost) {
            const Record loss = around_.lastLoss(graph_.inputs(task_));
            TaskStep& step = add(record.time, TaskEvent::inputLost, loss.node());
            step.data = loss.data();
            step.other = around_.remadeFor(task_, record.time);
        } else {
            add(record.time, TaskEvent::takenOff, node_);
        }
        nameLostNode();
        tellAbandoned();
        if (std::exchange(failures_, record.extra) != record.extra) {
            tryBegan_ = Time::never();
            backedOff_ = record.time;
        }
        failedAt_ = Time::never();
        done_ = false;
        node_ = NodeId::none();
        ready_ = Time::never();
        lostPlace_ = Time::never();
    }

    TaskSurroundings& around_;  // reads each record before the account does
    const Scenario& scenario_;
    const TaskGraph& graph_;
    TaskId task_;
    std::size_t workload_;
    std::vector<TaskStep> steps_;

    NodeId node_;                  // where the task is placed
    std::vector<Record> running_;  // start times of its running attempts
    bool done_ = false, everPlaced_ = false;
    Time ready_ = Time::never(), placed_ = Time::zero(), begun_ = Time::zero();
    Time failedAt_ = Time::never(), lostPlace_ = Time::never(), added_ = Time::never();
    Time tryBegan_ = Time::never(), backedOff_ = Time::never();
    std::uint16_t failures_ = 0;
    std::vector<Record> abandoned_;          // abandoned attempts that are not yet reported
    std::vector<NodeId> nodes_;              // of its last attempt
    std::map<std::uint32_t, Time> savedAt_;  // time of each checkpoint, by its progress
};

// The accounts of `count` tasks from `first` on. Each record goes only to those it can concern.
class TaskAccountBuilder {
public:
    TaskAccountBuilder(const Run& run, std::size_t first, std::size_t count) : trace_(*run.trace), around_(run), first_(first) {
        accounts_.reserve(count);
        for (std::size_t i = 0; i < count; ++i) accounts_.emplace_back(around_, TaskId(first + i));
    }

    std::vector<std::vector<TaskStep>> read(const Progress* progress) {
        const RecordBounds bounds(*around_.scenario.graph, *around_.scenario.platform, RecordBounds::kAny);
        for (std::size_t i = 0, size = trace_.size(); i < size && !Progress::cancelled(progress); ++i) {
            if (i > 0 && trace_[i].time != trace_[i - 1].time) retried_.clear();
            if (!bounds.fit(trace_[i])) continue;
            around_.hear(i);
            deliver(trace_[i]);
        }
        std::vector<std::vector<TaskStep>> steps;
        steps.reserve(accounts_.size());
        for (Account& account : accounts_) steps.push_back(account.take());
        return steps;
    }

private:
    void deliver(const Record& record) {
        if (record.kind == RecordKind::workAdded) {
            const std::size_t end = std::min(first_ + accounts_.size(), record.task().index() + record.a);
            for (std::size_t task = std::max(first_, record.task().index()); task < end; ++task)
                accounts_[task - first_].hear(record);
        } else if (record.kind == RecordKind::nodeDown) {
            std::vector<Account*>& there = placed_[record.node()];
            ranges::erase_if(there, [&](const Account* account) { return !account->waitsOn(record.node()); });
            for (Account* account : there) account->hear(record);
            for (Account* account : retried_) account->hear(record);
        } else if (record.kind == RecordKind::orderLost) {
            for (Account* account : std::exchange(ordered_[{record.subject, record.node()}], {})) account->hear(record);
        } else if (rowOf(record.kind).subject == Noun::task && record.subject - first_ < accounts_.size()) {
            Account* account = &accounts_[record.subject - first_];
            account->hear(record);
            if (record.kind == RecordKind::taskRetry && around_.scenario.graph->terms(record.task()).parts > 1)
                retried_.push_back(account);
            if (record.kind != RecordKind::taskPlaced) return;
            placed_[record.node()].push_back(account);
            ordered_[{workloadOf(around_.scenario, record.task()), record.node()}].push_back(account);
        }
    }

    const Trace& trace_;
    TaskSurroundings around_;
    std::size_t first_;
    std::vector<Account> accounts_;
    std::map<NodeId, std::vector<Account*>> placed_;                           // may include tasks that have left the node since
    std::map<std::pair<std::size_t, NodeId>, std::vector<Account*>> ordered_;  // by workload: placed since an order was last lost
    std::vector<Account*> retried_;                                            // tasks of several parts, in this instant
};

}  // namespace

std::vector<TaskStep> taskAccount(const Run& run, TaskId task) {
    if (run.scenario->system != nullptr) return {};
    return std::move(TaskAccountBuilder(run, task.index(), 1).read(nullptr).front());
}

std::vector<std::vector<TaskStep>> taskAccounts(const Run& run, const Progress& progress) {
    if (run.scenario->system != nullptr) return std::vector<std::vector<TaskStep>>(run.scenario->graph->taskCount());
    return TaskAccountBuilder(run, 0, run.scenario->graph->taskCount()).read(&progress);
}

}  // namespace loom
