// The three answers of one scenario in one table: formula, simulation, real run.
#include <utility>

#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/output.h"
#include "app/cli/common/run_report.h"
#include "app/cli/runs/real_report.h"
#include "app/cli/runs/steps_report.h"
#include "app/cli/common/watched.h"
#include "app/cli/scenario_options.h"
#include "core/model/platform/computing_nodes.h"
#include "core/results/prediction/prediction_report.h"
#include "core/results/sections/run_sections.h"
#include "core/scenario/scheduler_choice.h"
#include "sim/real/command_job.h"
#include "sim/real/real_run.h"
#include "sim/real/real_scenario.h"
#include "sim/real/same_job.h"
#include "sim/session/session.h"

namespace loom::cli {

namespace {

// Every key that all scenarios have, in its place; those of the real run are null.
ReportValue modelledAnswersData(const RunMeasures& simulated, const FormulaMakespan& formula) {
    const Scenario& scenario = *simulated.run().scenario;
    const double makespan = simulated.metrics().makespan;
    ReportValue data = answersHeadData(simulated, ReportValue::object({{"serialTotal", formula.serialTotal},
                                                                       {"parallelForm", formula.parallelForm},
                                                                       {"lowerBound", formula.lowerBound}}));
    data.merge(saveOutlookSection(scenario, makespan).data);
    for (const char* key : {"real", "realShare", "realAtFullLength", "predicted", "error", "notes"}) data[key] = nullptr;
    if (scenario.system != nullptr) data["system"] = nullptr;
    data["summary"] = "";
    return data;
}

// The heading and the data. `table` gets the rows of the formulas and of the simulation, each with what it stands beside.
ReportSection beginAnswers(const RunMeasures& simulated, ReportTable& table) {
    const Scenario& scenario = *simulated.run().scenario;
    const FormulaMakespan formula = formulaMakespan(scenario);
    const ReportTable formulas = makespanFormulaTable(formula, simulated.metrics().makespan);
    table = ReportTable({{"", Text("answer")}, {"", Text("makespan"), seconds}, {"", Text("difference")}, {"", Text("compared with")}});
    for (std::size_t r = 0; r < formulas.size(); ++r) {
        ReportRow row = formulas.row(r);
        row.emplace_back("simulation");
        table.add(std::move(row));
    }
    table.add({"simulation", simulated.metrics().makespan});
    ReportSection section;
    section.line(Message("%1: %2, %3 tasks on %4", {scenario.file.name, schedulersText(scenario.file),
                                                    scenario.graph->taskCount(), scenario.platform->description()}));
    section.data = modelledAnswersData(simulated, formula);
    return section;
}

// Under a system, its own figures stand in the place of the formulas.
Report modelledAnswersReport(const RunMeasures& simulated, bool json) {
    const Scenario& scenario = *simulated.run().scenario;
    if (scenario.system != nullptr) {
        Report report{ReportSection(), systemSection({simulated, audienceOf(json)})};
        if (json) report.front().data = modelledAnswersData(simulated, formulaMakespan(scenario));
        return report;
    }
    ReportTable table;
    ReportSection section = beginAnswers(simulated, table);
    section.table(std::move(table));
    return {section, saveOutlookSection(scenario, simulated.metrics().makespan)};
}

Report answersWithoutReal(const RunMeasures& simulated, const Message& why, bool json) {
    Report report = modelledAnswersReport(simulated, json);
    report.back().paragraph(Message("real: %1", {why}));
    report.back().data["notes"].add(why);
    if (json || simulated.run().scenario->system == nullptr)
        report.push_back(answerStepsSection(modelledAnswers(simulated.run()), Text("from formula to simulation")));
    return report;
}

Report answersWithRealTasks(const RunMeasures& simulated, const SameJob& job) {
    const RealReport& real = job.real;
    const double makespan = simulated.metrics().makespan, share = real.shareOfWork;
    ReportTable table;
    ReportSection section = beginAnswers(simulated, table);
    section.data.merge(realAnswerData(real, real.notes));
    section.data["summary"] = real.results.summary;
    Message machine("real run on this computer, %1 %plural{worker|workers}1", {real.run->scenario->platform->totalCores()});
    if (share > 0 && share < 1) machine += Message(", tasks shrunk to %1", {percentOf(share)});
    if (share < 1) table.add({machine, real.measuredMakespan});
    // Only a run that did the tasks' stated work speaks of the job that the others speak of.
    if (share > 0) {
        const double atFullLength = real.measuredMakespan / share, shown = share < 1 ? atFullLength : real.measuredMakespan;
        table.add(
            {share < 1 ? Message("the same at full length") : machine, shown, percentDifference(shown, makespan), "simulation"});
        section.data["realShare"] = share;
        section.data["realAtFullLength"] = atFullLength;
    }
    table.add({"simulated afterwards from its task times", real.predictedMakespan,
               percentDifference(real.predictedMakespan, real.measuredMakespan), "real run"});
    section.table(std::move(table));
    section.paragraphOfLines(makespanFormulaLegend());
    ReportSection notes;
    if (share <= 0)
        notes.line(Text("real: the kernel's work differs from the work that the tasks state, so its time is not compared with the simulation's"));
    for (const Message& note : real.notes) notes.line(Message("real: %1", {note}));
    if (!real.results.summary.empty()) notes.line(Message("real: %1", {real.results.summary}));
    return {section, notes,
            answerStepsSection(job.answers,
                               Text("the job of the real run, answered three times with task times calibrated before it"))};
}

// The short form, for a job whose real run has finished.
ReportSection briefAnswersSection(const RunMeasures& simulated, const SameJob& job, const ThreeAnswers& here) {
    const Scenario& scenario = *simulated.run().scenario;
    const FormulaMakespan formula = formulaMakespan(scenario);
    const RealReport& real = job.real;
    const ShownScale scale = roundAnswers(here).scale;
    const auto shownTime = [&](double time) { return scale.text(scale.round(time)); };
    ReportTable table({{"", Text("answer")},
                       {"", Message("modelled cluster, %1 %plural{node|nodes}1", {computingNodeCount(*scenario.platform)}), seconds},
                       {"", Message("this computer, %1 %plural{thread|threads}1", {here.simulated.cores})},
                       {"", Text("method")}});
    table.add({"formula", formula.serialTotal, shownTime(here.formula), "one worker does everything in turn"});
    table.add({"simulation", simulated.metrics().makespan, shownTime(here.simulated.makespan),
               Message("%1 shares out the tasks", {schedulersText(scenario.file)})});
    const bool lackedCores = here.offCore.value_or(0) > 0.2 * real.measuredMakespan * static_cast<double>(here.simulated.cores);
    table.add({"real run", ReportCell(), shownTime(real.measuredMakespan),
               lackedCores ? "measured, on a busy computer" : "measured just now"});
    ReportSection section;
    section.line(Message("%1: how long does this job of %2 %plural{task|tasks}2 take (its makespan)?",
                         {scenario.file.name, scenario.graph->taskCount()}));
    section.table(std::move(table));
    section.paragraph(Text("For this computer, formula and simulation use task times that were measured here beforehand."));
    if (real.shareOfWork > 0 && real.shareOfWork < 1)
        section.line(Message("To keep the real run short, its tasks did %1 of their work.", {percentOf(real.shareOfWork)}));
    if (!real.results.answers.empty()) section.line(Message("Result of the real run: %1.", {real.results.summary}));
    section.line(Text("Add --steps to see why the answers differ and what the real run leaves out."));
    return section;
}

int answersOfSystem(const RunOptions& options, const RunMeasures& measures) {
    constexpr double kLongestUnaskedRun = 60;  // s
    const Run& simulated = measures.run();
    RunControl control;
    const Result<SameJob> job =
        watching(control.progress, "running for real", [&] { return measureSameJob(*simulated.scenario, control, {.longest = kLongestUnaskedRun}); });
    if (control.progress.cancelled()) return reportError(failure("the real run was cancelled").in(options.input), kRunFailed);
    if (!job || !job->real.run) {
        const Message why = job ? Message("it would take %1 here; 'clusterloom real' runs it", {seconds(expectedSeconds(*job))})
                                : job.error().cause;
        printReport(answersWithoutReal(measures, why, options.json), options.json);
        return runStatus(simulated, options.input);
    }
    // The scenario's cluster, then the same job on this machine.
    Report report = modelledAnswersReport(measures, options.json);
    const RealRunReport here = realSystemReport(*job);
    report.emplace_back().data = here.answersData;
    for (const ReportSection& section : here.sections) report.emplace_back().blocks = section.blocks;
    printReport(report, options.json);
    const int status = runStatus(simulated, options.input);
    return status != kDone ? status : realSystemStatus(*job, here.wrong, options.input);
}

int answers(const RunOptions& options) {
    const Result<ScenarioPtr> scenario = loadScenario(options.input, options.overrides);
    if (!scenario) return reportError(scenario.error());
    RunControl simulatedControl, realControl;
    const Result<RunPtr> simulated =
        watching(simulatedControl.progress, "simulating", [&] { return simulate(*scenario, simulatedControl); });
    if (!simulated) return reportError(simulated.error().in(options.input));
    if ((*simulated)->outcome == Outcome::cancelled) return runStatus(**simulated, options.input);
    if (const std::optional<int> status = firstAnswer(cliFeatures(), &CliFeature::takeOverAnswers, options, **simulated)) return *status;
    const RunMeasures measures(**simulated);
    if (const Status possible = runsCommand((*scenario)->file) ? failure(kUnconfirmedCommand) : checkRunsForReal(**scenario); !possible) {
        printReport(answersWithoutReal(measures, possible.error().cause, options.json), options.json);
        return runStatus(**simulated, options.input);
    }
    if ((*scenario)->system != nullptr) return answersOfSystem(options, measures);
    const Result<SameJob> job =
        watching(realControl.progress, "running for real", [&] { return measureSameJob(**scenario, realControl); });
    if (!job) return reportError(job.error().in(options.input));
    if (!job->real.run) return reportError(failure("cancelled before the real run began").in(options.input), kRunFailed);
    // Failures make the answers differ in ways that need the notes of the long form.
    const bool isBrief = !options.json && !options.steps && (*simulated)->complete() && (*scenario)->file.failures.empty();
    if (const std::optional<ThreeAnswers>& here = job->answers; isBrief && here && here->real)
        printText({briefAnswersSection(measures, *job, *here)});
    else
        printReport(answersWithRealTasks(measures, *job), options.json);
    const int status = runStatus(**simulated, options.input);
    return status != kDone ? status : runStatus(*job->real.run, options.input);
}

}  // namespace

CommandAction declareAnswers(CLI::App& command) {
    static RunOptions options;
    addInput(command, options.input);
    addOverrides(command, options.overrides);
    command.add_flag("--steps", options.steps,
                     "also print more formulas, the real run's notes, and the steps from each answer to the next");
    addJson(command, options.json);
    return [](const CLI::App&) { return answers(options); };
}

}  // namespace loom::cli
