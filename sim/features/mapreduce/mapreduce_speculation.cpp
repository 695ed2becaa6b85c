#include "sim/features/mapreduce/mapreduce_speculation.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/function.h"
#include "core/features/mapreduce/mapreduce_messages.h"

namespace loom {

namespace {

// TaskInProgress of Hadoop 1: SPECULATIVE_GAP, and SPECULATIVE_LAG in s.
constexpr double kSpeculativeGap = 0.2, kSpeculativeLag = 60;
// StartEndTimesBase: MINIMUM_COMPLETE_PROPORTION_TO_SPECULATE.
constexpr double kSpeculatorLeastDone = 0.05;
// mapreduce.job.speculative.minimum-allowed-tasks, .speculative-cap-total-tasks and .speculative-cap-running-tasks.
constexpr double kSpeculatorLeastCap = 10, kSpeculatorCapOfAll = 0.01, kSpeculatorCapOfRunning = 0.1;
// mapreduce.job.speculative.retry-after-no-speculate and .retry-after-speculate, s.
constexpr double kSpeculatorIdlePause = 1, kSpeculatorBusyPause = 15;
// An attempt has no estimate before its first report: Task.PROGRESS_INTERVAL, s.
constexpr double kSpeculatorFirstReport = 3;
// LegacyTaskRuntimeEstimator divides the time so far by the progress, but by no less than this.
constexpr double kSpeculatorLeastProgress = 1e-4;
// While no attempt begins or ends, scans thin out to this share of the quiet time, so that tasks of months cost few.
constexpr double kQuietScanShare = 1e-3;

}  // namespace

MapReduceSpeculator::MapReduceSpeculator(MapReduceBoard& board, MapReduceWorkers& workers, Function<void(TaskId)> backUp)
    : board_(board), runtime_(board.runtime), workers_(workers), backUp_(std::move(backUp)) {}

bool MapReduceSpeculator::applies(std::uint32_t job, MapReduceSide side) const {
    const MapReduceSideState& state = board_.jobs[job].sides[side];
    return (side == kMapSide ? board_.settings.speculatesMaps : board_.settings.speculatesReduces) && state.queue &&
           state.waiting() == 0 && board_.hasMaster();
}

bool MapReduceSpeculator::runsAlone(TaskId task) const {
    return board_.tasks[task.index()].queued == MapReduceTaskState::Queued::no && runtime_.runningOf(task).size() == 1;
}

void MapReduceSpeculator::watch(std::uint32_t job) {
    const MapReduceSpeculation rule = board_.settings.speculation;
    lastChange_ = runtime_.now();
    if (rule == MapReduceSpeculation::gap || rule == MapReduceSpeculation::estimate) scan(job);
}

void MapReduceSpeculator::review(TaskId task) {
    lastChange_ = runtime_.now();
    const MapReduceStage& stage = board_.chain.stageOf(task);
    if (board_.settings.speculation != MapReduceSpeculation::remaining) return;
    MapReduceSideState& side = board_.sideOf(task);
    const std::uint32_t tasks = board_.chain.jobOf(task).tasks(stage.side).count;
    const bool closing = applies(stage.job, stage.side) && side.done > 0 &&
                         tasks - side.done <= std::ceil(board_.settings.backupShare * tasks - 1e-9);
    if (std::exchange(side.closing, closing) && closing) return backUpRemaining(task);
    if (!closing) return;
    for (const AttemptId attempt : side.running) backUpRemaining(runtime_.facts(attempt).task);
}

void MapReduceSpeculator::backUpRemaining(TaskId task) {
    if (!runsAlone(task)) return;
    const double tasks = board_.chain.jobOf(task).tasks(board_.chain.stageOf(task).side).count;
    runtime_.because(MapReduceRule::backupRemaining, task, {},
                     {tasks - board_.sideOf(task).done, tasks, std::ceil(board_.settings.backupShare * tasks - 1e-9)});
    backUp_(task);
}

void MapReduceSpeculator::scan(std::uint32_t job) {
    if (!board_.jobs[job].sides[kMapSide].queue) return;
    const bool byGap = board_.settings.speculation == MapReduceSpeculation::gap;
    bool launched = false;
    for (const MapReduceSide side : {kMapSide, kReduceSide}) {
        if (!applies(job, side)) continue;
        if (byGap) scanForGaps(job, side);
        if (!byGap && scanForGain(job, side)) launched = true;
    }
    const double pause = std::max(launched ? kSpeculatorBusyPause : kSpeculatorIdlePause,
                                  (runtime_.now() - lastChange_).seconds() * kQuietScanShare);
    runtime_.after(
        Time::fromSeconds(pause), [this, job] { scan(job); }, true);
}

// TaskInProgress.hasSpeculativeTask. The mean is of all tasks of the side, those that are done too.
void MapReduceSpeculator::scanForGaps(std::uint32_t job, MapReduceSide side) {
    const MapReduceSideState& state = board_.jobs[job].sides[side];
    double mean = state.done;
    for (const AttemptId attempt : state.running) {
        const std::vector<AttemptId> both = runtime_.runningOf(runtime_.facts(attempt).task);
        if (attempt != both.front()) continue;
        const double first = workers_.progress(attempt);
        mean += std::max(first, workers_.progress(both.back()));
    }
    mean /= board_.chain.jobs[job].tasks(side).count;
    for (const AttemptId attempt : state.running) {
        const AttemptFacts& facts = runtime_.facts(attempt);
        const double age = (runtime_.now() - facts.begun).seconds(), progress = workers_.progress(attempt);
        if (age < kSpeculativeLag || mean - progress < kSpeculativeGap || !runsAlone(facts.task) || board_.skips(facts.task))
            continue;
        runtime_.because(MapReduceRule::backupGap, facts.task, facts.node, {age, progress, mean});
        backUp_(facts.task);
    }
}

// DefaultSpeculator.maybeScheduleASpeculation: at most one, and none while a request for a container is open.
bool MapReduceSpeculator::scanForGain(std::uint32_t job, MapReduceSide side) {
    const MapReduceSideState& state = board_.jobs[job].sides[side];
    const double tasks = board_.chain.jobs[job].tasks(side).count;
    if (state.queued > 0 || state.done == 0 || state.done < kSpeculatorLeastDone * tasks) return false;
    const double fresh = state.seconds / state.timed;
    double doubled = 0, maxLeft = fresh;
    AttemptId best;
    for (const AttemptId attempt : state.running) {
        const AttemptFacts& facts = runtime_.facts(attempt);
        const double age = (runtime_.now() - facts.begun).seconds();
        const double left = age / std::max(kSpeculatorLeastProgress, workers_.progress(attempt)) - age;
        if (!runsAlone(facts.task)) {
            doubled += 0.5;
        } else if (age >= kSpeculatorFirstReport && left > maxLeft) {
            maxLeft = left;
            best = attempt;
        }
    }
    const double running = static_cast<double>(state.running.size()) - doubled;
    const double cap =
        std::floor(std::max({kSpeculatorLeastCap, kSpeculatorCapOfAll * tasks, kSpeculatorCapOfRunning * running}));
    if (!best.valid() || doubled >= cap) return false;
    const AttemptFacts& facts = runtime_.facts(best);
    runtime_.because(MapReduceRule::backupEstimate, facts.task, facts.node, {workers_.progress(best), maxLeft, fresh});
    backUp_(facts.task);
    return true;
}

}  // namespace loom
