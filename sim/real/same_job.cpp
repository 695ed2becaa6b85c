#include "sim/real/same_job.h"

#include <algorithm>
#include <cstdlib>
#include <numeric>
#include <thread>

#include "core/base/os/process.h"
#include "core/results/trace/timeline.h"
#include "sim/real/real_scenario.h"
#include "sim/real/real_session.h"
#include "sim/real/system_runs.h"

namespace loom {

namespace {

Result<SameJob> modelJob(const Run& real, Calibration calibration, const Progress& progress) {
    if (progress.cancelled()) return SameJob{};
    const Result<RunPtr> simulated = simulateWithTimes(real, calibration.taskSeconds, progress);
    if (!simulated) return simulated.error();
    return SameJob{std::move(calibration), *simulated, modelledAnswers(**simulated)};
}

void addRealAnswer(SameJob& job, std::optional<double> offCore) {
    if (!job.answers || !job.real.run->complete()) return;
    job.answers->real = answerTimeOf(*job.real.run);
    job.answers->offCore = offCore;
}

// Its scenario is the machine as it was measured.
Result<SameJob> sameJobOfSavedSystem(const RunPtr& real, const Progress& progress) {
    RunControl control;
    control.progress.isPartOf(progress);
    const Result<RunPtr> simulated = simulate(real->scenario, control);
    if (!simulated) return simulated.error();
    SameJob job;
    job.calibration.sample = Calibration::Sample::savedRun;
    job.simulated = *simulated;
    job.answers = modelledAnswers(**simulated);
    job.real.run = real;
    addRealAnswer(job, std::nullopt);
    return job;
}

}  // namespace

double expectedSeconds(const SameJob& job) {
    const std::vector<double>& tasks = job.calibration.taskSeconds;
    const double work = std::accumulate(tasks.begin(), tasks.end(), job.workSeconds);
    return std::max(job.simulated->trace->end().seconds(), work / std::max(1u, std::thread::hardware_concurrency()));
}

Result<SameJob> measureSameJob(const Scenario& scenario, RunControl& control, const SameJobOptions& options) {
    if (const Status possible = checkRunsForReal(scenario); !possible) return possible.error();
    if (const RealSystem* system = realSystemOf(scenario)) return system->measure(scenario, control, options);
    Result<PreparedRun> prepared = prepareRealRun(scenario, control.progress, options.oneIn, options.feed);
    if (!prepared) return prepared.error();
    Result<Calibration> calibration = prepared->kernel->calibrate(control.progress);
    if (!calibration) return calibration.error();
    Result<SameJob> job = modelJob(*prepared->run, std::move(*calibration), control.progress);
    if (!job || control.progress.cancelled()) return job;
    job->real.shareOfWork = prepared->report.shareOfWork;
    job->notes = prepared->report.notes;
    job->labelNames = prepared->kernel->labelNames();
    if (expectedSeconds(*job) > options.longest) return job;
    job->load = loadAverage();
    const Status played = playRealRun(*prepared, threadPool(*prepared->kernel), control, [&](const RunPtr& run) {
        job->real.run = run;
        if (options.started) options.started(*job);
    });
    if (!played) return played.error();
    job->real = std::move(prepared->report);
    addRealAnswer(*job, prepared->offCore);
    return job;
}

Result<SameJob> sameJobOfSaved(const RunPtr& real, const Progress& progress) {
    if (realSystemOf(*real->scenario) != nullptr) return sameJobOfSavedSystem(real, progress);
    Timeline timeline(*real->scenario->graph, *real->scenario->platform, *real->trace, TransferBars::no);
    timeline.update();
    std::vector<double> seconds(real->scenario->graph->taskCount());
    for (const Bar& bar : timeline.bars())
        if (bar.kind == BarKind::compute) seconds[bar.task.index()] = (bar.end - bar.begin).seconds();
    if (const double total = std::accumulate(seconds.begin(), seconds.end(), 0.0); total > 0 && real->cpuSeconds > 0)
        for (double& each : seconds) each *= real->cpuSeconds / total;
    Result<SameJob> job = modelJob(*real, {.sample = Calibration::Sample::savedRun, .taskSeconds = std::move(seconds)}, progress);
    if (!job) return job;
    job->real.run = real;
    addRealAnswer(*job, std::nullopt);
    return job;
}

}  // namespace loom
