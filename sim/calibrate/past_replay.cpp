#include "sim/calibrate/past_replay.h"

#include <algorithm>

#include "core/trace/job_times.h"
#include "sim/calibrate/past_jobs.h"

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

}  // namespace

bool hasPast(const Scenario& scenario) {
    return scenario.recordedMakespan.value_or(0) > 0 || (scenario.recorded != nullptr && scenario.recorded->timedTasks() > 0);
}

Result<PastReplay> replayPast(const ScenarioPtr& scenario, Progress& progress) {
    if (!hasPast(*scenario)) return failure("the workload is no log or trace that says when its tasks ran");
    progress.begin(scenario->graph->taskCount());
    const Result<RunPtr> simulated = simulatePast(scenario, progress, true);
    if (!simulated) return simulated.error();
    progress.advanceTo(progress.total());
    const Run& run = **simulated;

    PastReplay replay;
    replay.run = *simulated;
    if (scenario->recordedMakespan.value_or(0) > 0) replay.recordedSpan = scenario->recordedMakespan;
    if (run.outcome == Outcome::finished) replay.simulatedSpan = run.trace->end().seconds() - beginningOfLog(*scenario);
    std::vector<PastJob> jobs = recordedJobs(*scenario);
    takeSimulatedTimes(run, jobs);
    replay.untimed = scenario->graph->taskCount() - jobs.size();
    replay.killed = jobCounts(run).killed;
    replay.tolerance = startTolerance(jobs);
    replay.clusterCores = scenario->platform->totalCores();
    replay.use = recordedUseOf(jobs, replay.clusterCores);
    replay.unfinished = std::erase_if(jobs, [](const PastJob& job) { return !job.finished; });
    replay.all = pastFiguresOf(jobs, replay.tolerance);
    replay.groups = pastGroupsOf(jobs, *scenario->graph, replay.tolerance);
    replay.firstDifference = firstPastDifference(jobs, *scenario->graph, replay.tolerance);
    return replay;
}

}  // namespace loom
