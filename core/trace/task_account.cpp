#include "core/trace/task_account.h"

#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <utility>

#include "core/trace/held_parts.h"
#include "core/trace/task_workload.h"

namespace loom {

namespace {

// Follows one task through the records. Of other tasks it keeps only who runs where.
class Account {
public:
    Account(const Run& run, TaskId task)
        : scenario_(*run.scenario),
          graph_(*run.scenario->graph),
          platform_(*run.scenario->platform),
          task_(task),
          workload_(workloadOf(scenario_, task)),
          planned_(std::ranges::any_of(run.plan, [this](const Placement& each) { return isOfItsWorkload(each.task); })),
          loads_(platform_.nodeCount()) {
        for (const TaskId child : graph_.successors(task)) followers_.push_back({child, false});
        std::sort(followers_.begin(), followers_.end(), [](const Follower& a, const Follower& b) { return a.task < b.task; });
        const Trace& trace = *run.trace;
        const std::size_t size = trace.size();
        for (std::size_t i = 0; i < size; ++i) hear(trace[i]);
        if (graph_.additionOf(task) != nullptr && added_.isNever())
            add(Time::never(), TaskEvent::notAdded, NodeId::none()).other = task;
    }
    std::vector<TaskStep> take() { return std::move(steps_); }

private:
    struct Load {
        std::uint32_t cores = 0, coresBefore = 0;  // of running tasks: now, and before this instant
        double memory = 0, memoryBefore = 0;       // B
        Time at = Time::never();                   // the instant of the last change
        TaskId left;                               // who ended at that instant
        Time up = Time::never();                   // when it came back
        Time rested = Time::never();               // when a process ended its work
    };
    struct Follower {
        TaskId task;
        bool settled;  // it runs or is done, and needs no inputs
    };

    TaskStep& add(Time at, TaskEvent event, NodeId node) {
        TaskStep& step = steps_.emplace_back();
        step.at = at;
        step.event = event;
        step.node = node;
        return step;
    }

    [[nodiscard]] bool isOfItsWorkload(TaskId task) const { return workloadOf(scenario_, task) == workload_; }
    // Whether another task names the same group as this one.
    [[nodiscard]] bool shares(std::string TaskTerms::*group, TaskId other) const {
        const std::string& own = graph_.terms(task_).*group;
        return !own.empty() && other.index() < graph_.taskCount() && other != task_ && graph_.terms(other).*group == own;
    }

    Load& loadAt(NodeId node, Time at) { return advance(loads_[node.index()], at); }
    static Load& advance(Load& load, Time at) {
        if (load.at == at) return load;
        load.coresBefore = load.cores;
        load.memoryBefore = load.memory;
        load.left = TaskId::none();
        load.at = at;
        return load;
    }

