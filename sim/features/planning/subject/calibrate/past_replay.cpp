#include "sim/features/planning/subject/calibrate/past_replay.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/results/trace/metrics/recorded_waits.h"
#include "core/systems/system.h"
#include "sim/features/planning/subject/calibrate/past_jobs.h"

namespace loom {
namespace {

std::optional<PastDifference> firstPastDifference(std::span<const PastJob> jobs, const TaskGraph& graph, double tolerance) {
    const auto earlier = [](const PastJob& job) { return std::min(job.recorded.start, job.simulated.start); };
    const PastJob* first = nullptr;
    for (const PastJob& job : jobs)
        if (!startAgrees(job, tolerance) && (first == nullptr || earlier(job) < earlier(*first))) first = &job;
    if (first == nullptr) return std::nullopt;
    return PastDifference{first->task, std::string(graph.name(first->task)), first->recorded.start, first->simulated.start};
}

// The waits in a tool's run follow from its dependencies, but a log of jobs has to state them.
bool isLogWithoutWaits(const Scenario& scenario) {
    return scenario.report.cluster && !scenario.report.replay && !recordedWaitsOf(scenario);
}

}  // namespace

bool hasPast(const Scenario& scenario) {
    // A what-if, such as a Spark log with more data, is not meant to end when its log does.
    if (scenario.system != nullptr && !scenario.system->evidence.recorded.empty()) return false;
    return scenario.recordedMakespan.value_or(0) > 0 || (scenario.recorded != nullptr && scenario.recorded->timedTasks() > 0);
}

std::optional<PastComparison> compareWithPast(const Run& run) {
    const TaskGraph& graph = *run.scenario->graph;
    if (run.detail == RecordDetail::none || !hasJobTimes(*run.scenario) || isLogWithoutWaits(*run.scenario)) return std::nullopt;
    std::vector<PastJob> jobs = recordedJobs(*run.scenario);
    if (!jobs.empty()) takeSimulatedTimes(run, jobs);
    ranges::erase_if(jobs, [](const PastJob& job) { return !job.finished; });
    if (jobs.empty()) return std::nullopt;
    const auto utilisation = [&](PastTimes PastJob::*side, std::uint64_t slots) {
        double busy = 0, first = (jobs.front().*side).ready, last = 0;
        for (const PastJob& job : jobs) {
            busy += static_cast<double>(job.cores) * (job.*side).run();
            first = std::min(first, (job.*side).ready);
            last = std::max(last, (job.*side).finish);
        }
        return last > first ? busy / (last - first) / static_cast<double>(slots) : 0;
    };
    // A cluster that could not have done the recorded work in its time is not the one that the log comes from.
    const std::uint64_t slots = run.scenario->platform->totalSlots();
    const std::uint64_t then = utilisation(&PastJob::recorded, slots) > 1 ? recordedUseOf(jobs, slots).peakCores : slots;
    PastComparison comparison{
        pastFiguresOf(jobs, 0), {}, utilisation(&PastJob::recorded, then), utilisation(&PastJob::simulated, slots)};
    ranges::erase_if(jobs, [&](const PastJob& job) { return graph.accelerator(job.task).empty(); });
    comparison.onGpus = pastFiguresOf(jobs, 0);
    return comparison;
}

Result<PastReplay> replayPast(const ScenarioPtr& scenario, Progress& progress) {
    if (!hasPast(*scenario)) return failure("the workload is not a log or trace that says when its tasks ran");
    progress.begin(scenario->graph->taskCount());
    const Result<RunPtr> simulated = simulatePast(scenario, progress, true);
    if (!simulated) return simulated.error();
    progress.advanceTo(progress.total());
    return replayOfRun(*simulated);
}

PastReplay replayOfRun(const RunPtr& simulated) {
    const Run& run = *simulated;
    const ScenarioPtr& scenario = run.scenario;
    PastReplay replay;
    replay.run = simulated;
    replay.lacksWaits = isLogWithoutWaits(*scenario);
    replay.ofSystem = scenario->system != nullptr;
    if (scenario->recordedMakespan.value_or(0) > 0) replay.recordedSpan = scenario->recordedMakespan;
    if (run.outcome == Outcome::finished) replay.simulatedSpan = run.trace->end().seconds() - beginningOfLog(*scenario);
    std::vector<PastJob> jobs = recordedJobs(*scenario);
    takeSimulatedTimes(run, jobs);
    replay.untimed = scenario->graph->taskCount() - jobs.size();
    replay.killed = jobCounts(run).killed;
    replay.tolerance = startTolerance(jobs);
    replay.clusterCores = scenario->platform->totalCores();
    replay.use = recordedUseOf(jobs, scenario->platform->totalSlots());
    const std::uint64_t perCore = scenario->graph->slotScale().perCore;
    replay.use.peakCores = (replay.use.peakCores + perCore - 1) / perCore;
    replay.unfinished = ranges::erase_if(jobs, [](const PastJob& job) { return !job.finished; });
    replay.all = pastFiguresOf(jobs, replay.tolerance);
    replay.groups = pastGroupsOf(jobs, *scenario->graph, replay.tolerance);
    replay.firstDifference = firstPastDifference(jobs, *scenario->graph, replay.tolerance);
    return replay;
}

ScenarioPtr underPolicyOfLog(const ScenarioPtr& own, const Progress* outer) {
    const std::size_t jobs = own->recorded ? own->recorded->timedTasks() : 0;
    if (jobs == 0) return own;
    const auto startsGiven = [outer](const ScenarioPtr& scenario) {
        Progress progress;
        if (outer != nullptr) progress.isPartOf(*outer);
        const Result<PastReplay> past = replayPast(scenario, progress);
        return past ? past->all.startsAgree : 0;
    };
    ScenarioPtr best = own;
    std::size_t toBeat = startsGiven(own);
    toBeat += (jobs - toBeat) / 10;
    for (const char* policy : {"easy-machines", "fcfs"}) {
        if (toBeat >= jobs) break;
        ScenarioFile file = own->file;
        file.scheduler = Spec{policy, {}};
        const Result<ScenarioPtr> other = resolveScenario(std::move(file), *own);
        if (const std::size_t given = other ? startsGiven(*other) : 0; given > toBeat) {
            toBeat = given;
            best = *other;
        }
    }
    return best;
}

}  // namespace loom
