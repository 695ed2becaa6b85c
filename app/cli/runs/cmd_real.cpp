#include <cstdio>
#include <filesystem>
#include <map>
#include <optional>
#include <utility>

#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/kept_files.h"
#include "app/cli/common/launched.h"
#include "app/cli/common/output.h"
#include "app/cli/common/run_report.h"
#include "app/cli/common/unused_options.h"
#include "app/cli/common/watched.h"
#include "app/cli/runs/images_report.h"
#include "app/cli/runs/real_command.h"
#include "app/cli/runs/real_report.h"
#include "app/cli/scenario_options.h"
#include "core/io/report/write_data.h"
#include "core/results/sections/run_sections.h"
#include "core/scenario/scenario_paths.h"
#include "core/scenario/workload/measured_model.h"
#include "core/systems/system.h"
#include "sim/real/image_job.h"
#include "sim/real/kernels/preprocessing.h"
#include "sim/real/real_run.h"
#include "sim/real/system_runs.h"
#include "sim/session/measured_run.h"

namespace loom::cli {

namespace {

// A path on the command line starts at the current folder. One that leads nowhere from there may start at the scenario's.
std::string typedPath(const std::string& path, const std::string& baseFolder) {
    std::error_code unknown;
    const bool isBesideScenario = !std::filesystem::exists(path, unknown) && std::filesystem::exists(std::filesystem::path(baseFolder) / path, unknown);
    return baseFolder.empty() || isBesideScenario ? path : absolutePath(path);
}

Status applyRealOptions(const RealOptions& options, RealSpec& real, const std::string& baseFolder) {
    if (options.workers > 0) real.workers = options.workers;
    if (!options.images.empty()) real.images = typedPath(options.images, baseFolder);
    Spec typed;
    if (!options.kernel.empty()) {
        const Result<Spec> spec = parseOption("--kernel", options.kernel);
        if (!spec) return spec.error();
        real.kernel = typed = *spec;
    }
    if (options.kernel.empty() && options.network.find("model") != nullptr) real.kernel = {"inference", {}};  // labels and preprocessing were another model's
    for (const auto& [key, value] : options.network.arguments) {
        if (real.kernel.name != "inference" && !options.kernel.empty()) return failure("--%1 is for the kernel inference", {key});
        if (real.kernel.name != "inference") real.kernel = {"inference", {}};
        typed.set(key, value);
    }
    for (const auto& [key, value] : typed.arguments) real.kernel.set(key, namesKernelFile(key, value) ? typedPath(value, baseFolder) : value);
    return Done{};
}

Result<ScenarioPtr> scenarioOfFolder(const RealOptions& options) {
    RealSpec real;
    if (const Status applied = applyRealOptions(options, real, {}); !applied) return applied.error();
    if (real.images.empty() || real.kernel.name != "inference") return failure("name a scenario, --model FILE.onnx and --images FOLDER, or --command and --inputs FOLDER");
    std::vector<Spec> none;
    return resolveInput({.path = {}, .label = options.images, .file = imageJob(real), .named = {true, true}}, options.overrides, none, kCommandLine);
}

Result<ScenarioPtr> realScenario(const RealOptions& options) {
    Result<ScenarioPtr> scenario = options.input.empty() ? scenarioOfFolder(options) : loadScenario(options.input, options.overrides);
    if (!scenario) return scenario;
    ScenarioFile file = (*scenario)->file;
    if (const Status applied = applyRealOptions(options, file.real, file.baseFolder); !applied) return applied.error();
    const std::optional<Status> checked = firstAnswer(cliFeatures(), &CliFeature::checkRealOptions, options, **scenario);
    if (checked && !*checked) return checked->error();
    if (!checked && options.repeat > 0) return failure("--repeat is for a program of ranks or for training; tasks run once");
    if (file.real.kernel.name != "inference" && !file.system) warnOfUnused("--images", "only the kernel inference reads images");
    if (!options.keepAs.empty() && !isImageJob(file)) return failure("--keep-as needs the workload image-recognition and the kernel inference");
    if (options.csv && (file.real.kernel.name != "inference" || file.system)) return failure("--csv needs tasks and the kernel inference");
    return resolveScenario(std::move(file));
}

// The kernel finds weights and configurations beside the model by itself.
Status checkKeepsModel(const RealOptions& options, const Scenario& scenario) {
    if (const Result<Spec> again = parseSpec(scenario.file.real.kernel.text()); !again && (options.kept.any() || !options.keepAs.empty()))
        return failure("a saved file cannot name a model whose path has a comma or an open bracket");
    return checkKeepAs(options, scenario.file);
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
    std::map<std::string, std::uint64_t> counts;  // two classes may have one name
    for (std::int32_t label = 0; const std::uint64_t count : results.labelCounts) {
        const std::string name = results.nameOf(label++);
        labels[name] = counts[name] += count;
    }
    for (std::size_t t = 0; t < report.taskSeconds.size(); ++t) times[scenario.graph->name(TaskId(t))] = report.taskSeconds[t];
    data.merge(ReportValue::object({{"duplicates", results.duplicates},
                                    {"summary", results.summary},
                                    {"labels", labels},
                                    {"taskTimes", times},
                                    {"notes", report.notes}}));
    if (const ImageTimes each = results.times.mean(); results.times.inferred > 0)
        data["imageTimes"] = ReportValue::object({{"read", each.read}, {"decode", each.decode}, {"inference", each.infer}, {"diskWait", each.waited}});
    for (const UnreadableImage& image : results.unreadable) data["unreadable"].add(results.fileOf(image.item));
    if (withAnswers) data["answers"] = itemAnswersTable(results).data();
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

void warnOfUnreadable(const KernelResults& results) {
    for (const UnreadableImage& image : results.unreadable) reportWarning(Message("%1: %2", {results.fileOf(image.item), image.cause}));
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
    const KernelResults& results = report->results;
    Status kept = keep(*report->run, options.kept);
    const bool isTimed = results.times.inferred > 0;
    if (kept && isTimed && !options.keepAs.empty())
        kept = saveScenarioFile(withMeasuredTimes(*scenario, results.times, report->run->scenario->platform->totalCores()), options.keepAs);
    warnOfUnreadable(results);
    if (options.json) {
        printData(realTasksData(*report, measures, options.answers));
    } else if (options.csv) {
        printRaw(writeTableCsv(itemAnswersTable(results, true), "\n", 6));
        for (const Message& note : results.notes) std::fprintf(stderr, "%s\n", oneLine(note.english()).c_str());
    } else {
        const bool isOfFolder = isTimed && !results.files.empty() && (options.input.empty() || options.answers);
        Report text = isOfFolder ? imageFolderReport(*report, options.answers) : realTasksReport(*report, measures);
        if (kept && isTimed && (options.input.empty() || !options.keepAs.empty())) text.push_back(planningHint(options.keepAs));
        printText(text);
    }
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
    warnOfUnreadable(job->real.results);
    RealRunReport here = realSystemReport(*job);
    Report& report = here.sections;
    if (options.answers) report.back().data["answers"] = itemAnswersTable(job->real.results).data();
    if (options.json) report.emplace(report.begin())->data = runData(RunMeasures(*job->real.run));
    printReport(report, options.json);
    if (!kept) return reportError(kept.error());
    return realSystemStatus(*job, here.wrong, options.input);
}

int real(const RealOptions& options, const CLI::App& parsed) {
    if (const std::optional<int> status = firstAnswer(cliFeatures(), &CliFeature::takeOverReal, options, parsed)) return *status;
    if (asksForCommand(options)) return realCommand(options);
    const KeptFiles kept = isFirstRank() ? options.kept : KeptFiles{};
    if (const Status alone = checkKept(kept, options.json); !alone) return reportError(alone.error());
    const Result<ScenarioPtr> scenario = realScenario(options);
    if (!scenario) return reportError(scenario.error().in(options.input));
    if (const Status free = checkKept(kept, options.input, **scenario); !free) return reportError(free.error());
    if (const Status free = checkKeepsModel(options, **scenario); !free) return reportError(free.error());
    const Result<ProcessGroup*> ranks = ranksFor(options, **scenario);
    if (!ranks) return reportError(ranks.error());
    if (const std::optional<int> status = firstAnswer(cliFeatures(), &CliFeature::takeOverRealScenario, options, *scenario)) return *status;
    return realSystemOf(**scenario) != nullptr ? realSystem(options, **scenario, *ranks) : realTasks(options, *scenario, *ranks);
}

}  // namespace

CommandAction declareReal(CLI::App& command) {
    static RealOptions options;
    addInput(command, options.input);
    command.get_option("INPUT")->required(false);
    command.add_option("--workers", options.workers,
                       "worker threads (default: what the scenario says); under mpirun every rank is one")->transform(wholeNumber(1, 1024));
    addOverrides(command, options.overrides);
    command.add_option("--repeat", options.repeat, "runs of a program of ranks or of training, whose median counts (default: as fit in 1 s)")
        ->transform(wholeNumber(1, 10'000));
    command.add_option("--kernel", options.kernel, "spin, matrix or inference[...]; see 'clusterloom kernels'");
    command.add_option("--images", options.images, "folder of images for the inference kernel; with --model, no INPUT is needed");
    const auto addNetworkOption = [&command](const std::string& name, const std::string& help) {
        command.add_option_function<std::string>("--" + name, [name](const std::string& value) {
            const bool isList = !namesKernelFile(name, value) && value.find(',') != std::string::npos;
            options.network.set(name, isList ? "[" + value + "]" : value);
        }, help)->group("Your own model")->check(notEmpty());
    };
    addNetworkOption("model", "an ONNX file");
    addNetworkOption("labels", "file with one class name a line (default: config.json or labels.txt beside the model)");
    for (const ParamDef& param : preprocessingParams()) addNetworkOption(param.name, param.help);
    addCommandOptions(command, options);
    command.add_flag("--answers", options.answers, "print every item's answer, or a command's times");
    addText(command, "--keep-as", options.keepAs, "write a scenario with the measured times, for 'clusterloom plan'");
    callEach(cliFeatures(), &CliFeature::addRealOptions, command);
    addKeptFiles(command, options.kept);
    addJson(command, options.json);
    command.add_flag("--csv", options.csv, "print the same as CSV")->excludes("--json");
    command.footer("Running under mpirun needs MPI, which is optional: apt install openmpi-bin.\n"
                   "With more ranks than cores, give mpirun --oversubscribe.");
    return [](const CLI::App& parsed) { return real(options, parsed); };
}

}  // namespace loom::cli
