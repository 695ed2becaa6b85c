#include "sim/real/real_session.h"

#include <algorithm>
#include <chrono>
#include <numeric>

#include "core/base/statistics.h"
#include "core/base/units.h"
#include "core/results/trace/metrics/metrics.h"
#include "sim/real/alone_time.h"
#include "sim/real/collector.h"
#include "sim/real/kernels/command_kernel.h"
#include "sim/real/rank_pool.h"
#include "sim/real/real_scenario.h"
#include "sim/real/real_world.h"
#include "sim/real/same_job.h"
#include "sim/real/system_runs.h"
#include "sim/session/conduct.h"
#include "sim/session/measured_run.h"
#include "sim/session/open_scheduler.h"
#include "sim/session/session.h"
#include "sim/world/virtual/sim_world.h"

namespace loom {

namespace {

double secondsBetween(Time from, Time to) { return std::max(0.0, (to - from).seconds()); }

// Median over committed attempts of what passes between the decision and the kernel's first instruction. The trace stamps
// a decision with the event that led to it, so the coordinator's own time and the wake-up of the thread are in it.
double medianOverhead(const std::vector<AttemptTime>& attempts) {
    std::vector<double> seconds;
    for (const AttemptTime& a : attempts) seconds.push_back(secondsBetween(a.requested, a.begun));
    return upperMedian(seconds);
}

// The scenario's scheduler conducts the run; how long that took is kept with it.
void play(World& world, Run& run, Scheduler& scheduler, RunControl& control) {
    const auto begin = std::chrono::steady_clock::now();
    const Estimator estimate = run.scenario->estimator();
    Conduct(run, {{estimate, scheduler, run.plan, coordinatorOptions(*run.scenario)}}).play(world, control);
    run.wallSeconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
}

std::shared_ptr<Run> newRun(ScenarioPtr scenario, WorldKind world) {
    auto run = std::make_shared<Run>();
    run->scenario = std::move(scenario);
    run->trace = std::make_shared<Trace>();
    run->world = world;
    return run;
}

// Of the last committed attempt of each task, from the decision on, as the trace has it: waking the thread counts.
double offCoreSeconds(const std::vector<AttemptTime>& attempts, const TaskGraph& graph) {
    std::vector<double> seconds(graph.taskCount());
    for (const AttemptTime& a : attempts) seconds[a.task.index()] = std::max(0.0, secondsBetween(a.requested, a.ended) - a.processor) * graph.cores(a.task);
    return std::accumulate(seconds.begin(), seconds.end(), 0.0);
}

Result<std::optional<NetworkModel>> networkOf(const Scenario& scenario) {
    if (!scenario.file.real.shaped) return std::optional<NetworkModel>();
    Result<NetworkModel> network = makeNetworkModel(scenario.file.network, *scenario.platform);
    if (!network) return network.error();
    return std::optional<NetworkModel>(std::move(*network));
}

void fillReport(RealReport& report, const RealWorld& world, const Kernel& kernel) {
    const Run& run = *report.run;
    report.taskSeconds.assign(run.scenario->graph->taskCount(), 0);
    for (const AttemptTime& a : world.attempts()) report.taskSeconds[a.task.index()] = secondsBetween(a.begun, a.ended);
    report.overheadSeconds = medianOverhead(world.attempts());
    report.measuredMakespan = lastCommitIn(*run.trace).seconds();
    report.results = resultsOf(world.collector(), kernel);
    if (!run.complete()) {
        report.notes.push_back(Message("The run did not finish, so there is nothing to predict."));
        return;
    }
    std::vector<double> seconds = report.taskSeconds;
    for (double& each : seconds) each += report.overheadSeconds;
    Result<RunPtr> predicted = simulateWithTimes(run, seconds, Progress());
    if (!predicted) {
        report.notes.push_back(Message("The prediction failed: %1", {predicted.error().message()}));
        return;
    }
    report.predicted = std::move(*predicted);
    report.predictedMakespan = lastCommitIn(*report.predicted->trace).seconds();
    if (report.measuredMakespan > 0) {
        report.relativeError = (report.predictedMakespan - report.measuredMakespan) / report.measuredMakespan;
    }
}

// The run as it was, with what one worker alone would take for its tasks. A copy: others watch the run itself.
RunPtr withAloneTime(const std::shared_ptr<Run>& run, const RealWorld& world, const Kernel& kernel, RunControl& control,
                     Messages& notes) {
    if (!run->complete() || !kernel.computesOnItsThreads()) return run;
    const std::size_t workers = run->scenario->platform->totalCores();
    const std::optional<AloneTime> alone = aloneTime(kernel, world.attempts(), workers, lastCommitIn(*run->trace).seconds(), control.progress);
    if (!alone || alone->seconds <= 0) return run;
    auto judged = std::make_shared<Run>(*run);
    judged->cpuSeconds = alone->seconds;
    const std::string seconds = formatQuantity(alone->seconds, Dimension::time);
    if (alone->sample > 0)
        notes.push_back(
            Message("The speed-up compares with one worker alone on this machine: %1 for all tasks, calibrated with %2 of them.",
                    {seconds, alone->sample}));
    return judged;
}

// It gets the original graph: derived costs are for the scheduler.
Result<std::unique_ptr<Kernel>> kernelOf(const Scenario& scenario, std::uint32_t oneIn, std::shared_ptr<ImageFeed> feed) {
    const ScenarioFile& file = scenario.file;
    return makeKernel(file.real.kernel, KernelSetup{scenario.graph, file.real.images, file.baseFolder, file.seed, oneIn, std::move(feed),
                                                    scenario.part<ConfirmedCommand>()});
}

}  // namespace

Result<RunPtr> simulateWithTimes(const Run& real, const std::vector<double>& seconds, const Progress& progress) {
    Result<ScenarioPtr> scenario = measuredScenario(*real.scenario, seconds, *real.trace);
    if (!scenario) return scenario.error();
    Result<std::unique_ptr<Scheduler>> scheduler = openScheduler((*scenario)->file.scheduler, (*scenario)->file.baseFolder);
    if (!scheduler) return scheduler.error();
    Result<NetworkModel> network = makeNetworkModel((*scenario)->file.network, *(*scenario)->platform,
                                                    SimWorld::capacitiesBeyondLinks(*(*scenario)->platform, {}, (*scenario)->file.failures));
    if (!network) return network.error();

    std::shared_ptr<Run> run = newRun(*scenario, WorldKind::simulated);
    run->plan = real.plan;
    SimWorld world(*(*scenario)->platform, std::move(*network), (*scenario)->file.failures, (*scenario)->file.seed,
                   Disks(*(*scenario)->platform, DiskModel{}, false), nullptr, (*scenario)->graph.get());
    RunControl control;
    control.progress.isPartOf(progress);
    play(world, *run, **scheduler, control);
    return RunPtr(run);
}

Result<PreparedRun> prepareRealRun(const Scenario& scenario, Progress& progress, std::uint32_t oneIn, std::shared_ptr<ImageFeed> feed,
                                   const ProcessGroup* ranks) {
    const Result<RealScenario> real = realScenario(scenario, ranks);
    if (!real) return real.error();
    const Result<ScenarioPtr> derived = oneIn > 1 ? shortenedScenario(*real->scenario, oneIn) : Result<ScenarioPtr>(real->scenario);
    if (!derived) return derived.error();
    const ScenarioFile& file = (*derived)->file;
    Result<std::unique_ptr<Scheduler>> scheduler = openScheduler(file.scheduler, file.baseFolder);
    if (!scheduler) return scheduler.error();
    Result<std::unique_ptr<Kernel>> kernel = kernelOf(scenario, oneIn, std::move(feed));
    if (!kernel) return kernel.error();

    PreparedRun prepared{std::move(*kernel), std::move(*scheduler), newRun(*derived, WorldKind::real)};
    RealReport& report = prepared.report;
    report.notes = prepared.kernel->notes();
    report.shareOfWork = prepared.kernel->shareOfWork();
    report.notes.insert(report.notes.end(), real->notes.begin(), real->notes.end());
    if (prepared.scheduler->isStatic()) {
        Result<Plan> plan = planOnly(**derived, &progress);
        if (!plan) return plan.error();
        prepared.run->plan = std::move(plan->placements);
        prepared.run->search = std::move(plan->search);
    }
    return prepared;
}

Status playRealRun(PreparedRun& prepared, std::unique_ptr<WorkerPool> crew, RunControl& control, const RunStarted& started) {
    const std::shared_ptr<Run>& run = prepared.run;
    const Scenario& scenario = *run->scenario;
    const Kernel& kernel = *prepared.kernel;
    Result<std::optional<NetworkModel>> network = networkOf(scenario);
    if (!network) return network.error();
    RealWorld world(*scenario.platform, std::move(crew), std::move(*network), scenario.file.failures, scenario.file.seed, &control, scenario.graph.get());
    control.progress.begin(scenario.graph->taskCount());
    if (started) started(run);
    play(world, *run, *prepared.scheduler, control);
    if (run->outcome == Outcome::failed && !world.kernelError().empty()) run->failure += Message(": %1", {world.kernelError()});
    prepared.report.run = withAloneTime(run, world, kernel, control, prepared.report.notes);
    if (kernel.computesOnItsThreads()) prepared.offCore = offCoreSeconds(world.attempts(), *scenario.graph);
    fillReport(prepared.report, world, kernel);
    return Done{};
}

Result<RealReport> runReal(ScenarioPtr scenario, RunControl& control, const RunStarted& started) {
    if (realSystemOf(*scenario) != nullptr) {
        Result<SameJob> job = measureSameJob(*scenario, control);
        if (!job) return job.error();
        if (!job->real.run) return failure("the run was cancelled");
        return std::move(job->real);
    }
    Result<PreparedRun> prepared = prepareRealRun(*scenario, control.progress);
    if (!prepared) return prepared.error();
    if (const Status played = playRealRun(*prepared, threadPool(*prepared->kernel), control, started); !played) return played.error();
    return std::move(prepared->report);
}

Result<RealReport> runRealOnRanks(const Scenario& scenario, ProcessGroup& ranks, RunControl& control) {
    if (ranks.rank() != 0) {
        const Result<std::unique_ptr<Kernel>> kernel = kernelOf(scenario, 1, {});
        if (const Status ready = ranks.agree(kernel ? Status(Done{}) : kernel.error()); !ready) return ready.error();
        serveInPool(**kernel, ranks);
        return RealReport{};
    }
    Result<PreparedRun> prepared = prepareRealRun(scenario, control.progress, 1, {}, &ranks);
    if (const Status ready = ranks.agree(prepared ? Status(Done{}) : prepared.error()); !ready) return ready.error();
    if (const Status played = playRealRun(*prepared, rankPool(*prepared->kernel, ranks), control, {}); !played) return played.error();
    return std::move(prepared->report);
}

MeasuredRun measuredRun(const RealReport& report) {
    const AnswerCounts answers = countAnswers(report.results);
    return {report.run, RunMeasures(*report.run, {}, answers.right + answers.wrong > 0 ? std::optional(answers) : std::nullopt)};
}

}  // namespace loom
