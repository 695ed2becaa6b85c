#include "sim/features/mapreduce/mapreduce_board.h"

#include <utility>

#include "core/features/mapreduce/mapreduce_messages.h"

namespace loom {

namespace {

// "More than one failure on a particular record" (Dean, Ghemawat 2004, section 4.6); mapreduce.task.skip.start.attempts.
constexpr std::uint16_t kFailuresOfBadRecord = 2;

}  // namespace

MapReduceBoard::MapReduceBoard(SystemRuntime& system)
    : runtime(system),
      plan(static_cast<const MapReducePlan&>(system.plan())),
      chain(plan.chain),
      settings(plan.settings),
      jobs(chain.jobs.size()),
      tasks(chain.tasks.size()),
      master(settings.master) {}

bool MapReduceBoard::skips(TaskId task) const {
    return settings.skipBadRecords && tasks[task.index()].badRecords >= kFailuresOfBadRecord;
}

void MapReduceBoard::enqueue(TaskId task, MapReduceTaskState::Queued as, std::vector<NodeId> preferred) {
    dequeue(task);
    const bool backup = as == MapReduceTaskState::Queued::backup;
    const std::uint32_t cores = chain.flow->spec.taskCores;
    MapReduceSideState& side = sideOf(task);
    side.queue.value().add(task, backup ? 2 : tasks[task.index()].failures == 0 ? 1 : 0, {cores, cores}, std::move(preferred));
    tasks[task.index()].queued = as;
    ++side.queued;
    side.backupsQueued += backup ? 1 : 0;
    ++queued[chain.stageOf(task).side];
    fresh.push_back(task);
    news = true;
}

MapReduceTaskState::Queued MapReduceBoard::dequeue(TaskId task) {
    const MapReduceTaskState::Queued was = std::exchange(tasks[task.index()].queued, MapReduceTaskState::Queued::no);
    if (was == MapReduceTaskState::Queued::no) return was;
    MapReduceSideState& side = sideOf(task);
    side.queue.value().remove(task);
    --side.queued;
    side.backupsQueued -= was == MapReduceTaskState::Queued::backup ? 1 : 0;
    --queued[chain.stageOf(task).side];
    return was;
}

void MapReduceBoard::countDone(TaskId task, int step) {
    const MapReduceSide side = chain.stageOf(task).side;
    sideOf(task).done += static_cast<std::uint32_t>(step);
    runtime.gauge(side == kMapSide ? MapReduceGauge::mapsDone : MapReduceGauge::reducesDone, done_[side] += step);
}

}  // namespace loom
