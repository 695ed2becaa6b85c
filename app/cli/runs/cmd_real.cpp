#include <optional>
#include <utility>

#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/kept_files.h"
#include "app/cli/common/launched.h"
#include "app/cli/common/output.h"
#include "app/cli/common/run_report.h"
#include "app/cli/common/watched.h"
#include "app/cli/runs/real_report.h"
#include "app/cli/scenario_options.h"
#include "core/results/sections/run_sections.h"
#include "core/systems/system.h"
#include "sim/real/real_run.h"
#include "sim/real/system_runs.h"
#include "sim/session/measured_run.h"

namespace loom::cli {

namespace {

Result<ScenarioPtr> realScenario(const RealOptions& options) {
    Result<ScenarioPtr> scenario = loadScenario(options.input, options.overrides);
    if (!scenario) return scenario;
    ScenarioFile file = (*scenario)->file;
    if (options.workers > 0) file.real.workers = options.workers;
    if (!options.images.empty()) file.real.images = options.images;
    if (!options.kernel.empty()) {
        const Result<Spec> spec = parseOption("--kernel", options.kernel);
        if (!spec) return spec.error();
        file.real.kernel = *spec;
    }
    const std::optional<Status> checked = firstAnswer(cliFeatures(), &CliFeature::checkRealOptions, options, **scenario);
    if (checked && !*checked) return checked->error();
    if (!checked && options.repeat > 0) return failure("--repeat is for a program of ranks or for training; tasks run once");
    return resolveScenario(std::move(file));
}

ReportValue itemAnswersData(const KernelResults& results) {
    ReportTable answers({{"item"}, {"label"}, {"truth"}, {"score"}});
    for (const ItemAnswer& each : results.answers) answers.add({each.item, each.label, each.truth, each.score});
    return answers.data();
}

// The keys of `run`, and those of a real run.
ReportValue realTasksData(const RealReport& report, const RunMeasures& measures, bool withAnswers) {
    const Scenario& scenario = *report.run->scenario;
    const auto& results = report.results;
    const std::size_t items = results.answers.size();
    ReportValue data = runData(measures);
    data.merge(ReportValue::object(
        {{"kernel", scenario.file.real.kernel.text()},
         {"workers", scenario.platform->totalCores()},
         {"makespan", report.measuredMakespan},
         {"predicted", report.predictedMakespan},
         {"error", report.relativeError},
         {"overhead", report.overheadSeconds},
         {"items", items},
         {"itemsPerSecond", report.measuredMakespan > 0 ? static_cast<double>(items) / report.measuredMakespan : 0.0}}));
    if (const std::optional<AnswerCounts>& counts = measures.answers()) {
        data["right"] = counts->right;
        data["wrong"] = counts->wrong;
    }
    if (report.run->cpuSeconds > 0) {
        data["oneWorker"] = report.run->cpuSeconds;
        data["speedup"] = measures.metrics().speedup;
    }
    ReportValue labels = ReportValue::object(), times = ReportValue::object();
    for (std::size_t label = 0; label < results.labelCounts.size(); ++label)
        labels[label < results.labelNames.size() ? results.labelNames[label] : std::to_string(label)] =
            results.labelCounts[label];
    for (std::size_t t = 0; t < report.taskSeconds.size(); ++t) times[scenario.graph->name(TaskId(t))] = report.taskSeconds[t];
    data.merge(ReportValue::object({{"duplicates", results.duplicates},
                                    {"summary", results.summary},
                                    {"labels", labels},
                                    {"taskTimes", times},
                                    {"notes", report.notes}}));
    if (withAnswers) data["answers"] = itemAnswersData(results);
    return data;
}

Report realTasksReport(const RealReport& report, const RunMeasures& measures) {
    ReportTable table({{"", Text("answer")}, {"", Text("makespan"), seconds}, {"", Text("difference")}});
    table.add({"measured", report.measuredMakespan});
    table.add({"predicted from measured task times", report.predictedMakespan,
               percentDifference(report.predictedMakespan, report.measuredMakespan)});
    ReportSection answers, metrics = metricsSection({measures});
    answers.lines(report.notes);
    answers.table(std::move(table));
    metrics.line(Message("overhead per task: %1", {seconds(report.overheadSeconds)}));
    if (const std::size_t items = report.results.answers.size(); items > 0)
        metrics.line(Message("%1: %2 items/s",
                             {report.results.summary, formatNumber(static_cast<double>(items) / report.measuredMakespan, 4)}));
    return {answers, metrics};
}

// The ranks of mpirun, or null. Each has read the input for itself, perhaps on a machine of its own.
Result<ProcessGroup*> ranksFor(const RealOptions& options, const Scenario& scenario) {
    const Result<ProcessGroup*> ranks = joinRanks();
    if (!ranks || *ranks == nullptr) return ranks;
    ProcessGroup& group = **ranks;
    const std::string mine = formatScenario(scenario.file) + std::to_string(scenario.graph->taskCount());
    Status fit = Done{};
    if (group.broadcast(mine) != mine) fit = Error{options.input, {}, Message("is not the scenario that rank 0 has read")};
    if (options.workers > 0 && options.workers != group.size())
        fit = failure("--workers: under mpirun every rank is a worker; leave it out, or start %1 ranks", {options.workers});
    if (const Status all = group.agree(fit); !all) return all.error();
    return ranks;
}

int realTasks(const RealOptions& options, const ScenarioPtr& scenario, ProcessGroup* ranks) {
    RunControl control;
    const Result<RealReport> report = [&] {
        std::optional<Watched> watched;
        if (isFirstRank()) watched.emplace(control.progress, "running for real");
        return ranks != nullptr ? runRealOnRanks(*scenario, *ranks, control) : runReal(scenario, control);
    }();
    if (!report) return reportError(report.error().in(options.input));
    if (!isFirstRank()) return kDone;
    const RunMeasures measures = measuredRun(*report).measures;
    const Status kept = keep(*report->run, options.kept);
    if (options.json) printData(realTasksData(*report, measures, options.answers));
    else printText(realTasksReport(*report, measures));
    if (!kept) return reportError(kept.error());
    return runStatus(*report->run, options.input);
}

int realSystem(const RealOptions& options, const Scenario& scenario, ProcessGroup* ranks) {
    RunControl control;
    const Result<SameJob> job = [&] {
        std::optional<Watched> watched;
        if (isFirstRank()) watched.emplace(control.progress, "running for real");
        return measureSameJob(scenario, control, {.repeats = options.repeat, .processes = ranks});
    }();
    if (!job) return reportError(job.error().in(options.input));
    if (!isFirstRank()) return kDone;
    if (!job->real.run) return reportError(failure("the run was cancelled").in(options.input), kRunFailed);
    const Status kept = keep(*job->real.run, options.kept);
    RealRunReport here = realSystemReport(*job);
    Report& report = here.sections;
    if (options.answers) report.back().data["answers"] = itemAnswersData(job->real.results);
    if (options.json) report.emplace(report.begin())->data = runData(RunMeasures(*job->real.run));
    printReport(report, options.json);
    if (!kept) return reportError(kept.error());
    return realSystemStatus(*job, here.wrong, options.input);
}

int real(const RealOptions& options, const CLI::App& parsed) {
    if (const std::optional<int> status = firstAnswer(cliFeatures(), &CliFeature::takeOverReal, options, parsed)) return *status;
    const KeptFiles kept = isFirstRank() ? options.kept : KeptFiles{};
    if (const Status alone = checkKept(kept, options.json); !alone) return reportError(alone.error());
    const Result<ScenarioPtr> scenario = realScenario(options);
    if (!scenario) return reportError(scenario.error().in(options.input));
    if (const Status free = checkKept(kept, options.input, **scenario); !free) return reportError(free.error());
    const Result<ProcessGroup*> ranks = ranksFor(options, **scenario);
    if (!ranks) return reportError(ranks.error());
    if (const std::optional<int> status = firstAnswer(cliFeatures(), &CliFeature::takeOverRealScenario, options, *scenario)) return *status;
    return realSystemOf(**scenario) != nullptr ? realSystem(options, **scenario, *ranks) : realTasks(options, *scenario, *ranks);
}

}  // namespace

CommandAction declareReal(CLI::App& command) {
    static RealOptions options;
    addInput(command, options.input);
    command.add_option("--workers", options.workers,
                       "worker threads (default: what the scenario says); under mpirun every rank is one")->transform(wholeNumber(1, 1024));
    addOverrides(command, options.overrides);
    command.add_option("--repeat", options.repeat, "runs of a program of ranks or of training, whose median counts (default: as fit in 1 s)")
        ->transform(wholeNumber(1, 10'000));
    command.add_option("--kernel", options.kernel, "spin, matrix or inference[...]; see 'clusterloom kernels'");
    command.add_option("--images", options.images, "folder of images for the inference kernel");
    command.add_flag("--answers", options.answers, "with --json: every item's answer");
    callEach(cliFeatures(), &CliFeature::addRealOptions, command);
    addKeptFiles(command, options.kept);
    addJson(command, options.json);
    command.footer("Running under mpirun needs MPI, which is optional: apt install openmpi-bin.\n"
                   "With more ranks than cores, give mpirun --oversubscribe.");
    return [](const CLI::App& parsed) { return real(options, parsed); };
}

}  // namespace loom::cli
