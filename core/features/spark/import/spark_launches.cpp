// First every task is given a time at which a core is free for it. Then those are held back that a scheduler might launch
// earlier.
#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <map>
#include <queue>
#include <span>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/spark/import/spark_replay.h"

namespace loom {
namespace {

// A gap before a launch is the cost of launching up to so many ms after the core came free, or up to this share of the task.
constexpr double kLaunchGap = 20, kLaunchGapShare = 0.02;
// ms. Without a length, a task would share its instant with the next on its core, and either might go first.
constexpr double kShortestTask = 0.125;
constexpr double kBeforeTheLog = -std::numeric_limits<double>::infinity();

template <class T>
using EarliestFirst = std::priority_queue<T, std::vector<T>, std::greater<>>;
using SlotChanges = EarliestFirst<std::pair<double, double>>;  // the time, and the change in slots

struct LoggedLaunch {
    double time = 0;
    std::uint32_t stage = 0, task = 0;
};

std::vector<LoggedLaunch> launchesBy(const SparkReplay& replay, double (*timeOf)(const ReplayedTask&)) {
    std::vector<LoggedLaunch> launches;
    for (std::uint32_t s = 0; s < replay.stages.size(); ++s)
        for (std::uint32_t t = 0; t < replay.stages[s].tasks.size(); ++t)
            launches.push_back({timeOf(replay.stages[s].tasks[t]), s, t});
    stableSort(launches, {}, &LoggedLaunch::time);
    return launches;
}

SlotChanges slotsOfExecutors(const SparkLog& log) {
    SlotChanges changes;
    for (const SparkExecutor& executor : log.executors) {
        const double count = std::floor(executor.cores / log.coresOfTask());
        if (count <= 0 || executor.removed <= executor.added) continue;
        changes.emplace(executor.added, count);
        changes.emplace(executor.removed, -count);
    }
    return changes;
}

// The slots of all executors, by when they are free. Which executor has which is left open, as the replay chooses anew.
class LoggedSlots {
public:
    explicit LoggedSlots(const SparkLog& log) : changes_(slotsOfExecutors(log)) {}

    // Takes the slot that has been free longest, or will be free first, and gives that time.
    double take(double launch) {
        for (; !changes_.empty() && changes_.top().first <= launch; changes_.pop()) {
            if (changes_.top().second > 0) free_.push(changes_.top());
            remove(-changes_.top().second);
        }
        const double since = free_.empty() ? kBeforeTheLog : free_.top().first;
        remove(1);
        return since;
    }
    void giveBack(double finish) { free_.emplace(finish, 1); }

private:
    void remove(double count) {
        while (count > 0 && !free_.empty()) {
            const auto [since, together] = free_.top();
            free_.pop();
            if (together > count) free_.emplace(since, together - count);
            count -= together;
        }
    }

    SlotChanges changes_, free_;
};

// The jobs that end later in the replay than in the log.
class LateJobs {
public:
    void add(const ReplayedJob& job) {
        if (job.replayedEnd <= job.end) return;
        ends_[job.end] = std::max(ends_[job.end], job.replayedEnd);
        maxLate_ = std::max(maxLate_, job.replayedEnd - job.end);
    }
    // A job still comes after those that had ended when it was submitted.
    [[nodiscard]] double submissionOf(const ReplayedJob& job) const {
        double time = job.submission;
        for (auto at = ends_.lower_bound(time - maxLate_); at != ends_.end() && at->first <= job.submission; ++at)
            time = std::max(time, at->second);
        return time;
    }

private:
    std::map<double, double> ends_;  // the replayed end of each job, by its logged end
    double maxLate_ = 0;
};

// Spark launches the next task on a core a few ms before it notes the end of the last. The next one then begins that much later,
// and a job whose first task does so ends later by as much.
void fitIntoSlots(SparkReplay& replay, const SparkLog& log) {
    LoggedSlots slots(log);
    LateJobs late;
    std::vector<double> shifts(replay.jobs.size(), -1);  // negative: no task has begun
    for (const auto& [launch, s, t] : launchesBy(replay, [](const ReplayedTask& task) { return task.attempt->launch; })) {
        ReplayedStage& stage = replay.stages[s];
        ReplayedTask& task = stage.tasks[t];
        ReplayedJob& job = replay.jobs[stage.job];
        double& shift = shifts[stage.job];
        if (shift < 0) job.replayedSubmission = late.submissionOf(job);
        if (t == 0) {
            stage.runnable = job.replayedSubmission;
            for (const std::uint32_t parent : stage.parents) stage.runnable = std::max(stage.runnable, replay.stages[parent].end);
            stage.offer = std::max(stage.runnable, stage.submission);
        }
        const double ready = t == 0 ? stage.offer : stage.tasks[t - 1].begin, free = slots.take(launch);
        // What is added to the first task of a job is added to the job.
        const double tolerance = t == 0 ? (free > ready ? kLaunchGapShare * (job.end - job.firstLaunch) : 0)
                                        : std::max(free > ready ? kLaunchGap : 0, kLaunchGapShare * (task.finish - launch));
        task.begin = std::max(ready, free);
        if (launch - task.begin > tolerance) task.begin = launch;
        if (shift < 0) shift = std::max(0.0, task.begin - launch);
        task.finish = std::max(task.begin + kShortestTask, task.finish + (task.finish == job.end ? shift : 0));
        slots.giveBack(task.finish);
        stage.end = std::max(stage.end, task.finish);
        job.replayedEnd = std::max(job.replayedEnd, task.finish);
        late.add(job);
    }
}

// Tells until when a slot may have stood idle.
class IdleSlots {
public:
    explicit IdleSlots(const SparkLog& log) : executors_(slotsOfExecutors(log)) {}

