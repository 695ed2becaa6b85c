#include "core/results/trace/replay.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/results/trace/checkpoints.h"
#include "core/results/trace/computing_cores.h"
#include "core/results/trace/run.h"

namespace loom {

namespace {

// Placed and not yet begun, whether or not it is ready.
bool isQueued(const TaskStatus& task) {
    if (task.state == TaskState::transfer) return true;
    return task.node.valid() && (task.state == TaskState::waiting || task.state == TaskState::retry);
}

// Holds a slot although it does not run: placed with a lane, in the node's present life.
bool holdsSlot(const TaskStatus& task, const NodeStatus& node) {
    return task.lane != Record::kNone && task.nodeLife == node.life;
}

}  // namespace

// The fold cannot go back, so its changes are kept.
struct Replay::CoresOfSystem {
    struct Step {
        std::size_t position = 0;  // from which it holds
        std::int64_t cores = 0;
    };
    std::unique_ptr<ComputingCores> fold;
    std::vector<std::vector<Step>> steps;  // by node; each begins at position 0
    std::size_t read = 0;                  // records
};

Replay::Replay(const TaskGraph& graph, const Platform& platform, const Trace& trace)
    : graph_(&graph), platform_(&platform), trace_(&trace), bounds_(graph, platform, RecordBounds::kAny) {
    state_.tasks.resize(graph.taskCount());
    state_.nodes.resize(platform.nodeCount());
    state_.counts[static_cast<std::size_t>(TaskState::waiting)] = graph.taskCount();
    for (const Addition& piece : graph.additions()) {
        for (TaskStatus& task : std::span(state_.tasks).subspan(piece.firstTask.index(), piece.tasks))
            task.state = TaskState::notAdded;
        state_.counts[static_cast<std::size_t>(TaskState::waiting)] -= piece.tasks;
        state_.counts[static_cast<std::size_t>(TaskState::notAdded)] += piece.tasks;
    }
    checkpoints_ = std::make_unique<CheckpointStore>(state_);
}

Replay::Replay(const Run& run) : Replay(*run.scenario->graph, *run.scenario->platform, *run.trace) {
    if (std::unique_ptr<ComputingCores> fold = computingCoresOf(*run.scenario))
        ofSystem_ = std::make_unique<CoresOfSystem>(std::move(fold),
                                                    std::vector(state_.nodes.size(), std::vector<CoresOfSystem::Step>(1)));
}

Replay::~Replay() = default;
Replay::Replay(Replay&&) noexcept = default;
Replay& Replay::operator=(Replay&&) noexcept = default;

// Without checkpoints, and without transfers, which are most records and change no task.
std::vector<TaskStatus> Replay::finalTasks(const TaskGraph& graph, const Platform& platform, const Trace& trace) {
    Replay replay(graph, platform, trace);
    for (const std::size_t count = trace.size(); replay.position_ < count; ++replay.position_) {
        const Record& record = trace[replay.position_];
        if (record.kind != RecordKind::transferBegin && record.kind != RecordKind::transferEnd) replay.fold(record);
    }
    return std::move(replay.state_.tasks);
}

void Replay::seekTime(Time time) {
    seekRecord(trace_->upperBound(time));
    time_ = time;
}

void Replay::seekRecord(std::size_t count) {
    count = std::min(count, trace_->size());
    // Forward, a checkpoint is worth its copying only when it saves about as many records as there are tasks.
    const std::size_t worthwhile = position_ + CheckpointStore::kInterval + graph_->taskCount() / 8;
    if (count < position_ || checkpoints_->newestBefore(count) > worthwhile) restoreBefore(count);
    while (position_ < count) {
        const std::size_t stop = checkpoints_->nextStop();
        const std::size_t end = std::min(count, stop);
        for (; position_ < end; ++position_) fold((*trace_)[position_]);
        if (position_ == stop) checkpoints_->reached(state_);
    }
    time_ = position_ == 0 ? Time::zero() : (*trace_)[position_ - 1].time;
    if (ofSystem_) takeCoresOfSystem();
}

void Replay::takeCoresOfSystem() {
    auto& [fold, steps, read] = *ofSystem_;
    for (; read < position_; ++read)
        for (const auto& [node, by] : fold->fold((*trace_)[read]))
            steps[node.index()].push_back({read + 1, steps[node.index()].back().cores + by});
    for (std::size_t n = 0; n < steps.size(); ++n) {
        const std::int64_t cores = (ranges::upper_bound(steps[n], position_, {}, &CoresOfSystem::Step::position) - 1)->cores;
        state_.nodes[n].busyCores = std::min(state_.nodes[n].heldCores, static_cast<std::uint32_t>(cores));
    }
}

void Replay::restoreBefore(std::size_t count) {
    position_ = checkpoints_->restore(count, state_);
    open_.clear();
    for (std::size_t i = 0; i < state_.transfers.size(); ++i) {
        const Record key = state_.transfers[i].key();
        open_.insert(key.subject, key.a, key.b, static_cast<std::uint32_t>(i));
    }
}

void Replay::fold(const Record& record) {
    if (!bounds_.fit(record)) return;
    switch (record.kind) {
        case RecordKind::taskReady: {
            TaskStatus& task = state_.tasks[record.subject];
            if (task.state == TaskState::ready || task.state == TaskState::transfer || task.state == TaskState::running) return;
            const bool placed = isQueued(task);
            if (!placed) task.node = NodeId::none();
            return moveTask(task, placed ? TaskState::transfer : TaskState::ready, record.time);
        }
        case RecordKind::taskRetry:
        case RecordKind::taskDropped: {
            TaskStatus& task = state_.tasks[record.subject];
            release(task, record.task());
            task.node = NodeId::none();
            task.lane = Record::kNone;
            if (record.kind == RecordKind::taskRetry) return moveTask(task, TaskState::retry, record.time);
            return moveTask(task, record.a == static_cast<std::uint32_t>(Reason::notNeeded) ? TaskState::done : TaskState::failed,
                            record.time);
        }
        case RecordKind::taskPlaced:
            return place(record);
        case RecordKind::computeBegin:
            return begin(record);
        case RecordKind::computeEnd:
        case RecordKind::computeFailed:
        case RecordKind::computeStopped:
            return endAttempt(record);
        case RecordKind::partHeld:
            return state_.held.hold(record);
        case RecordKind::workBegin:
        case RecordKind::workEnd:
        case RecordKind::abandonedBegin:
        case RecordKind::abandonedEnd:
            return foldWork(record);
        case RecordKind::workAdded:
            return foldAddition(record);
        case RecordKind::schedulerUp:
        case RecordKind::schedulerDown:
            state_.schedulers[record.subject] = record.kind == RecordKind::schedulerUp ? record.node() : NodeId::none();
            return;
        case RecordKind::transferBegin:
        case RecordKind::transferEnd:
        case RecordKind::transferLost:
        case RecordKind::flowBegin:
        case RecordKind::flowEnd:
            return moveBytes();
        case RecordKind::nodeDown:
        case RecordKind::nodeUp:
        case RecordKind::nodeOrdered:
        case RecordKind::nodeCordoned:
        case RecordKind::nodeSpeed:
            return foldNode(record);
        case RecordKind::linkDown:
        case RecordKind::linkUp:
        case RecordKind::linkRate:
        case RecordKind::linkLatency:
            return foldLink(state_.links, record);
        default:  // changes neither tasks nor nodes
            return;
    }
}

void Replay::moveTask(TaskStatus& task, TaskState state, Time time) {
    --state_.counts[static_cast<std::size_t>(task.state)];
    ++state_.counts[static_cast<std::size_t>(state)];
    task.state = state;
    task.since = time;
    checkpoints_->touch(static_cast<std::size_t>(&task - state_.tasks.data()));
}

// Gives back what the task holds or uses on its node.
void Replay::release(const TaskStatus& task, TaskId id) {
    if (!task.node.valid()) return;
    NodeStatus& node = state_.nodes[task.node.index()];
    const bool running = task.state == TaskState::running;
    if (!running && !isQueued(task)) return;
    if (!running) --node.queued;
    if (!holdsSlot(task, node)) return;
    const std::uint32_t cores = lanesTogether(*graph_, *platform_, id, task.node);
    node.heldCores -= cores;
    if (running) node.busyCores -= cores;
}

void Replay::place(const Record& record) {
    TaskStatus& task = state_.tasks[record.subject];
    if (task.state == TaskState::running) return;  // a second attempt shows when it begins
    NodeStatus& node = state_.nodes[record.a];
    release(task, record.task());
    task.node = record.node();
    task.lane = record.b;
    task.nodeLife = node.life;
    ++node.queued;
    if (task.lane != Record::kNone) node.heldCores += lanesTogether(*graph_, *platform_, record.task(), task.node);
    const bool unready = task.state == TaskState::waiting || task.state == TaskState::retry;
    moveTask(task, unready ? task.state : TaskState::transfer, unready ? task.since : record.time);
}

void Replay::use(std::span<const HeldLanes> lanes, bool taken) {
    for (const HeldLanes& held : lanes) {
        NodeStatus& node = state_.nodes[held.node.index()];
        const std::uint32_t change = taken ? held.lanes : 0 - held.lanes;
        node.heldCores += change;
        node.busyCores += change;
    }
}

void Replay::begin(const Record& record) {
    TaskStatus& task = state_.tasks[record.subject];
    NodeStatus& node = state_.nodes[record.a];
    ++task.attempts;
    const std::uint32_t cores = lanesTogether(*graph_, *platform_, record.task(), record.node());
    const bool runs = task.state == TaskState::running;
    const bool beside = runs && holdsSlot(task, state_.nodes[task.node.index()]);
    // A trace need not say how one of the same number ended.
    if (const HeldAttempt* before = state_.held.find(record); before != nullptr && before->runs()) use(before->lanes, false);
    const HeldAttempt* other = state_.held.begin(record, beside, cores);
    if (other != nullptr) {
        use(other->lanes, true);
        if (beside) return checkpoints_->touch(record.subject);
    }
    release(task, record.task());
    task.node = record.node();
    task.nodeLife = node.life;
    task.lane = Record::kNone;
    if (other == nullptr) {
        task.lane = record.b == Record::kNone ? 0 : record.b;
        node.heldCores += cores;
        node.busyCores += cores;
    }
    moveTask(task, TaskState::running, record.time);
}

void Replay::endAttempt(const Record& record) {
    TaskStatus& task = state_.tasks[record.subject];
    const bool committed = record.kind == RecordKind::computeEnd;
    NodeId where = task.node;
    if (const HeldAttempt* other = state_.held.find(record)) {
        where = other->lanes.front().node;
        if (other->runs()) use(other->lanes, false);
        state_.held.end(record);
        if (task.state != TaskState::running) return;
    } else {
        if (task.state != TaskState::running) return;
        release(task, record.task());
        task.lane = Record::kNone;
    }
    if (committed) {
        release(task, record.task());
        if (!state_.held.empty())
            state_.held.committed(record.task(), record.time, [this](std::span<const HeldLanes> lanes) { use(lanes, false); });
        task.node = where;
        task.lane = record.b == Record::kNone ? 0 : record.b;
        ++state_.nodes[where.index()].done;
        return moveTask(task, TaskState::done, record.time);
    }
    if (task.lane != Record::kNone) return checkpoints_->touch(record.subject);
    const HeldAttempt* next = state_.held.empty() ? nullptr : state_.held.running(record.task());
    if (next == nullptr) return moveTask(task, TaskState::failed, record.time);
    task.node = next->lanes.front().node;
    checkpoints_->touch(record.subject);
}

void Replay::foldWork(const Record& record) {
    const HeldLanes lanes{record.node(), record.b, record.extra};
    const bool begins = record.kind == RecordKind::workBegin || record.kind == RecordKind::abandonedBegin;
    if (begins ? state_.work.begin(record) : state_.work.end(record).has_value()) use({&lanes, 1}, begins);
}

// The size of the piece is the graph's: the record's may be anything in a loaded trace.
void Replay::foldAddition(const Record& record) {
    if (state_.tasks[record.subject].state != TaskState::notAdded) return;
    const Addition& piece = *graph_->additionOf(record.task());
    for (TaskStatus& task : std::span(state_.tasks).subspan(piece.firstTask.index(), piece.tasks))
        if (task.state == TaskState::notAdded) moveTask(task, TaskState::waiting, record.time);
}

// By the record at the position.
void Replay::moveBytes() {
    const std::optional<ActiveTransfer> arrived = foldTransfer(*trace_, position_, state_.transfers, open_);
    if (!arrived || (arrived->isFlow() && arrived->from == arrived->to)) return;
    const double bytes = arrived->isFlow() ? arrived->flow.bytes : graph_->dataBytes(arrived->data);
    state_.nodes[arrived->from.index()].bytesOut += bytes;
    state_.nodes[arrived->to.index()].bytesIn += bytes;
}

void Replay::foldNode(const Record& record) {
    NodeStatus& node = state_.nodes[record.subject];
    if (record.kind == RecordKind::nodeSpeed) {
        node.speedFactor = static_cast<double>(record.a) / 1e6;
        return;
    }
    node.cordoned = record.kind == RecordKind::nodeCordoned && static_cast<Reason>(record.a) != Reason::none;
    if (record.kind == RecordKind::nodeCordoned) return;
    const bool up = record.kind == RecordKind::nodeUp;
    if (!up) node.down = downCauseOf(record);
    if (node.up == up) return;
    node.up = up;
    if (up) return;
    state_.held.nodeDown(NodeId(record.subject), record.time,
                         [this](TaskId, std::span<const HeldLanes> lanes) { use(lanes, false); });
    state_.work.nodeDown(NodeId(record.subject));
    // Slots of the old life are free at once, whether the attempts' ends are recorded before or after this.
    ++node.life;
    node.crashes += isNodeFailure(record) ? 1 : 0;
    node.busyCores = 0;
    node.heldCores = 0;
}

}  // namespace loom
