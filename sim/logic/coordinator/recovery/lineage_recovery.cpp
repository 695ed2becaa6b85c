#include "sim/logic/coordinator/recovery/lineage_recovery.h"

#include <algorithm>
#include <cassert>
#include <optional>
#include <queue>
#include <set>

#include "sim/logic/hosting/store_port.h"

namespace loom {

namespace {

// Why a task that has not begun leaves a node that is not up for that reason.
Reason whyTakenOff(Reason ofNode) { return isAnnounced(ofNode) || ofNode == Reason::suspected ? ofNode : Reason::nodeCrashed; }

}  // namespace

void LineageRecovery::recover(Context& context) {
    assert(disturbance_.isPending());
    speculation_.cancelWaiting(disturbance_);
    rerunLostProducers(context);
    disturbance_.sort();
    const std::vector<TaskId> miscounted(disturbance_.tasks().begin(), disturbance_.tasks().end());
    addTouchedTasks();
    recount(miscounted, context);
    if (setup_.planned) plan_.replan(context);
    for (const TaskId task : disturbance_.tasks()) {
        if (!tasks_.is(task, TaskStage::placed)) continue;
        assert(allocator_.isUp(tasks_[task].node));
        if (!tasks_[task].told) continue;
        tasks_.awaitInputs(task, mover_.fetchInputs(task, tasks_[task].node, context));
        if (setup_.queued && tasks_[task].missing == 0) candidates_.offer(task);
    }
    if (!setup_.queued) offerHeads();
    disturbance_.clear();
}

// An output that is nowhere any more is left to lineage, unless no task would ever miss it.
void LineageRecovery::storedOutputLost(DataId data, bool unwritten, Context& context) {
    assert(mover_.isLost(data));
    disturbance_.deferLostCopy(data);
    disturbance_.requestRecovery();
    if (!setup_.graph.consumers(data).empty()) return;
    if (!unwritten && (tasks_.finished() || setup_.store->state(data) != FileState::lost)) return;
    rollback_.uncommit(setup_.graph.producer(data), Reason::outputLost, context);
    tasks_.countLoss(setup_.graph.producer(data));
}

// Consumers come before producers, so that the lineage is followed as far back as outputs are missing. A graph with coordinated
// checkpoints goes back to the last one first, and a graph without lineage starts again.
void LineageRecovery::rerunLostProducers(Context& context) {
    const TaskGraph& graph = setup_.graph;
    const TaskSpan order = graph.topologicalOrder();
    if (position_.empty()) {
        position_.resize(order.size());
        for (std::size_t i = 0; i < order.size(); ++i) position_[order[i].index()] = static_cast<std::uint32_t>(i);
    }
    std::priority_queue<std::uint32_t> consumers;  // positions; waiting tasks that may miss an input
    for (const TaskId task : disturbance_.tasks())
        if (tasks_.waits(task)) consumers.push(position_[task.index()]);
    for (const DataId data : disturbance_.lostCopies()) {
        if (!mover_.isLost(data)) continue;
        std::optional<std::uint32_t> last;  // one consumer is enough to want it back
        for (const TaskId consumer : graph.consumers(data))
            if (tasks_.waits(consumer)) last = std::max(last, std::optional(position_[consumer.index()]));
        if (last) consumers.push(*last);
    }
    while (!consumers.empty()) {
        const TaskId task = order[consumers.top()];
        consumers.pop();
        for (const DataId data : graph.inputs(task)) {
            if (!mover_.isLost(data)) continue;
            const TaskId producer = graph.producer(data);
            if (rollback_.canRestoreCheckpoint()) {
                tasks_.countLoss(producer);
                rollback_.restoreCheckpoint(context);
                return rerunLostProducers(context);
            }
            if (!setup_.options.recovery.lineage) {
                disturbance_.addRestart();
                return rollback_.restartGraph(Reason::rolledBack, context);
            }
            rollback_.uncommit(producer, Reason::outputLost, context);
            tasks_.countLoss(producer);
            consumers.push(position_[producer.index()]);
        }
    }
}

// Adds to the disturbance every other task that may have to move or to fetch, and sorts them.
void LineageRecovery::addTouchedTasks() {
    for (const NodeId node : disturbance_.nodes())
        for (const TaskId task : allocator_.waitingOn(node)) disturbance_.deferTask(task);
    for (const ActivityRow& transfer : disturbance_.lostTransfers())
        for (const TaskId consumer : setup_.graph.consumers(transfer.data))
            if (tasks_.is(consumer, TaskStage::placed) && tasks_[consumer].node == transfer.to) disturbance_.deferTask(consumer);
    for (const DataId data : disturbance_.servedAgain())
        for (const TaskId consumer : setup_.graph.consumers(data))
            if (tasks_.is(consumer, TaskStage::placed)) disturbance_.deferTask(consumer);
    // Unplaced tasks are announced again each time, until a node can take them.
    for (const TaskId task : plan_.unplaced())
        if (tasks_[task].unmet == 0) disturbance_.deferTask(task);
    disturbance_.sort();
}

// Counts again what the `miscounted` tasks wait for, and brings the stage of each touched task into line with its count.
void LineageRecovery::recount(std::span<const TaskId> miscounted, Context& context) {
    bool anyUnready = false;  // a task may stand among the scheduler's ready ones, and is ready no more
    auto next = miscounted.begin();
    for (const TaskId task : disturbance_.tasks()) {
        const bool countAgain = next != miscounted.end() && *next == task;
        if (countAgain) ++next;
        if (!tasks_.waits(task)) continue;
        const TaskProgress& waiting = tasks_[task];
        const bool wasDue = waiting.unmet == 0;
        if (countAgain) tasks_.recount(task);
        if (waiting.stage == TaskStage::placed) reviewPlacement(task, wasDue, context);
        if (waiting.stage == TaskStage::ready && waiting.unmet > 0) {
            tasks_.noteRetry(task, Reason::outputLost, context);
            tasks_.block(task);
            anyUnready = true;
        }
        if (waiting.stage == TaskStage::blocked && waiting.unmet == 0) tasks_.markReady(task);
    }
    assert(next == miscounted.end());
    if (!setup_.gangs.empty() && dissolveGangs(context)) {
        anyUnready = true;
        disturbance_.sort();
    }
    const auto isStale = [this](TaskId task) {
        return setup_.planned ? tasks_[task].unmet > 0 : !tasks_.is(task, TaskStage::ready);
    };
    tasks_.forgetNewlyReady(isStale);
    tasks_.forgetRepeatedlyReady();
    if (anyUnready && !setup_.planned) allocator_.view()->dropReady(isStale);
}

// Takes a placed task off its nodes if one is down, or if an online task cannot get its inputs any more.
void LineageRecovery::reviewPlacement(TaskId task, bool wasDue, Context& context) {
    const TaskProgress& placed = tasks_[task];
    const bool nodeUp = setup_.queued ? allocator_.isUp(placed.node) : allocator_.isUp(allocator_.assigned(task));
    if (nodeUp && (setup_.planned || placed.unmet == 0)) return;
    const bool wasFetching = setup_.queued ? placed.missing > 0 : allocator_.isFirstInLanes(task);
    if (wasFetching) tasks_.countLoss(task);
    allocator_.leave(task);
    channel_.tell(TaskNews::What::takenOff, task, context);
    // A planned task whose time had not come only moves: there is nothing to do again.
    if (wasDue)
        tasks_.noteRetry(task, nodeUp ? Reason::outputLost : whyTakenOff(allocator_.bookings().reason(placed.node)), context);
    tasks_.block(task);
}

// Where a member of a gang is not ready or placed any more, the others are not either. Returns whether any was taken back.
bool LineageRecovery::dissolveGangs(Context& context) {
    const GangIndex& gangs = setup_.gangs;
    std::set<GangId> broken;
    for (const TaskId task : disturbance_.tasks())
        if (gangs.has(task) && (tasks_.is(task, TaskStage::blocked) || tasks_.is(task, TaskStage::backoff)))
            broken.insert(gangs.of(task));
    bool any = false;
    for (const GangId gang : broken) {
        if (!setup_.planned) tasks_.reviewGang(gang);
        for (const TaskId task : gangs.members(gang)) {
            if (!tasks_.is(task, TaskStage::ready) && !tasks_.is(task, TaskStage::placed)) continue;
            rollback_.takeBack(task, Reason::notTogether, context);
            if (tasks_[task].unmet == 0) tasks_.markReady(task);
            any = true;
        }
    }
    return any;
}

// Offers every task that may begin on a node that the instant touched, ascending.
void LineageRecovery::offerHeads() {
    std::vector<NodeId> nodes;
    const auto touch = [&](NodeId node) {
        if (!touchedNodes_.contains(node)) nodes.push_back(node);
        touchedNodes_.set(node, true);
    };
    for (const NodeId node : disturbance_.nodes()) touch(node);
    for (const std::span<const TaskId> tasks : {candidates_.tasks(), tasks_.newlyReady(), disturbance_.tasks()})
        for (const TaskId task : tasks)
            if (tasks_.is(task, TaskStage::placed)) touch(tasks_[task].node);
    std::vector<TaskId> heads;
    for (const NodeId node : nodes) {
        touchedNodes_.set(node, false);
        for (std::uint32_t lane = 0; lane < allocator_.bookings().laneCount(node); ++lane) {
            const TaskId head = allocator_.headOf(node, lane);
            if (head.valid() && tasks_.is(head, TaskStage::placed) && tasks_[head].missing == 0) heads.push_back(head);
        }
    }
    sortUnique(heads);
    for (const TaskId head : heads) candidates_.offer(head);
}

}  // namespace loom
