#include "sim/features/spark/spark_dag.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/spark/system/spark_messages.h"

namespace loom {

namespace {

constexpr Time kSparkResubmitWait = Time::fromNanoseconds(200'000'000);  // DAGScheduler.RESUBMIT_TIMEOUT
// A loop of n jobs skips n^2 / 2 stages. Each job names the nearest ones only.
constexpr std::size_t kSparkMaxSkipped = 100;

}  // namespace

SparkDag::SparkDag(SystemRuntime& runtime, const SparkPlan& plan, SparkMemory& memory, SparkShuffles& shuffles,
                   const SparkLineage& lineage, Calls calls)
    : runtime_(runtime),
      plan_(plan),
      memory_(memory),
      shuffles_(shuffles),
      lineage_(lineage),
      calls_(std::move(calls)),
      stages_(plan.stages.size()),
      jobs_(plan.jobs.size()) {
    for (std::uint32_t s = 0; s < stages_.size(); ++s)
        stages_[s].users = static_cast<std::uint32_t>(plan.stages[s].children.size());
    for (std::uint32_t action = 0; action < jobs_.size(); ++action) {
        ++stages_[plan.flow->lastStages[action]].users;
        for (const std::uint32_t earlier : plan.flow->actions[action].after) {
            jobs_[earlier].followers.push_back(action);
            ++jobs_[action].awaited;
        }
    }
}

void SparkDag::start() {
    for (std::uint32_t action = 0; action < jobs_.size(); ++action)
        if (jobs_[action].awaited == 0) planJob(action);
}

bool SparkDag::isAvailable(std::uint32_t stage) const {
    return plan_.shuffles(stage) ? shuffles_.registered(stage).complete() : stages_[stage].hasResult;
}

std::uint32_t SparkDag::missingOf(std::uint32_t stage) const {
    if (plan_.shuffles(stage)) return shuffles_.registered(stage).missing();
    std::uint32_t missing = 0;
    for (std::uint32_t t = 0; t < plan_.stages[stage].tasks; ++t)
        missing += runtime_.isCommitted(plan_.stages[stage].task(t)) ? 0 : 1;
    return missing;
}

void SparkDag::planJob(std::uint32_t action) {
    const DataflowAction& job = plan_.flow->actions[action];
    runtime_.after(std::max(Time::fromSeconds(job.pause), Time::fromSeconds(job.submit) - runtime_.now()),
                   [this, action] { submitJob(action); });
}

void SparkDag::submitJob(std::uint32_t action) {
    jobs_[action].number = submitted_++;
    jobs_[action].active = true;
    runtime_.job(action, StageChange::submitted);
    noteSkipped(action);
    const std::uint32_t last = plan_.flow->lastStages[action];
    if (isAvailable(last)) return endJob(action);
    stages_[last].jobs.push_back(action);
    submit(last, action);
}

// Children have greater numbers than their parents, so it is known of each stage whether it runs by the time it is the greatest.
void SparkDag::noteSkipped(std::uint32_t action) {
    std::set<std::uint32_t> reached{plan_.flow->lastStages[action]}, wanted = reached;
    for (std::size_t skipped = 0; !reached.empty() && skipped < kSparkMaxSkipped;) {
        const std::uint32_t stage = *reached.rbegin();
        reached.erase(stage);
        if (!plan_.shuffles(stage) && isAvailable(stage)) continue;  // a result that the driver has is no stage of this job
        reached.insert(plan_.flow->stages[stage].parents.begin(), plan_.flow->stages[stage].parents.end());
        if (wanted.contains(stage) && !isAvailable(stage)) {
            for (const std::uint32_t parent : lineage_.neededParents(stage)) wanted.insert(parent);
            continue;
        }
        ++skipped;
        if (isAvailable(stage))
            runtime_.because(SparkRule::stageSkipped, firstOf(stage), {}, {static_cast<double>(plan_.stages[stage].tasks)},
                             action);
        else
            runtime_.because(SparkRule::stageBehindCache, firstOf(stage), {}, {}, action);
    }
}

// submitStage, without recursion: a lineage may be thousands of stages long.
void SparkDag::submit(std::uint32_t stage, std::uint32_t action) {
    for (std::vector<std::uint32_t> left{stage}; !left.empty();) {
        const std::uint32_t next = left.back();
        left.pop_back();
        if (stages_[next].state != State::idle || stages_[next].users == 0) continue;
        stages_[next].action = action;
        std::vector<std::uint32_t> missing = lineage_.neededParents(next);
        ranges::erase_if(missing, [this](std::uint32_t parent) { return isAvailable(parent); });
        if (missing.empty() || isAvailable(next)) {
            submitTasks(next);
            continue;
        }
        stages_[next].state = State::waiting;
        stages_[next].waitingSince = std::min(stages_[next].waitingSince, runtime_.now());
        const std::uint32_t parent = missing.front();
        runtime_.because(SparkRule::stageWaits, firstOf(next), {},
                         {static_cast<double>(missingOf(parent)), static_cast<double>(plan_.stages[parent].tasks)},
                         firstOf(parent).value);
        left.insert(left.end(), missing.rbegin(), missing.rend());
    }
}

void SparkDag::redo(TaskId task) {
    runtime_.because(SparkRule::outputMissing, task, shuffles_.lastHolder(plan_.stageOf(task), plan_.indexOf(task)));
    runtime_.again(task, Reason::outputLost, 0);
}

void SparkDag::submitTasks(std::uint32_t stage) {
    const SparkPlanStage& planned = plan_.stages[stage];
    Stage& row = stages_[stage];
    std::vector<TaskId> tasks;
    for (std::uint32_t t = 0; t < planned.tasks; ++t) {
        const TaskId task = planned.task(t);
        if (plan_.shuffles(stage) ? shuffles_.registered(stage).has(t) : runtime_.isCommitted(task)) continue;
        if (runtime_.isCommitted(task)) redo(task);
        if (row.waitingSince < runtime_.now())
            runtime_.because(SparkRule::waitedForParents, task, {}, {(runtime_.now() - row.waitingSince).seconds()},
                             firstOf(row.lastParent).value);
        tasks.push_back(task);
    }
    row.waitingSince = Time::never();
    const auto count = static_cast<std::uint32_t>(tasks.size());
    const std::uint32_t attempt = row.attempts++;
    if (attempt == 0) {
        runtime_.because(SparkRule::stageSubmitted, firstOf(stage), {}, {static_cast<double>(count)}, row.action);
        noteAdaptation(stage);
    } else {
        runtime_.because(SparkRule::stageResubmitted, firstOf(stage), {},
                         {static_cast<double>(attempt), static_cast<double>(count), static_cast<double>(planned.tasks)});
    }
    row.state = State::running;
    runtime_.stage(KindId(stage), StageChange::submitted, attempt, count);
    calls_.submit({stage, attempt, jobs_[row.action].number}, row.action, std::move(tasks));
}

void SparkDag::noteAdaptation(std::uint32_t stage) {
    const SparkPlanStage& planned = plan_.stages[stage];
    for (std::uint32_t t = 0; t < planned.reads.size(); ++t) {
        const SparkRead& read = planned.reads[t];
        if (!read.maps.empty())
            runtime_.because(SparkRule::skewSplit, planned.task(t), {},
                             {static_cast<double>(read.reducers.first), read.bytes, read.limit});
        else if (read.reducers.size() > 1)
            runtime_.because(SparkRule::coalesced, planned.task(t), {},
                             {static_cast<double>(read.reducers.size()), read.bytes, read.limit});
    }
}

// processShuffleMapStageCompletion: outputs that were lost meanwhile make another attempt.
void SparkDag::tasksDone(std::uint32_t stage) {
    Stage& row = stages_[stage];
    calls_.close(stage, false);
    runtime_.stage(KindId(stage), StageChange::completed, row.attempts - 1, 0);
    row.state = State::idle;
    row.failuresInARow = 0;
    row.hasResult = !plan_.shuffles(stage);
    if (!isAvailable(stage)) return submit(stage, row.action);
    if (row.hasResult)
        for (const std::uint32_t parent : plan_.flow->stages[stage].parents) release(parent);
    for (const std::uint32_t child : plan_.stages[stage].children) {
        if (stages_[child].state != State::waiting) continue;
        stages_[child].state = State::idle;
        stages_[child].lastParent = stage;
        submit(child, stages_[child].action);
    }
    for (const std::uint32_t action : std::exchange(row.jobs, {})) endJob(action);
}

bool SparkDag::fetchFailed(TaskId task, std::uint32_t attempt) {
    const std::uint32_t stage = plan_.stageOf(task);
    Stage& row = stages_[stage];
    if (attempt + 1 != row.attempts) {
        runtime_.because(SparkRule::lateFetchFailure, task, {}, {static_cast<double>(attempt), row.attempts - 1.0});
        return false;
    }
    if (row.state != State::running) return true;
    calls_.close(stage, false);
    runtime_.stage(KindId(stage), StageChange::failed, attempt, 0);
    row.state = State::failed;
    const double failures = ++row.failuresInARow, most = plan_.settings.maxStageAttempts;
    if (failures >= most) {
        runtime_.because(SparkRule::stageAborted, firstOf(stage), {}, {failures});
        abort(stage,
              Message("stage %1 has failed for want of map outputs as often in a row as it may (%2, 'maxStageAttempts' of spark)",
                      {plan_.flow->stages[stage].name, row.failuresInARow}));
        return true;
    }
    if (failed_.empty()) {
        resubmitAt_ = runtime_.now() + kSparkResubmitWait;
        runtime_.after(kSparkResubmitWait, [this] { resubmitFailed(); });
    }
    failed_.insert(stage);
    runtime_.because(SparkRule::stageFailed, firstOf(stage), {}, {failures, most, (resubmitAt_ - runtime_.now()).seconds()});
    return true;
}

void SparkDag::resubmitFailed() {
    const std::set<std::uint32_t> failed = std::exchange(failed_, {});
    for (const std::uint32_t stage : failed) stages_[stage].state = State::idle;
    for (const std::uint32_t stage : failed) submit(stage, stages_[stage].action);
}

void SparkDag::endJob(std::uint32_t action) {
    jobs_[action].active = false;
    runtime_.job(action, StageChange::completed);
    double dropped = 0;
    for (const std::uint32_t dataset : plan_.flow->actions[action].uncache) dropped += memory_.uncache(dataset);
    if (dropped > 0) runtime_.because(SparkRule::uncached, {}, {}, {dropped}, action);
    release(plan_.flow->lastStages[action]);
    for (const std::uint32_t follower : jobs_[action].followers)
        if (--jobs_[follower].awaited == 0) planJob(follower);
    if (++ended_ == jobs_.size()) runtime_.finish();
}

// What no job can reach any more is stopped, and its files keep no executor.
void SparkDag::release(std::uint32_t stage) {
    for (std::vector<std::uint32_t> left{stage}; !left.empty();) {
        const std::uint32_t next = left.back();
        left.pop_back();
        Stage& row = stages_[next];
        if (--row.users > 0) continue;
        calls_.close(next, true);
        if (std::exchange(row.state, State::idle) == State::running || row.attempts == 0)
            runtime_.stage(KindId(next), StageChange::skipped, row.attempts, 0);
        shuffles_.release(next);
        for (std::uint32_t t = 0; t < plan_.stages[next].tasks; ++t)
            if (const TaskId task = plan_.stages[next].task(t); !runtime_.isCommitted(task))
                runtime_.drop(task, Reason::notNeeded);
        if (!row.hasResult)
            left.insert(left.end(), plan_.flow->stages[next].parents.begin(), plan_.flow->stages[next].parents.end());
    }
}

void SparkDag::abort(std::uint32_t stage, const Message& why) {
    if (stages_[stage].state == State::running)
        runtime_.stage(KindId(stage), StageChange::failed, stages_[stage].attempts - 1, 0);
    for (std::uint32_t action = 0; action < jobs_.size(); ++action)
        if (jobs_[action].active) runtime_.job(action, StageChange::failed);
    runtime_.fail(Message("%1 is aborted: %2", {plan_.jobs[stages_[stage].action], why}));
}

Message SparkDag::waitsFor() const {
    const auto running = ranges::find(stages_, State::running, &Stage::state);
    if (running == stages_.end()) return Message("no stage runs");
    const auto stage = static_cast<std::uint32_t>(running - stages_.begin());
    return Message("stage %1 lacks %2 of its %3 partitions",
                   {plan_.flow->stages[stage].name, missingOf(stage), plan_.stages[stage].tasks});
}

}  // namespace loom