    void hear(const Record& record) {
        switch (record.kind) {
            case RecordKind::computeBegin:
            case RecordKind::computeEnd:
            case RecordKind::computeFailed:
            case RecordKind::computeStopped:
                if (fits(record)) compute(record);
                return;
            case RecordKind::partHeld:
                if (fits(record)) held_.hold(record);
                return;
            case RecordKind::taskReady:
                if (record.task() == task_) ready(record.time);
                return;
            case RecordKind::taskPlaced:
                if (record.task() == task_ && record.node().index() < loads_.size()) place(record);
                return;
            case RecordKind::placementRefused:
                if (record.task() == task_) refuse(record);
                return;
            case RecordKind::transferEnd:
                if (record.to() == node_ && needs(task_, record.data())) arrived_ = record.time;
                return;
            case RecordKind::dataLost:
                lost_ = record.data().index() < graph_.dataCount() && graph_.producer(record.data()) == task_ ? record : lost_;
                if (record.data().index() < graph_.dataCount() && needs(task_, record.data())) lostInput_ = record;
                return;
            case RecordKind::taskRetry:
                retry(record);
                return;
            case RecordKind::nodeUp:
                if (record.node().index() < loads_.size()) loads_[record.node().index()].up = record.time;
                return;
            case RecordKind::nodeDown:
                // A planned task whose time had not come only moves: no other record says why.
                if (record.node() == node_ && running_.empty() && !done_) lostPlace_ = record.time;
                lastDown_ = record;
                nameLostNode();
                return;
            case RecordKind::workAdded:
                if (task_.value - record.subject >= record.a) return;
                added_ = record.time;
                add(record.time, TaskEvent::added, NodeId::none()).other = task_;
                return;
            case RecordKind::workEnd:
                if (record.node().index() < loads_.size()) loads_[record.node().index()].rested = record.time;
                return;
            case RecordKind::stateUnreachable:
                if (record.task() == task_ && (steps_.empty() || steps_.back().event != TaskEvent::stateUnreachable))
                    add(record.time, TaskEvent::stateUnreachable, record.to());
                return;
            case RecordKind::stateSaved:
            case RecordKind::stateRestored:
                if (record.task() == task_) saveOrRestore(record);
                return;
            case RecordKind::schedulerUp:
            case RecordKind::orderLost:
                if (record.subject == workload_) hearOfScheduler(record);
                return;
            default:
                return;
        }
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

    void hearOfScheduler(const Record& record) {
        if (record.kind == RecordKind::schedulerUp) {
            if (schedulerNode_.valid()) schedulerBack_ = record.time;
            schedulerNode_ = record.node();
        } else if (record.node() == node_ && running_.empty() && !done_ && !steps_.empty() &&
                   steps_.back().event == TaskEvent::placed) {
            add(record.time, TaskEvent::orderLost, node_);
        }
    }

    // A task on several nodes is lost with any of them; the node's record stands before or after the task's in that instant.
    void nameLostNode() {
        if (graph_.terms(task_).parts == 1 || steps_.empty() || lastDown_.kind != RecordKind::nodeDown) return;
        TaskStep& step = steps_.back();
        const bool ranThere = step.event == TaskEvent::attemptLost && std::ranges::find(nodes_, lastDown_.node()) != nodes_.end();
        if (step.at == lastDown_.time && (ranThere || step.event == TaskEvent::takenOff)) step.node = lastDown_.node();
    }

    // What kept the task from `since` until now, where that was more than a busy node.
    [[nodiscard]] std::optional<Lack> otherLack(Time since, Time now, const Load& load) {
        const TaskTerms& terms = graph_.terms(task_);
        const std::uint32_t most = scenario_.members.empty() ? 0 : scenario_.file.workloads[workload_].most;
        if (schedulerBack_ > since) return Lack::scheduler;
        if (most > 0 && advance(ofWorkload_, now).coresBefore + std::uint64_t{graph_.cores(task_)} * terms.parts > most)
            return Lack::limit;
        if (!terms.together.empty()) return Lack::group;
        if (load.at == now && shares(&TaskTerms::apart, load.left)) return Lack::apart;
        if (load.rested == now) return Lack::process;
        return terms.parts > 1 && lastEnd_ == now ? std::optional(Lack::parts) : std::nullopt;
    }

    [[nodiscard]] bool fits(const Record& record) const {
        return record.task().index() < graph_.taskCount() && record.node().index() < loads_.size();
    }

    void compute(const Record& record) {
        const TaskId task = record.task();
        const bool begins = record.kind == RecordKind::computeBegin;
        if (begins && task == task_) beginAttempt(record);
        takeOrGive(record, begins);
        const auto follower = std::lower_bound(followers_.begin(), followers_.end(), task,
                                               [](const Follower& f, TaskId id) { return f.task < id; });
        if (follower != followers_.end() && follower->task == task) follower->settled = record.kind != RecordKind::computeFailed;
        if (!begins && task == task_) endAttempt(record);
        if (!begins) lastEnd_ = record.time;
        if (record.kind == RecordKind::computeFailed && groupFailure_.first != record.time && shares(&TaskTerms::together, task))
            groupFailure_ = {record.time, task};
    }

    void takeOrGive(const Record& record, bool begins) {
        const TaskId task = record.task();
        const HeldLanes alone{record.node(), record.b, lanesTogether(graph_, platform_, task, record.node())};
        const HeldAttempt* other = begins ? held_.begin(record, false, alone.lanes) : held_.find(record);
        for (const HeldLanes& held : other != nullptr ? std::span<const HeldLanes>(other->lanes) : std::span(&alone, 1)) {
            Load& load = loadAt(held.node, record.time);
            const double memory = graph_.memory(task) * std::max(1u, held.lanes / graph_.cores(task));
            load.cores = begins ? load.cores + held.lanes : load.cores - std::min(load.cores, held.lanes);
            load.memory += begins ? memory : -memory;
            if (!begins) load.left = task;
            if (isOfItsWorkload(task)) advance(ofWorkload_, record.time).cores += begins ? held.lanes : 0 - held.lanes;
            if (begins && task == task_ && (nodes_.empty() || nodes_.back() != held.node)) nodes_.push_back(held.node);
        }
        if (begins && task == task_ && nodes_.size() > 1) add(record.time, TaskEvent::spread, record.node()).nodes = nodes_;
        if (!begins && other != nullptr) held_.end(record);
    }

    void beginAttempt(const Record& record) {
        if (running_.empty())
            begin(record);
        else
            add(record.time, TaskEvent::joined, record.node()).from = running_.front().node();
        running_.push_back(record);
        nodes_.clear();
    }

    void endAttempt(const Record& record) {
        std::erase_if(running_, [&](const Record& each) { return each.extra == record.extra; });
        if (record.kind == RecordKind::computeStopped) {
            add(record.time, TaskEvent::stopped, record.node()).from = node_;
            return;
        }
        if (record.kind == RecordKind::computeEnd)
            node_ = record.node();
        else if (!running_.empty())
            node_ = running_.front().node();
        if (record.kind == RecordKind::computeFailed && !running_.empty()) {
            add(record.time, TaskEvent::survived, record.node()).from = node_;
            return;
        }
        if (!steps_.empty() && steps_.back().event == TaskEvent::survived && steps_.back().at == record.time) steps_.pop_back();
        done_ = record.kind == RecordKind::computeEnd;
        failedAt_ = done_ ? Time::never() : record.time;
    }

    void ready(Time at) {
        ready_ = at;
        const Time release = Time::fromSeconds(graph_.release(task_));
        if (release > Time::zero() && release == at && at != added_) add(at, TaskEvent::held, NodeId::none());
    }

    void place(const Record& record) {
        if (!running_.empty()) return;  // a second attempt is told when it begins
        const NodeId node = record.node();
        const Load& load = loads_[node.index()];
        if (node_.valid() && lostPlace_ == record.time) add(record.time, TaskEvent::takenOff, node_);
        const bool sat = !planned_ && !ready_.isNever() && ready_ < record.time && !node_.valid();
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
        arrived_ = Time::zero();
        lostPlace_ = Time::never();
    }

    // It could have begun once it was ready, placed, and its inputs were there.
    void begin(const Record& record) {
        done_ = false;
        begun_ = record.time;
        const Time could = std::max({ready_.isNever() ? Time::zero() : ready_, placed_, arrived_});
        if (could >= record.time) return;
        const Load& load = loadAt(record.node(), record.time);
        const NodeInfo& host = platform_.node(record.node());
        TaskStep& waited = add(record.time, TaskEvent::waited, record.node());
        waited.since = could;
        waited.other = load.left;
        if (load.up == record.time)
            waited.lack = Lack::node;
        else if (const std::optional<Lack> other = otherLack(could, record.time, load))
            waited.lack = *other;
        else if (could == placed_ && !load.left.valid() && hostOf(scenario_.file, workload_) != SchedulerHost())
            waited.lack = Lack::order;
        else if (load.coresBefore + graph_.cores(task_) > platform_.lanes(record.node()))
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
        if (record.task() != task_) {
            const auto follower = std::lower_bound(followers_.begin(), followers_.end(), record.task(),
                                                   [](const Follower& f, TaskId id) { return f.task < id; });
            if (follower != followers_.end() && follower->task == record.task()) follower->settled = false;
            const auto parents = graph_.predecessors(task_);
            if (reason == Reason::outputLost && std::find(parents.begin(), parents.end(), record.task()) != parents.end())
                remade_ = {record.time, record.task()};
            return;
        }
        if (reason == Reason::attemptsUsedUp) {
            add(record.time, TaskEvent::attemptFailed, node_).since = begun_;
            add(record.time, TaskEvent::givenUp, node_);
        } else if (reason == Reason::schedulerLost) {
            add(record.time, TaskEvent::schedulerLost, schedulerNode_);
        } else if (reason == Reason::notTogether) {
            TaskStep& step = add(record.time, TaskEvent::groupFailed, node_);
            if (failedAt_ == record.time && groupFailure_.first == record.time) step.other = groupFailure_.second;
        } else if (failedAt_ == record.time) {
            const TaskEvent event = reason == Reason::taskError ? TaskEvent::attemptFailed : TaskEvent::attemptLost;
            add(record.time, event, node_).since = begun_;
        } else if (done_) {
            TaskStep& step = add(record.time, TaskEvent::outputLost, lost_.node());
            step.data = lost_.data();
            for (const Follower& follower : followers_)
                if (!follower.settled && needs(follower.task, lost_.data())) {
                    step.other = follower.task;
                    break;
                }
        } else if (reason == Reason::outputLost) {
            TaskStep& step = add(record.time, TaskEvent::inputLost, lostInput_.node());
            step.data = lostInput_.data();
            if (remade_.first == record.time) step.other = remade_.second;
        } else {
            add(record.time, TaskEvent::takenOff, node_);
        }
        nameLostNode();
        done_ = false;
        node_ = NodeId::none();
        ready_ = Time::never();
        lostPlace_ = Time::never();
    }

    [[nodiscard]] bool needs(TaskId task, DataId data) const {
        const auto inputs = graph_.inputs(task);
        return std::find(inputs.begin(), inputs.end(), data) != inputs.end();
    }

    const Scenario& scenario_;
    const TaskGraph& graph_;
    const Platform& platform_;
    TaskId task_;
    std::size_t workload_;
    bool planned_;
    std::vector<Load> loads_;          // by node
    std::vector<Follower> followers_;  // ascending
    std::vector<TaskStep> steps_;

    NodeId node_;                  // where it stands
    std::vector<Record> running_;  // begins of its attempts
    HeldParts held_;
    bool done_ = false, everPlaced_ = false;
    Time ready_ = Time::never(), placed_ = Time::zero(), arrived_ = Time::zero(), begun_ = Time::zero();
    Time failedAt_ = Time::never(), lostPlace_ = Time::never();
    Record lost_, lostInput_, lastDown_;
    std::pair<Time, TaskId> remade_{Time::never(), TaskId::none()};
    std::pair<Time, TaskId> groupFailure_{Time::never(), TaskId::none()};  // the first of its instant
    std::vector<NodeId> nodes_;                                            // of its last attempt
    std::map<std::uint32_t, Time> savedAt_;                                // by how far it had come
    Load ofWorkload_;                                                      // all running tasks of its workload
    NodeId schedulerNode_;
    Time added_ = Time::never(), schedulerBack_ = Time::zero(), lastEnd_ = Time::never();
};

}  // namespace

std::vector<TaskStep> taskAccount(const Run& run, TaskId task) { return Account(run, task).take(); }

}  // namespace loom
