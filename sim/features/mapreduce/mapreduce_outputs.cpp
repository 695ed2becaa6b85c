#include "sim/features/mapreduce/mapreduce_outputs.h"

#include <algorithm>

#include "core/base/function.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

// ShuffleSchedulerImpl of Hadoop: INITIAL_PENALTY and PENALTY_GROWTH_RATE; mapreduce.reduce.shuffle.retry-delay.max.ms. s.
constexpr double kFetchPenalty = 10, kFetchPenaltyGrowth = 1.3, kMaxFetchPenalty = 60;
// mapreduce.reduce.shuffle.max-fetch-failures-fraction.
constexpr double kFetchFailureShare = 0.5;
// mapreduce.task.timeout, s.
constexpr double kMapReduceTaskTimeout = 600;

}  // namespace

MapReduceOutputs::MapReduceOutputs(MapReduceBoard& board, const MapReduceWorkers& workers, Function<void(TaskId)> redo)
    : board_(board), runtime_(board.runtime), workers_(workers), redo_(std::move(redo)) {}

void MapReduceOutputs::add(TaskId map, NodeId node) {
    const MapReduceTask& task = board_.chain.tasks[map.index()];
    const MapReduceStage& stage = board_.chain.stages[task.stage];
    board_.jobs[stage.job].shuffles[task.stage - board_.chain.jobs[stage.job].stages.first].registerOutput(
        map.value - stage.tasks.first, node, task.output);
}

void MapReduceOutputs::lose(NodeId node, MapReduceRule rule) {
    for (const std::uint32_t job : board_.active) lose(job, node, rule, {});
}

void MapReduceOutputs::lose(std::uint32_t job, NodeId node, MapReduceRule rule, std::initializer_list<double> amounts) {
    MapReduceJobState& state = board_.jobs[job];
    const MapReduceSideState& reduces = state.sides[kReduceSide];
    reports_.erase({job, node});
    const bool allNeeded = !reduces.queue || reduces.queued > 0 ||
                           ranges::any_of(reduces.running, [this](AttemptId each) { return workers_.hasYetToFetch(each); });
    for (std::uint32_t s = 0; s < state.shuffles.size(); ++s) {
        for (const std::uint32_t number : state.shuffles[s].unregisterOn(node)) {
            const TaskId map(board_.chain.stages[board_.chain.jobs[job].stages.first + s].tasks.first + number);
            if (rule == MapReduceRule::lostByFetches) board_.tasks[map.index()].failedOn.push_back(node);
            if (allNeeded || state.shuffles[s].isAwaited(number)) {
                runtime_.because(rule, map, node, amounts);
                redo_(map);
            } else {
                runtime_.because(MapReduceRule::lostUnneeded, map, node);
                state.unneeded.push_back(map);
            }
        }
    }
}

void MapReduceOutputs::needAll(TaskId reduce) {
    for (const TaskId map : std::exchange(board_.jobs[board_.jobOf(reduce)].unneeded, {})) {
        runtime_.because(MapReduceRule::neededAgain, map, {}, {}, reduce.value);
        redo_(map);
    }
}

bool MapReduceOutputs::fetchFailed(AttemptId attempt, std::uint32_t shuffle, const FetchFailure& failure) {
    const AttemptFacts& facts = runtime_.facts(attempt);
    const std::uint32_t job = board_.jobOf(facts.task);
    Trouble& trouble = troubles_[attempt];
    if (const double fetched = workers_.fetched(attempt); fetched > trouble.fetched) {
        trouble.fetched = fetched;
        trouble.since = runtime_.now();
    }
    // The timeout outlasts the time in which a dead holder is noticed.
    if ((runtime_.now() - trouble.since).seconds() > board_.settings.expiry + kMapReduceTaskTimeout) return false;

    double penalty = kFetchPenalty;
    for (std::uint32_t left = ++trouble.failures[failure.from]; left > 0 && penalty < kMaxFetchPenalty; --left)
        penalty = std::min(penalty * kFetchPenaltyGrowth, kMaxFetchPenalty);
    runtime_.because(MapReduceRule::fetchFailed, facts.task, facts.node, {static_cast<double>(failure.maps.size()), penalty},
                     failure.from.value);
    runtime_.pause(attempt, Time::fromSeconds(penalty), [this, attempt, job, shuffle, from = failure.from] {
        board_.jobs[job].shuffles[shuffle].retry(attempt, from);
    });
    report(job, failure.from);
    return true;
}

// JobImpl.TaskAttemptFetchFailureTransition, counted for all outputs of a node together.
void MapReduceOutputs::report(std::uint32_t job, NodeId from) {
    if (board_.settings.fetchFailures == 0 || !board_.hasMaster()) return;
    const double reports = ++reports_[{job, from}];
    const double fetching = board_.jobs[job].fetching;
    if (reports >= board_.settings.fetchFailures && reports >= kFetchFailureShare * fetching)
        lose(job, from, MapReduceRule::lostByFetches, {reports, fetching});
}

}  // namespace loom
