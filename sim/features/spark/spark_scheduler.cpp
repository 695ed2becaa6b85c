#include "sim/features/spark/spark_scheduler.h"

#include <optional>
#include <utility>

namespace loom {

SparkScheduler::SparkScheduler(SystemRuntime& runtime, const SparkPlan& plan, const SparkExecutors& executors,
                               SparkMemory& memory, SparkShuffles& shuffles, SparkLineage& lineage)
    : runtime_(runtime),
      plan_(plan),
      settings_(plan.settings),
      executors_(executors),
      shuffles_(shuffles),
      lineage_(lineage),
      pools_(settings_.fair, plan.flow->spec.pools),
      offers_(runtime, plan, executors, pools_,
              {std::bind_front(&SparkScheduler::launch, this), std::bind_front(&SparkScheduler::unschedulable, this)}),
      runner_(runtime, plan, memory, shuffles, lineage,
              {std::bind_front(&SparkScheduler::succeeded, this),
               [this](AttemptId attempt, Reason reason) { failed(attempt, reason, true); },
               std::bind_front(&SparkScheduler::fetchFailed, this)}),
      speculation_(runtime, plan,
                   {[this](AttemptId attempt) { return runner_.inputRate(attempt); },
                    [this](SparkStageAttempt& set) {
                        pools_.review(set);
                        offers_.revive();
                    }}),
      dag_(runtime, plan, memory, shuffles, lineage,
           {std::bind_front(&SparkScheduler::submit, this), std::bind_front(&SparkScheduler::close, this)}),
      ready_(runtime.graph().taskCount()),
      lostAt_(runtime.platform().nodeCount()) {}

// Earlier attempts of the stage may have finished all its tasks since it failed.
void SparkScheduler::submit(SparkSetName name, std::uint32_t action, std::vector<TaskId> tasks) {
    name.pool = pools_.poolOf(plan_.flow->actions[action].pool);
    const RecordedStage* log = plan_.recorded(name.stage);
    const bool isLate = log != nullptr && name.attempt == 0 && log->delay > 0;
    if (!isLate && !tasks.empty()) return open(name, std::move(tasks));
    if (isLate) runtime_.because(SparkRule::stageDelayed, tasks.front(), {}, {log->delay});
    delayed_[name.stage] = runtime_.after(Time::fromSeconds(isLate ? log->delay : 0), [this, name, tasks = std::move(tasks)] {
        delayed_.erase(name.stage);
        if (tasks.empty()) return dag_.tasksDone(name.stage);
        open(name, tasks);
    });
}

void SparkScheduler::open(SparkSetName name, std::vector<TaskId> tasks) {
    const RecordedStage* log = plan_.recorded(name.stage);
    const bool spaced = log != nullptr && name.attempt == 0 && !log->spacing.empty();
    const SparkTaskSet::Rules rules{settings_.waits, settings_.legacyReset, settings_.version >= 301, spaced};
    auto set = std::make_shared<SparkStageAttempt>(name, lineage_.placesOf(name.stage, tasks), executors_.sites(), rules,
                                                   runtime_.now());
    for (std::uint32_t index = 0; index < tasks.size(); ++index)
        if (set->isPending(index)) markReady(tasks[index]);
    set->tasks = std::move(tasks);
    set->submittedAt = losses_;
    pools_.review(*set);
    sets_[name.stage] = std::move(set);
    offers_.revive();
}

void SparkScheduler::close(std::uint32_t stage, bool kill) {
    if (const auto timer = delayed_.extract(stage)) runtime_.cancel(timer.mapped());
    if (const auto set = sets_.extract(stage)) {
        set.mapped()->close();
        pools_.review(*set.mapped());
        speculation_.closed(*set.mapped());
    }
    for (std::uint32_t t = 0; t < plan_.stages[stage].tasks && kill; ++t)
        for (const AttemptId attempt : runtime_.runningOf(plan_.stages[stage].task(t))) {
            runtime_.stop(attempt, Reason::notNeeded);
            forget(attempt);
            offers_.revive();
        }
}

void SparkScheduler::markReady(TaskId task) {
    if (!ready_[task.index()]) runtime_.ready(task);
    ready_[task.index()] = true;
}

void SparkScheduler::launch(SparkStageAttempt& set, const SparkTaskSet::Launch& launch, NodeId node) {
    const TaskId task = set.tasks[launch.index];
    const AttemptId attempt = runner_.launch(task, node);
    ready_[task.index()] = false;
    attempts_[attempt] = {sets_.at(set.name().stage), launch.index, launch.speculative};
    pools_.taskStarted(set);
    speculation_.started(set, attempt, launch.index);
    if (set.isHeld(launch.index + 1) && runtime_.facts(attempt).number == 0)
        admitAsLogged(sets_.at(set.name().stage), launch.index + 1);
}

void SparkScheduler::admitAsLogged(const std::shared_ptr<SparkStageAttempt>& set, std::uint32_t index) {
    const double spacing = plan_.recorded(set->name().stage)->spacing[index];
    const auto admit = [this, set, index] {
        set->admit(index, runtime_.now());
        if (set->isPending(index)) markReady(set->tasks[index]);
    };
    if (spacing <= 0) return admit();
    runtime_.because(SparkRule::taskDelayed, set->tasks[index], {}, {spacing});
    runtime_.after(Time::fromSeconds(spacing), [this, set, admit] {
        admit();
        pools_.review(*set);
        offers_.revive();
    });
}

SparkScheduler::Attempt SparkScheduler::forget(AttemptId attempt) {
    Attempt row = std::move(attempts_.extract(attempt).mapped());
    runner_.forget(attempt);
    row.set->ended(row.index, runtime_.now());
    pools_.taskEnded(*row.set);
    pools_.review(*row.set);
    speculation_.ended(*row.set, attempt);
    return row;
}

// The slot is offered before the stages hear of it, as the DAGScheduler has a thread of its own.
void SparkScheduler::succeeded(AttemptId attempt, double inputBytes) {
    const AttemptFacts facts = runtime_.facts(attempt);
    const std::uint32_t stage = plan_.stageOf(facts.task);
    const std::vector<AttemptId> running = runtime_.runningOf(facts.task);
    const Attempt& row = attempts_.at(attempt);
    if (row.speculative) runtime_.because(SparkRule::copyWon, facts.task, facts.node, {(runtime_.now() - facts.begun).seconds()});
    for (const AttemptId other : running)
        if (const AttemptFacts& loser = runtime_.facts(other); other != attempt)
            runtime_.because(SparkRule::rivalKilled, facts.task, facts.node, {(runtime_.now() - loser.begun).seconds()},
                             loser.node.value);
    speculation_.succeeded(*row.set, attempt, inputBytes);
    runtime_.commit(attempt);
    ready_[facts.task.index()] = false;
    if (plan_.shuffles(stage)) shuffles_.add(stage, plan_.indexOf(facts.task), facts.node);

    const auto found = sets_.find(stage);
    const std::shared_ptr<SparkStageAttempt> current = found == sets_.end() ? nullptr : found->second;
    if (const std::optional<std::uint32_t> index = current ? current->find(facts.task) : std::nullopt) {
        current->done(*index);
        pools_.review(*current);
    }
    for (const AttemptId each : running) forget(each);
    for (const AttemptId each : running) offers_.offer(runtime_.facts(each).node);
    if (current && current->isComplete()) dag_.tasksDone(stage);
}

void SparkScheduler::runAgain(TaskId task, Reason reason, std::uint32_t failures) {
    if (runtime_.runningOf(task).empty() && !ready_[task.index()])
        runtime_.again(task, reason, static_cast<std::uint16_t>(failures));
    const auto set = sets_.find(plan_.stageOf(task));
    if (set == sets_.end()) return;
    if (const std::optional<std::uint32_t> index = set->second->find(task); index && set->second->isPending(*index))
        markReady(task);
}

void SparkScheduler::failed(AttemptId attempt, Reason reason, bool counts) {
    const AttemptFacts facts = runtime_.facts(attempt);
    runtime_.stop(attempt, reason);
    const Attempt row = forget(attempt);
    if (!counts)
        runtime_.because(SparkRule::taskLost, facts.task, facts.node, {static_cast<double>(settings_.maxFailures)});
    else if (row.set->isClosed())
        runtime_.because(SparkRule::failedLate, facts.task, facts.node);
    else
        countFailure(row, facts.task, facts.node);
    if (runtime_.finished()) return;
    runAgain(facts.task, reason, row.set->failures(row.index));
    offers_.revive();
}

void SparkScheduler::countFailure(const Attempt& attempt, TaskId task, NodeId node) {
    const std::uint32_t failures = attempt.set->countFailure(attempt.index);
    if (failures >= settings_.maxFailures) {
        runtime_.because(SparkRule::taskAborted, task, node, {static_cast<double>(failures)});
        return dag_.abort(plan_.stageOf(task),
                          Message("task %1 has failed as often as it may (%2, 'maxFailures' of spark), last on %3",
                                  {runtime_.graph().name(task), failures, runtime_.platform().node(node).name}));
    }
    runtime_.because(SparkRule::taskFailed, task, node,
                     {static_cast<double>(failures), static_cast<double>(settings_.maxFailures)});
    if (!settings_.excludeOnFailure) return;
    runtime_.because(SparkRule::excludedForTask, task, node);
    if (const std::size_t tasks = attempt.set->exclude(attempt.index, node); tasks == SparkTaskSet::kFailedTasksThatExclude)
        runtime_.because(SparkRule::excludedForStage, task, node, {static_cast<double>(tasks)});
}

void SparkScheduler::unschedulable(const SparkStageAttempt& set, std::uint32_t index) {
    const TaskId task = set.tasks[index];
    runtime_.because(SparkRule::unschedulable, task, {}, {static_cast<double>(executors_.count())});
    dag_.abort(set.name().stage,
               Message("task %1 is excluded from every executor ('excludeOnFailure' of spark)", {runtime_.graph().name(task)}));
}

void SparkScheduler::fetchFailed(AttemptId attempt, const SparkFetchFailure& failure) {
    const AttemptFacts facts = runtime_.facts(attempt);
    runtime_.stop(attempt, Reason::fetchFailed);
    const Attempt row = forget(attempt);
    const bool counts = dag_.fetchFailed(facts.task, row.set->name().attempt);
    if (runtime_.finished()) return;
    runAgain(facts.task, Reason::fetchFailed, row.set->failures(row.index));
    offers_.revive();
    if (!counts || !failure.from.valid()) return;
    if (lostAt_[failure.from.index()] <= row.set->submittedAt) {
        const std::size_t lost = unregisterOn(failure.from).size();
        if (lost > 0) runtime_.because(SparkRule::outputsUnregistered, facts.task, failure.from, {static_cast<double>(lost)});
    } else if (shuffles_.registered(failure.stage).node(failure.map) == failure.from) {
        shuffles_.unregister(failure.stage, failure.map);
    }
}

std::vector<TaskId> SparkScheduler::unregisterOn(NodeId node) {
    lostAt_[node.index()] = ++losses_;
    return shuffles_.unregisterOn(node);
}

void SparkScheduler::executorChanged(NodeId node) {
    for (const auto& [stage, set] : sets_) executors_.has(node) ? set->executorAdded() : set->executorLost(node);
    offers_.executorChanged(node);
}

// A stage that still runs makes its lost outputs again at once; those of the others wait until somebody misses them.
void SparkScheduler::executorLost(NodeId node, bool outputsLost) {
    runner_.executorLost(node);
    if (!outputsLost) return;
    for (const TaskId task : unregisterOn(node)) {
        const auto set = sets_.find(plan_.stageOf(task));
        const std::optional<std::uint32_t> index = set == sets_.end() ? std::nullopt : set->second->find(task);
        if (!index) continue;
        dag_.redo(task);
        set->second->reopen(*index, runtime_.now());
        pools_.review(*set->second);
        markReady(task);
    }
    offers_.revive();
}

}  // namespace loom
