// A Spark log as a dataflow: a dataset for each attempt at a stage, an action for each job.
#include <algorithm>
#include <cmath>
#include <functional>
#include <queue>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/jobs/clusters/recorded_platform.h"
#include "core/features/spark/import/spark_replay.h"

namespace loom {
namespace {

constexpr double kFlopOfMillisecond = 1e6;   // on a core of 1 Gflop/s
constexpr double kFetchRoundTrips = 1;       // ms that the latencies of a fetch take at most on the log's platform
constexpr std::size_t kMaxJobsAwaited = 16;  // limits the dependencies of one job

// Rounds to microseconds, which keeps files short; the log has only milliseconds.
double loggedSeconds(double milliseconds) { return std::round(milliseconds * 1000) / 1e6; }

void dropIfZero(std::vector<double>& values) {
    if (ranges::all_of(values, [](double value) { return value == 0; })) values.clear();
}

struct LoggedSize {
    double executors = 0, slots = 0;
    double widest = 0;  // slots of one executor
};

LoggedSize loggedSize(const SparkLog& log) {
    LoggedSize size{static_cast<double>(log.executors.size())};
    for (const SparkExecutor& executor : log.executors) {
        size.slots += executor.cores / log.coresOfTask();
        size.widest = std::max(size.widest, executor.cores / log.coresOfTask());
    }
    return size;
}

// ms for each byte that a task of the stage fetches on the log's platform, if all that can run at once do so. The simulated fetch
// is taken out of the task's time, so that it is not counted twice, also where Spark hid it behind the computing.
double fetchTimeOfByte(const SparkReplay& replay, const ReplayedStage& stage, const LoggedSize& cluster) {
    if (cluster.executors < 2 || stage.parents.empty()) return 0;
    double senders = 1;
    for (const std::uint32_t parent : stage.parents)
        senders = std::max(senders, std::min(cluster.executors, static_cast<double>(replay.stages[parent].tasks.size())));
    const double atOnce = std::min(cluster.slots, static_cast<double>(stage.tasks.size()));
    const double onOneLink = std::max(std::min(atOnce, cluster.widest), atOnce / senders);
    return 1000 * onOneLink / kUsualPort.bandwidth;
}

bool outranTheLinks(const SparkReplay& replay, const ReplayedStage& stage, const LoggedSize& cluster) {
    double fetched = 0, time = 0;
    for (const ReplayedTask& task : stage.tasks) {
        fetched += task.attempt->shuffleRead;
        time += task.finish - task.begin;
    }
    return fetched * fetchTimeOfByte(replay, stage, cluster) > time;
}

DatasetSpec datasetOfStage(const SparkReplay& replay, const ReplayedStage& stage, const LoggedSize& cluster) {
    DatasetSpec set{.name = stage.name, .generated = stage.parents.empty(), .fixedPartitions = true, .sharesShuffle = true};
    for (const std::uint32_t parent : stage.parents) set.from.push_back({parent, DependencyKind::wide});
    RecordedStage& recorded = set.recorded.emplace();
    recorded.delay = loggedSeconds(stage.offer - stage.runnable);
    const double perByte = fetchTimeOfByte(replay, stage, cluster);
    for (const ReplayedTask& task : stage.tasks) {
        const SparkAttempt& attempt = *task.attempt;
        double left = std::max(0.0, task.finish - task.begin);
        const auto take = [&left](double most) {
            const double part = std::clamp(1000 * loggedSeconds(most), 0.0, left);
            left -= part;
            return part;
        };
        const double moving = perByte > 0 && attempt.shuffleRead > 0 ? attempt.shuffleRead * perByte + kFetchRoundTrips : 0;
        const double overhead = left - attempt.runTime;
        recorded.fetch.push_back(loggedSeconds(take(std::max(attempt.fetchWait, moving))));
        recorded.write.push_back(loggedSeconds(take(attempt.writeTime)));
        recorded.start.push_back(loggedSeconds(take(std::isnan(overhead) ? 0 : overhead)));
        recorded.spacing.push_back(loggedSeconds(task.spacing));
        recorded.fetched.push_back(attempt.shuffleRead);
        set.partitionWork.push_back(std::round(left * kFlopOfMillisecond));
        set.partitionBytes.push_back(attempt.success ? attempt.shuffleWritten : 0);
    }
    for (std::vector<double>* list : {&recorded.start, &recorded.fetch, &recorded.write, &recorded.spacing}) dropIfZero(*list);
    if (stage.parents.empty()) recorded.fetched.clear();
    set.partitions = static_cast<std::uint32_t>(stage.tasks.size());
    return set;
}

// A job comes after those that had ended when it was submitted, by as long as the driver took then. So a run in which jobs take
// longer submits the later ones later.
void addLoggedActions(const SparkReplay& replay, double origin, DataflowSpec& spec) {
    using Ended = std::pair<double, std::uint32_t>;
    std::priority_queue<Ended, std::vector<Ended>, std::greater<>> running;
    std::set<Ended> latest;  // finished jobs that no other finished job depends on
    for (const ReplayedJob& job : replay.jobs) {
        for (; !running.empty() && running.top().first <= job.submission; running.pop()) {
            for (const std::uint32_t before : spec.actions[running.top().second].after)
                latest.erase({replay.jobs[before].end, before});
            latest.insert(running.top());
            if (latest.size() > kMaxJobsAwaited) latest.erase(latest.begin());
        }
        const bool writes = replay.stages[job.lastStage].isRead ||
                            ranges::any_of(spec.datasets[job.lastStage].partitionBytes, [](double bytes) { return bytes > 0; });
        DataflowAction action{
            .name = job.name, .dataset = job.lastStage, .output = writes ? StageOutput::shuffle : StageOutput::discard};
        double awaited = origin;
        for (const Ended& before : latest) {
            action.after.push_back(before.second);
            awaited = std::max(awaited, replay.jobs[before.second].replayedEnd);
        }
        std::sort(action.after.begin(), action.after.end());
        (latest.empty() ? action.submit : action.pause) = loggedSeconds(std::max(0.0, job.replayedSubmission - awaited));
        action.pool = job.pool;
        action.recorded = RecordedAction{loggedSeconds(job.firstLaunch - origin), loggedSeconds(job.end - origin)};
        running.emplace(job.end, static_cast<std::uint32_t>(spec.actions.size()));
        spec.actions.push_back(std::move(action));
    }
}

RecordedApplication loggedApplication(const SparkReplay& replay, const SparkLog& log, double origin) {
    RecordedApplication application{log.version, log.settings};
    double lastLaunch = origin, cores = 0;
    for (const ReplayedStage& stage : replay.stages) lastLaunch = std::max(lastLaunch, stage.tasks.back().attempt->launch);
    for (std::uint32_t e = 0; e < log.executors.size(); ++e) {
        const SparkExecutor& executor = log.executors[e];
        cores += std::ceil(executor.cores);
        RecordedExecutor stay{log.machineName(e)};
        if (executor.added > replay.jobs.front().submission) stay.added = loggedSeconds(executor.added - origin);
        if (executor.removed <= lastLaunch) stay.removed = std::max(stay.added, loggedSeconds(executor.removed - origin));
        if (stay != RecordedExecutor{stay.node}) application.executors.push_back(std::move(stay));
    }
    if (cores > 0)
        application.cluster = RecordedCluster{static_cast<std::uint32_t>(log.executors.size()),
                                              static_cast<std::uint32_t>(std::min(cores, 1e9)), log.storageMemory};
    return application;
}

}  // namespace

DataflowSpec dataflowOfLog(const SparkLog& log, double origin, Messages& warnings) {
    SparkReplay replay = replayOfLog(log);
    DataflowSpec spec;
    if (replay.stages.empty()) return spec;
    origin = std::min(origin, replay.jobs.front().submission);
    explainLaunches(replay, log);
    const LoggedSize cluster = loggedSize(log);
    CaseTally wasted, untimed, hurried;
    std::vector<StageCauses> causes = causesOfStages(replay, log);
    for (const ReplayedStage& stage : replay.stages) {
        spec.datasets.push_back(datasetOfStage(replay, stage, cluster));
        spec.datasets.back().recorded->causes = std::move(causes[spec.datasets.size() - 1]);
        if (outranTheLinks(replay, stage, cluster)) hurried.add(stage.name);
        for (const ReplayedTask& task : stage.tasks)
            if (!task.attempt->success) wasted.add(stage.name + ", task " + std::to_string(task.attempt->index));
    }
    for (const SparkAttempt& attempt : log.attempts)
        if (std::isnan(attempt.finish - attempt.launch)) untimed.add("stage " + std::to_string(attempt.stage));
    addLoggedActions(replay, origin, spec);
    spec.taskCores = static_cast<std::uint32_t>(log.coresOfTask());
    spec.recorded = loggedApplication(replay, log, origin);
    if (wasted.count() > 0)
        warnings.push_back(
            wasted.line(Text("%1 %plural{attempt that failed or was killed is replayed as a task that makes|attempts that failed "
                             "or were killed are replayed as tasks that make}1 nothing")));
    if (hurried.count() > 0)
        warnings.push_back(hurried.line(
            Text("%1 %plural{stage|stages}1 may have fetched faster than links of 10 Gbps allow: raise cluster.bandwidth")));
    if (untimed.count() > 0)
        warnings.push_back(
            untimed.line(Text("%1 %plural{attempt has no times and is|attempts have no times and are}1 left out")));
    return spec;
}

}  // namespace loom