    // The end of the last idle period before `now`.
    double until(double now) {
        for (;;) {
            const double next =
                std::min({now, executors_.empty() ? now : executors_.top().first, ends_.empty() ? now : ends_.top()});
            if (next > time_ && (slots_ > static_cast<double>(ends_.size()) || time_ < unsureUntil_)) idleUntil_ = next;
            time_ = next;
            for (; !ends_.empty() && ends_.top() <= next;) ends_.pop();
            for (; !executors_.empty() && executors_.top().first <= next; executors_.pop()) {
                slots_ += executors_.top().second;
                // Any task that runs may be on the executor that leaves. It goes on there, and leaves a slot of another free.
                if (executors_.top().second < 0) unsureUntil_ = lastEnd_;
            }
            if (next == now) return idleUntil_;
        }
    }
    void begin(const ReplayedTask& task) {
        ends_.push(task.finish);
        lastEnd_ = std::max(lastEnd_, task.finish);
    }

private:
    SlotChanges executors_;
    EarliestFirst<double> ends_;  // finish times of the running tasks
    double slots_ = 0;
    double time_ = kBeforeTheLog, idleUntil_ = kBeforeTheLog, unsureUntil_ = kBeforeTheLog, lastEnd_ = kBeforeTheLog;
};

// Tells whether a waiting stage might have taken the slot that another one got.
class LoggedOrder {
public:
    explicit LoggedOrder(const SparkReplay& replay) : replay_(replay) {}

    // Earlier jobs and stages go first.
    void launch(std::uint32_t stage, double now) {
        while (!lastInLine_.empty() && lastInLine_.back().second <= rankOf(stage)) lastInLine_.pop_back();
        lastInLine_.emplace_back(now, rankOf(stage));
    }
    // Records a launch whose slot any other stage might have taken.
    void launchOutOfTurn(std::uint32_t stage, double now) {
        if (now == outOfTurn_ && stage != outOfTurnStage_) ofSeveral_ = now;
        outOfTurn_ = now;
        outOfTurnStage_ = stage;
    }
    [[nodiscard]] bool wasPassed(std::uint32_t stage, double since) const {
        if (outOfTurn_ > since || (outOfTurn_ == since && (outOfTurnStage_ != stage || ofSeveral_ == since))) return true;
        const auto last = ranges::lower_bound(lastInLine_, since, {}, &std::pair<double, Rank>::first);
        return last != lastInLine_.end() && last->second > rankOf(stage);
    }

private:
    using Rank = std::pair<std::uint32_t, std::uint32_t>;  // job, stage
    [[nodiscard]] Rank rankOf(std::uint32_t stage) const { return {replay_.stages[stage].job, stage}; }

    const SparkReplay& replay_;
    std::vector<std::pair<double, Rank>> lastInLine_;  // the launches whose rank no later one has reached
    double outOfTurn_ = kBeforeTheLog, ofSeveral_ = kBeforeTheLog;
    std::uint32_t outOfTurnStage_ = 0;
};

// A task that a timer lets go is out of turn: the slot may be offered before the timer of the same instant. So is every task
// under fair scheduling, where the order goes by weights that a log does not tell.
void holdBackLaunches(SparkReplay& replay, const SparkLog& log) {
    const bool fair = log.isFair() && ranges::any_of(replay.jobs, [](const ReplayedJob& job) { return !job.pool.empty(); });
    const auto readyOf = [&](const LoggedLaunch& launch) {
        const ReplayedStage& stage = replay.stages[launch.stage];
        return launch.task == 0 ? stage.offer : stage.tasks[launch.task - 1].begin;
    };
    const std::vector<LoggedLaunch> launches = launchesBy(replay, [](const ReplayedTask& task) { return task.begin; });
    IdleSlots idle(log);
    LoggedOrder order(replay);
    for (std::size_t first = 0, end = 0; first < launches.size(); first = end) {
        const double now = launches[first].time, idleUntil = idle.until(now);
        while (end < launches.size() && launches[end].time == now) ++end;
        const std::span<const LoggedLaunch> together(launches.data() + first, end - first);
        for (const LoggedLaunch& each : together) {
            idle.begin(replay.stages[each.stage].tasks[each.task]);
            order.launch(each.stage, now);
            if (each.task == 0 && readyOf(each) == now) order.launchOutOfTurn(each.stage, now);
        }
        const bool held = ranges::any_of(together, [&](const LoggedLaunch& each) {
            const double ready = readyOf(each);
            return ready < now && (idleUntil > ready || order.wasPassed(each.stage, ready) ||
                                   (fair && together.front().stage != together.back().stage));
        });
        for (const LoggedLaunch& each : together) {
            if (held || fair) order.launchOutOfTurn(each.stage, now);
            ReplayedStage& stage = replay.stages[each.stage];
            if (held && each.task == 0) stage.offer = now;
            if (held && each.task > 0) stage.tasks[each.task].spacing = now - readyOf(each);
        }
    }
}

}  // namespace

void explainLaunches(SparkReplay& replay, const SparkLog& log) {
    fitIntoSlots(replay, log);
    holdBackLaunches(replay, log);
}

}  // namespace loom
