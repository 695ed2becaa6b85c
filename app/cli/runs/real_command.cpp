#include "app/cli/runs/real_command.h"

#include <cstdio>
#include <map>

#include "app/cli/common/input.h"
#include "app/cli/common/launched.h"
#include "app/cli/common/output.h"
#include "app/cli/common/unused_options.h"
#include "app/cli/common/watched.h"
#include "app/cli/scenario_options.h"
#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/import/log_importer.h"
#include "core/io/report/write_data.h"
#include "core/io/text/shell_text.h"
#include "core/scenario/scenario_paths.h"
#include "sim/real/command_job.h"
#include "sim/real/kernels/model_files.h"
#include "sim/real/real_run.h"

namespace loom::cli {

namespace {

struct CommandOutcome {
    ItemJob job{};
    KernelResults results{};       // of the run of all inputs, or else of the sample
    std::optional<double> real{};  // s for all inputs
};

void announce(const Message& sentence) { std::fprintf(stderr, "%s\n", oneLine(sentence.english()).c_str()); }

void warnOfFailedInputs(const KernelResults& results) {
    constexpr std::size_t kNamed = 10;
    for (const UnreadableImage& each : std::span(results.unreadable).first(std::min(kNamed, results.unreadable.size())))
        reportWarning(Message("%1: %2", {results.fileOf(each.item), each.cause}));
    if (results.unreadable.size() > kNamed)
        reportWarning(Message("%1 inputs failed; --answers or --csv lists all", {results.unreadable.size()}));
}

ReportTable itemRunsTable(const KernelResults& results) {
    std::map<std::uint32_t, Message> causes;
    for (const UnreadableImage& each : results.unreadable) causes[each.item] = each.cause;
    ReportTable table({{"file", Text("file")},
                       {"elapsed", Text("elapsed"), seconds},
                       {"processor", Text("processor time"), seconds},
                       {"memory", Text("peak memory")},
                       {"error", titleIf(!causes.empty(), Text("error"))}});
    for (const ItemRun& run : results.runs)
        table.add({results.fileOf(run.item), run.elapsed, run.processor,
                   ReportCell(run.memory, formatQuantity(run.memory, Dimension::memory)),
                   run.failed ? ReportCell(causes[run.item]) : ReportCell()});
    table.maxPrintedRows = SIZE_MAX;
    return table;
}

ReportSection furtherStepsSection(const RealOptions& options, bool hasRunAll) {
    ReportSection section;
    if (!hasRunAll) section.line(Text("Add --all to run every input afterwards, and to see the prediction beside the truth."));
    if (options.keepAs.empty()) {
        if (options.input.empty())
            section.line(Text("To plan, add --keep-as FILE.json, which writes the measured times as a scenario."));
        return section;
    }
    section.line(Message("The measured times are kept in %1. This plans a million such inputs for one night:", {options.keepAs}));
    section.command(shellLine(
        {"clusterloom", "plan", options.keepAs, "--set", "workload.items=1000000", "--begins", "22:00", "--deadline", "6:00"}));
    return section;
}

int printOutcome(const RealOptions& options, const CommandOutcome& outcome) {
    const Result<ItemPrediction> predicted = predictItems(outcome.job.file, outcome.job.file.real.workers);
    if (!predicted) return reportError(predicted.error());
    const std::optional<double> real = outcome.real;
    const ReportTable runs = itemRunsTable(outcome.results);
    if (options.csv) {
        announce(predicted->sentence(real));
        printRaw(writeTableCsv(runs, "\n", 6));
    } else if (options.json) {
        ReportValue data = ReportValue::object(
            {{"answer", predicted->sentence(real)},
             {"items", predicted->items},
             {"workers", predicted->workers},
             {"formula", ReportValue::object({{"serialTotal", predicted->serial}, {"areaBound", predicted->bound}})},
             {"predicted", predicted->simulated},
             {"range", ReportValue::object({{"low", predicted->low}, {"high", predicted->high}})},
             {"makespan", real ? ReportValue(*real) : ReportValue()},
             {"failed", outcome.results.unreadable.size()},
             {"notes", outcome.job.findings}});
        if (options.input.empty()) data["measured"] = outcome.job.data;
        if (options.answers) data["answers"] = runs.data();
        printData(data);
    } else {
        ReportSection head, answers, rows;
        head.line(predicted->sentence(real));
        head.lines(outcome.job.findings);
        ReportTable table(
            {{"", Text("answer")}, {"", Text("makespan"), seconds}, {"", Text("difference")}, {"", Text("method")}});
        const auto difference = [&](double time) { return real ? percentDifference(time, *real) : std::string(); };
        table.add({"formula", predicted->serial, "", "the sum of the inputs' times on these workers"});
        table.add({"lower bound", predicted->bound, difference(predicted->bound), "that sum over the workers"});
        table.add({"simulation", predicted->simulated, difference(predicted->simulated), "a free worker takes the next input"});
        if (real) table.add({"real run", *real, "", "measured just now"});
        answers.table(std::move(table));
        if (options.answers) rows.table(runs);
        printText({head, answers, rows, furtherStepsSection(options, real.has_value())});
    }
    return real && !outcome.results.unreadable.empty() ? kRunFailed : kDone;
}

int runAllInputs(const RealOptions& options, ItemJob job, std::optional<ConfirmedCommand> command) {
    const Result<ScenarioPtr> scenario = confirmedCommandJob(job.file, std::move(command));
    if (!scenario) return reportError(scenario.error().in(options.input));
    if (const Status free = checkKept(options.kept, options.input, **scenario); !free) return reportError(free.error());
    job.file.real.workers = (*scenario)->file.real.workers;
    RunControl control;
    const Result<RealReport> report = watching(control.progress, "running all inputs", [&] {
        return runReal(*scenario, control, [&](const RunPtr&) {
            announce(Message("The command now runs once for each of all %1 inputs.",
                             {(*scenario)->part<ConfirmedCommand>()->files.size()}));
        });
    });
    if (!report) return reportError(report.error().in(options.input));
    warnOfFailedInputs(report->results);
    if (const Status kept = keep(*report->run, options.kept); !kept) return reportError(kept.error());
    if (!report->run->complete())
        return reportError(failure("stopped after %1 of the inputs", {report->results.runs.size()}), kRunFailed);
    if (const std::size_t failed = report->results.unreadable.size(); failed > 0)
        job.findings.insert(
            job.findings.begin(),
            Message("The command failed for %1 of them. A saved run, a report or a trace counts these as finished tasks.",
                    {failed}));
    for (const Message& note : report->results.notes)
        if (ranges::count(job.findings, note) == 0) job.findings.push_back(note);
    return printOutcome(options, {std::move(job), report->results, report->measuredMakespan});
}

int runKeptCommandJob(const RealOptions& options) {
    if (options.sample > 0 || !options.keepAs.empty())
        return reportError(failure("--sample and --keep-as are for a new measurement, which needs no scenario"));
    const Result<ScenarioPtr> scenario = loadScenario(options.input, options.overrides);
    if (!scenario) return reportError(scenario.error());
    ItemJob job{(*scenario)->file};
    RealSpec& real = job.file.real;
    if (const auto* workload = std::get_if<Spec>(&job.file.workload); workload == nullptr || workload->name != "items")
        return reportError(failure("--command needs the workload 'items', as --keep-as writes it").in(options.input));
    if (!real.command.empty() && real.command != options.command)
        reportWarning(Message("the prediction is that of another command: %1", {real.command}));
    warnOfUnused("--platform --nodes --cores --network", "the command runs on this computer, with --workers");
    if (options.overrides.sets("platform"))
        reportWarning(Message("settings of the platform are not used: the command runs on this computer"));
    real.kernel = {"command", {}};
    real.command = options.command;
    if (!options.inputs.empty()) real.inputs = absolutePath(options.inputs);
    if (options.workers > job.file.real.workers && job.file.real.workers > 0)
        reportWarning(Message("only %1 workers were measured; the prediction assumes that more do not slow each other further",
                              {real.workers}));
    if (options.workers > 0) real.workers = options.workers;
    return runAllInputs(options, std::move(job), std::nullopt);
}

Status keepItemJob(const RealOptions& options, const ItemJob& job) {
    for (const Message& warning : job.warnings) reportWarning(warning);
    return options.keepAs.empty() ? Status(Done{}) : saveScenarioFile(job.file, options.keepAs);
}

// The Python module times a function in its own processes, and hands the times over in a file.
int reportTimesOfFunction(const RealOptions& options) {
    ItemSample sample;
    ScenarioFile file;
    std::optional<double> real;
    bool isValid = true;
    const Status read = readJsonFile(options.timings, [&](JsonValue root) {
        root["sizes"].each([&](JsonValue size) { sample.sizes.push_back(size.number().value_or(0)); });
        for (const auto& [key, runs] : {std::pair("together", &sample.together), std::pair("alone", &sample.alone)})
            root[key].each([&](JsonValue run) {
                const std::uint64_t item = run["item"].whole().value_or(UINT64_MAX);
                runs->push_back({static_cast<std::uint32_t>(item), run["elapsed"].number().value_or(0),
                                 run["processor"].number().value_or(0), run["memory"].number().value_or(0),
                                 run["failed"].isTrue()});
                isValid = isValid && item < sample.sizes.size() && runs->back().elapsed > 0;
            });
        sample.otherCores = root["otherCores"].number().value_or(0);
        file.name = root["name"].text();
        real = root["real"].number();
    });
    if (!read) return reportError(read.error());
    if (!isValid || ranges::all_of(sample.together, &ItemRun::failed))
        return reportError(failure("holds no timed sample").in(options.timings));
    sample.workers = std::max(1U, options.workers);
    file.seed = options.overrides.seed.value_or(file.seed);
    const ItemJob job = itemJobOf(sample, std::move(file));
    if (const Status kept = keepItemJob(options, job); !kept) return reportError(kept.error());
    return printOutcome(options, {job, {}, real});
}

}  // namespace

Status checkKeepAs(const RealOptions& options, const ScenarioFile& file) {
    if (options.keepAs.empty() || !isFirstRank()) return Done{};
    Status free = checkOutput(options.keepAs, true);
    if (free) free = checkReplacesNone(options.keepAs, filesRead(options.input, file));
    const std::string earlier = readBeginning(options.keepAs);
    if (free &&
        (ranges::count(options.kept.paths, options.keepAs) > 0 || (!earlier.empty() && !earlier.contains("\"clusterloom\""))))
        free = Error{options.keepAs, {}, Message("is no scenario and would be lost; write to another file")};
    if (!free) return free;
    const Result<ReplacementFile> beside = ReplacementFile::beside(options.keepAs);
    return beside ? Status(Done{}) : beside.error();
}

void addCommandOptions(CLI::App& command, RealOptions& options) {
    constexpr const char* kGroup = "Your own command";
    command.add_option("--command", options.command, "a line for the shell, in which {} is an input's path; it really runs")
        ->group(kGroup)
        ->check(notEmpty())
        ->excludes("--kernel", "--images", "--repeat");
    command.add_option("--inputs", options.inputs, "a folder of input files, or a pattern such as 'photos/*.png'")
        ->group(kGroup)
        ->check(notEmpty());
    command.add_option("--sample", options.sample, "inputs to measure (default: 30, or 4 for each worker)")
        ->group(kGroup)
        ->transform(wholeNumber(1, 2000));
    command.add_flag("--all", options.all, "then run every input, and show the prediction beside the truth")->group(kGroup);
    command.add_option("--timings", options.timings)->group("");
}

bool asksForCommand(const RealOptions& options) {
    return !options.command.empty() || !options.inputs.empty() || !options.timings.empty() || options.sample > 0 || options.all;
}

int realCommand(const RealOptions& options) {
    if (!options.timings.empty()) return reportTimesOfFunction(options);
    if (options.command.empty()) return reportError(failure("--inputs, --sample and --all need --command"));
    if (!options.network.arguments.empty())
        return reportError(failure("--%1 is for a model, not for a command", {options.network.arguments.front().first}));
    if (const Result<ProcessGroup*> ranks = joinRanks(); !ranks || *ranks != nullptr)
        return reportError(failure("a command is measured on this computer's threads; start it without mpirun"));
    if (const Status alone = checkKept(options.kept, options.json); !alone) return reportError(alone.error());
    if (!options.input.empty()) return runKeptCommandJob(options);

    const Overrides& changes = options.overrides;
    if (options.inputs.empty()) return reportError(failure("--command needs --inputs FOLDER"));
    if (!changes.settings.empty() || !changes.assume.empty() ||
        !(changes.platform + changes.scheduler + changes.network + changes.compute).empty())
        return reportError(
            failure("a measurement takes --workers and --seed; other options change the scenario that --keep-as writes"));
    if (options.kept.any() && !options.all)
        return reportError(failure("only the run of --all can be saved; --keep-as writes the measured times"));
    const Result<CommandSample> sample =
        planCommandSample({.workers = options.workers, .command = options.command, .inputs = options.inputs}, options.sample,
                          changes.seed.value_or(ScenarioFile().seed));
    if (const Status free = sample ? checkKeepAs(options, sample->file) : sample.error(); !free) return reportError(free.error());
    announce(sample->announcement());
    RunControl control;
    Result<SampledCommand> sampled =
        watching(control.progress, "measuring the sample", [&] { return measureCommandSample(*sample, control); });
    if (!sampled) return reportError(sampled.error(), kRunFailed);
    warnOfFailedInputs(sampled->results);
    if (const Status kept = keepItemJob(options, sampled->job); !kept) return reportError(kept.error());
    if (options.all) return runAllInputs(options, std::move(sampled->job), sample->command);
    return printOutcome(options, {std::move(sampled->job), std::move(sampled->results)});
}

}  // namespace loom::cli
