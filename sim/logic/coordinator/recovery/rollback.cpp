#include "sim/logic/coordinator/recovery/rollback.h"

#include <cassert>

#include "core/base/ranges.h"

namespace loom {

// Stops the attempts of a running task, and takes a running or placed one off its nodes.
void Rollback::vacate(TaskId task, Reason reason, Context& context) {
    const bool runs = tasks_.is(task, TaskStage::running);
    if (runs) {
        speculation_.cancel(task, reason, context);
        launcher_.stop(launcher_.primary(task), reason, context);
    }
    if (!runs && !tasks_.is(task, TaskStage::placed)) return;
    allocator_.leave(task);
    channel_.tell(runs ? TaskNews::What::failed : TaskNews::What::takenOff, task, context);
}

void Rollback::takeBack(TaskId task, Reason reason, Context& context) {
    const TaskStage stage = tasks_[task].stage;
    assert(stage == TaskStage::ready || stage == TaskStage::placed || stage == TaskStage::running ||
           stage == TaskStage::committed);
    vacate(task, reason, context);
    if (stage == TaskStage::committed) channel_.tell(TaskNews::What::undone, task, context);
    // A planned task whose time had not come only moves: there is nothing to do again.
    if (stage != TaskStage::placed || tasks_[task].unmet == 0) tasks_.noteRetry(task, reason, context);
    tasks_.block(task);
    disturbance_.addTask(task);
}

void Rollback::uncommit(TaskId task, Reason reason, Context& context) {
    assert(tasks_.is(task, TaskStage::committed));
    takeBack(task, reason, context);
    for (const TaskId child : setup_.graph.successors(task)) disturbance_.addTask(child);
}

void Rollback::withdraw(TaskId task, Reason reason, Context& context) {
    assert(tasks_[task].stage <= TaskStage::running);
    vacate(task, reason, context);
    tasks_.block(task);
    channel_.markChanged();
    if (!setup_.gangs.has(task)) return;
    stopGang(setup_.gangs.of(task), context);
    disturbance_.addTask(task);
}

void Rollback::stopGang(GangId gang, Context& context) {
    for (const TaskId task : setup_.gangs.members(gang))
        if (tasks_.is(task, TaskStage::running)) takeBack(task, Reason::notTogether, context);
}

void Rollback::restartGraph(Reason reason, Context& context) {
    for (std::size_t t = 0; t < tasks_.known(); ++t) {
        const TaskId task(t);
        const bool hasBegun = tasks_.is(task, TaskStage::running) || tasks_.is(task, TaskStage::committed);
        if (hasBegun) tasks_.countLoss(task);
        if (hasBegun || tasks_.is(task, TaskStage::placed))
            takeBack(task, reason, context);
        else
            disturbance_.deferTask(task);
    }
    assert(tasks_.done() == tasks_.dropped());
    checkpointer_.forgetAll(context);
    mover_.cancelTransfers(NodeId::none(), reason, context);
    for (std::size_t n = 0; n < setup_.platform.nodeCount(); ++n) mover_.forgetNode(NodeId(n), context);
}

// --- coordinated checkpoints ---

void Rollback::advanceCheckpoints(Context& context) {
    if (checkpointer_.isCoordinated()) {
        const auto isLostForGood = [this](TaskId task) { return tasks_.waits(task); };
        if (ranges::any_of(checkpointer_.takeCutOff(disturbance_.nodes(), context.now()), isLostForGood))
            restoreCheckpoint(context);
        if (checkpointer_.isGathered()) checkpointer_.saveTogether(saveOutputs(context), context);
        if (checkpointer_.isWritten()) {
            const auto any = [this](DataTable::Presence presence) {
                return ranges::any_of(checkpointer_.outputs(), [&](DataId data) {
                    return mover_.locations().presence(data, checkpointer_.commonKeeper()) == presence;
                });
            };
            if (!any(DataTable::Presence::underWay)) checkpointer_.goOnTogether(!any(DataTable::Presence::absent), context);
        }
    }
    checkpointer_.goOn(context);
}

// Sends to the keeper what was made since the last checkpoint and is still to be read. Without a keeper that is left to lineage.
std::vector<DataId> Rollback::saveOutputs(Context& context) {
    std::vector<DataId> kept;
    const NodeId keeper = checkpointer_.commonKeeper();
    if (!keeper.valid()) return kept;
    const DataTable& locations = mover_.locations();
    const auto isToCome = [this](TaskId task) {
        return tasks_.waits(task) || tasks_.is(task, TaskStage::running) || tasks_.is(task, TaskStage::absent);
    };
    for (const TaskId task : checkpointer_.throughSinceSaving()) {
        if (!tasks_.is(task, TaskStage::committed)) continue;
        for (const DataId data : setup_.graph.outputs(task)) {
            if (!locations.exists(data) || ranges::none_of(setup_.graph.consumers(data), isToCome)) continue;
            kept.push_back(data);
            if (allocator_.bookings().isAlive(keeper) && locations.presence(data, keeper) == DataTable::Presence::absent)
                mover_.fetch(data, keeper, context);
        }
    }
    return kept;
}

void Rollback::restoreCheckpoint(Context& context) {
    assert(checkpointer_.isCoordinated());
    for (const TaskId task : checkpointer_.rollBack(context)) {
        if (tasks_.is(task, TaskStage::committed))
            uncommit(task, Reason::rolledBack, context);
        else if (tasks_.is(task, TaskStage::running))
            takeBack(task, Reason::rolledBack, context);
    }
    disturbance_.addRollback();
}

}  // namespace loom
