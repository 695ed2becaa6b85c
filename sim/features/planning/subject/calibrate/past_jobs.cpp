#include "sim/features/planning/subject/calibrate/past_jobs.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <future>
#include <tuple>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/statistics.h"
#include "core/base/wall_time.h"
#include "core/model/graph/job_cores.h"
#include "core/results/measures/task_statistic.h"
#include "core/results/trace/committed_spans.h"
#include "sim/session/session.h"

namespace loom {

// The median, as a job that waits for another may be released at another time than it was submitted.
double beginningOfLog(const Scenario& scenario) {
    const std::span<const double> releases = scenario.graph->releases();
    if (scenario.recorded == nullptr || releases.empty()) return 0;
    const RecordedRun& log = *scenario.recorded;
    if (log.submit.empty()) return 0;
    std::vector<double> shifts;
    for (std::size_t t = 0; t < std::min(releases.size(), log.submit.size()); ++t)
        if (!std::isnan(log.submit[t])) shifts.push_back(releases[t] - log.submit[t]);
    return std::max(0.0, lowerQuantile(std::move(shifts), 0.5));
}

std::vector<PastJob> recordedJobs(const Scenario& scenario) {
    std::vector<PastJob> jobs;
    if (scenario.recorded == nullptr) return jobs;
    const RecordedRun& log = *scenario.recorded;
    const TaskGraph& graph = *scenario.graph;
    const double beginning = beginningOfLog(scenario);
    for (std::size_t t = 0; t < graph.taskCount(); ++t) {
        if (!log.timed(t)) continue;
        const TaskId task(t);
        PastTimes times{graph.release(task), beginning + log.start[t], beginning + log.finish[t]};
        // The tasks of a replay are released together, which their record does not know.
        if (scenario.report.replay && t < log.submit.size() && log.submit[t] <= log.start[t])
            times.ready = beginning + log.submit[t];
        for (const TaskId before : graph.predecessors(task))
            if (log.timed(before.index())) times.ready = std::max(times.ready, beginning + log.finish[before.index()]);
        times.ready = std::min(times.ready, times.start);
        jobs.push_back({task, jobCores(graph, task), times, {}, false, false, graph.deadline(task)});
    }
    stableSort(jobs, {}, [](const PastJob& job) { return job.recorded.ready; });
    return jobs;
}

void takeSimulatedTimes(const Run& run, std::span<PastJob> jobs) {
    const TaskGraph& graph = *run.scenario->graph;
    const std::vector<CommittedSpan> spans = committedSpans(run);
    for (PastJob& job : jobs) {
        const CommittedSpan& span = spans[job.task.index()];
        job.cores = jobCores(graph, job.task);
        job.finished = !span.finish.isNever();
        job.isKilled = span.cutShort;
        const double start = job.finished ? span.start.seconds() : std::max(run.trace->end().seconds(), job.recorded.finish);
        double ready = graph.release(job.task);
        for (const TaskId before : graph.predecessors(job.task)) ready = std::max(ready, spans[before.index()].finish.seconds());
        job.simulated = {std::min(ready, start), start, job.finished ? span.finish.seconds() : start + job.recorded.run()};
    }
}

double startOfWindow(std::span<const PastJob> jobs) {
    if (jobs.empty()) return 0;
    const auto first = std::ranges::min_element(jobs, {}, [](const PastJob& job) { return job.recorded.start; });
    const bool isExtract =
        first->recorded.ready - jobs.front().recorded.ready >= kSecondsInDay && first - jobs.begin() < jobs.end() - first;
    return (isExtract ? *first : jobs.front()).recorded.ready;
}

double startTolerance(std::span<const PastJob> jobs) {
    const auto whole = [](double seconds) { return std::abs(seconds - std::round(seconds)) < 1e-6; };
    const auto inSeconds = [&](const PastJob& job) { return whole(job.recorded.wait()) && whole(job.recorded.run()); };
    return ranges::all_of(jobs, inSeconds) ? 1 : 0.01;
}

bool startAgrees(const PastJob& job, double tolerance) {
    return job.finished && std::abs(job.simulated.start - job.recorded.start) < tolerance * (1 - 1e-6);
}

void PastTally::add(const PastJob& job) {
    const double late = std::abs(job.simulated.start - job.recorded.start);
    ++sums_.jobs;
    sums_.startsAgree += startAgrees(job, tolerance_) ? 1 : 0;
    sums_.recordedWait += job.recorded.wait();
    sums_.simulatedWait += job.simulated.wait();
    sums_.recordedRun += job.recorded.run();
    sums_.simulatedRun += job.simulated.run();
    sums_.waitError += std::abs(job.simulated.wait() - job.recorded.wait());
    sums_.runError += std::abs(job.simulated.run() - job.recorded.run());
    sums_.error += (late + std::abs(job.simulated.finish - job.recorded.finish)) / 2;
}

PastFigures PastTally::figures() const {
    PastFigures means = sums_;
    for (double* sum : {&means.recordedWait, &means.simulatedWait, &means.recordedRun, &means.simulatedRun, &means.waitError,
                        &means.runError, &means.error})
        *sum = Time::fromSeconds(*sum / static_cast<double>(std::max<std::size_t>(means.jobs, 1))).seconds();
    return means;
}

PastFigures pastFiguresOf(std::span<const PastJob> jobs, double tolerance) {
    PastTally tally(tolerance);
    std::vector<JobTime> recorded, simulated;
    for (const PastJob& job : jobs) {
        tally.add(job);
        recorded.push_back({job.recorded.wait()});
        simulated.push_back({job.simulated.wait()});
    }
    PastFigures figures = tally.figures();
    figures.recordedP95Wait = statisticOf(recorded, {TaskQuantity::wait, 0.95}).value_or(0);
    figures.simulatedP95Wait = statisticOf(simulated, {TaskQuantity::wait, 0.95}).value_or(0);
    return figures;
}

RecordedCoreUse recordedUseOf(std::span<const PastJob> jobs, std::uint64_t clusterCores) {
    struct Change {
        double at;
        std::int64_t cores, waiting;
    };
    std::vector<Change> changes;
    changes.reserve(3 * jobs.size());
    const double begin = startOfWindow(jobs);
    for (const PastJob& job : jobs) {
        const auto cores = static_cast<std::int64_t>(job.cores);
        // A job from before the window was probably on hold, which says nothing of the cluster.
        const double waitsFrom = job.recorded.ready < begin ? job.recorded.start : job.recorded.ready;
        changes.insert(changes.end(), {{waitsFrom, 0, 1}, {job.recorded.start, cores, -1}, {job.recorded.finish, -cores, 0}});
    }
    RecordedCoreUse use;
    if (changes.empty()) return use;
    std::ranges::sort(changes, {}, &Change::at);
    // Shorter overlaps come from the rounding of the log's times, shorter pauses from its scheduler's cycle.
    const double overlap = std::min(startTolerance(jobs) / 2, (changes.back().at - changes.front().at) / 1e4);
    const double longPause = std::max(300.0, (changes.back().at - changes.front().at) / 5000);
    std::int64_t cores = 0, waiting = 0;
    for (std::size_t i = 0; i + 1 < changes.size(); ++i) {
        cores += changes[i].cores;
        waiting += changes[i].waiting;
        const double from = changes[i].at, to = changes[i + 1].at;
        if (to == from) continue;
        if (to - from > overlap && std::cmp_greater(cores, use.peakCores))
            std::tie(use.peakCores, use.peakAt) = std::pair(static_cast<std::uint64_t>(cores), from);
        if (to - from > overlap && std::cmp_greater(cores, clusterCores)) use.secondsAbove += to - from;
        // Before the first start, jobs ran that the log lacks.
        if (cores > 0 || waiting == 0 || use.peakCores == 0) continue;
        if (use.idle.empty() || use.idle.back().to != from) use.idle.push_back({from, to});
        use.idle.back().to = to;
    }
    ranges::erase_if(use.idle, [&](const PastStretch& stretch) { return stretch.to - stretch.from < longPause; });
    stableSort(use.idle, {}, [](const PastStretch& stretch) { return stretch.from - stretch.to; });
    return use;
}

Result<RunPtr> simulatePast(const ScenarioPtr& scenario, Progress& whole, bool counts) {
    RunControl control;
    control.progress.isPartOf(whole);
    auto run = std::async(counts ? std::launch::async : std::launch::deferred,
                          [&] { return simulate(scenario, control, {}, RecordDetail::tasks); });
    while (run.wait_for(std::chrono::milliseconds(50)) == std::future_status::timeout) whole.advanceTo(control.progress.done());
    Result<RunPtr> ended = run.get();
    if (whole.cancelled()) return failure("cancelled");
    return ended;
}

}  // namespace loom
