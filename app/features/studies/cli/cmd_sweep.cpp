#include "app/features/studies/cli/cmd_sweep.h"

#include <algorithm>
#include <utility>

#include "app/cli/common/launched.h"
#include "app/cli/common/output.h"
#include "app/cli/scenario_options.h"
#include "app/features/studies/cli/commands.h"
#include "app/features/studies/cli/curve_files.h"
#include "app/features/studies/cli/study_options.h"
#include "app/features/studies/cli/sweep_report.h"
#include "core/systems/system.h"
#include "sim/features/studies/study/spec_lists.h"
#include "sim/features/studies/study/sweep_study.h"
#include "sim/features/studies/study/sweep_table.h"

namespace loom::cli {

namespace {

ReportSection answeredQuestionSection(const std::optional<ScenarioQuestion>& question) {
    ReportSection section;
    if (!question) return section;
    section.paragraph(Message("Question: %1", {question->text}));
    if (!question->answer.empty()) section.line(Message("Answer for the original scenario: %1", {question->answer}));
    if (!question->sources.empty()) section.line(Message("Sources: %1", {question->sources}));
    return section;
}

bool asksForCurves(const SweepOptions& options) { return !options.rankBy.empty() || options.curves.any(); }

int runAndPrint(const SweepPlan& plan, const SweepOptions& options) {
    const Result<std::optional<DeadlineTerms>> terms = readDeadlineTerms(options.deadline, options.price, *plan.base, kCommandLine);
    if (!terms) return reportError(terms.error());
    CommandFarm farm(options.farm, options.input);
    const Status opened = farm.open(options.jobs, {*plan.base, plan.axes, plan.schedulers, plan.measures});
    if (!opened) return reportError(opened.error());
    const Result<std::vector<SweepResult>> results = runSweeps(std::span(&plan, 1), farm.farm());
    if (!results) return reportError(results.error().in(options.input));
    if (!isFirstRank()) return kDone;
    if (const std::optional<int> status = farm.reportPart(options.json)) return *status;
    farm.reportKept();
    const SweepResult* result = &results->front();
    ReportSection rows = sweepSection(plan, *result, {options.times, *terms});
    CurveRequest request = options.curves.request();
    if (*terms) request.deadline = (*terms)->deadline;
    const Result<MetricCurves> curves = asksForCurves(options) ? metricCurves(plan, *result, request) : Error{};
    const ReportSection tests = curves ? curvesSection(*curves) : ReportSection();
    rows.data.merge(tests.data);
    if (options.csv)
        printCsv(rows.data["rows"]);
    else if (options.json)
        printData(rows.data);
    else if (curves && !*terms && plan.measures.size() <= (curves->metric.isMakespan() ? 0 : 1))  // no other column was asked for
        printText({sweepHeading(plan), tests});
    else
        printText({sweepHeading(plan), rows, sweptMeasuresSection({{"", &plan, result}}), tests,
                   answeredQuestionSection(options.vary.empty() ? plan.base->file.question : std::nullopt)});
    int status = std::max(sweepStatus(*result, options.input), measuresStatus({{"", &plan, &*result}}));
    if (asksForCurves(options))
        if (const Status written = curves ? writeCurveFiles(options.curves, *curves) : curves.error().in(options.input); !written)
            status = std::max(status, reportError(written.error(), kRunFailed));
    warnOfSweptSettings(plan, *result, kCommandLine);
    return status;
}

}  // namespace

int sweep(const SweepOptions& options) {
    if (options.json && options.csv) return reportError(failure("give either --json or --csv"));
    std::vector<Axis> axes;
    for (const std::string& text : options.vary) {
        Result<Axis> axis = parseAxis(text);
        if (!axis) return reportError(failure("--vary: %1", {axis.error().message()}));
        axes.push_back(std::move(*axis));
    }
    GridRequest request{options.overrides, wordsOfList(options.schedulers), wordsOfList(options.networks), options.repeat, options.measures};
    if (const System* system =
            options.schedulers.empty() ? systemTakenFromLog(options.input, options.overrides, options.vary) : nullptr)
        request.overrides.system = system->entry.name;
    Result<SweepPlan> plan = planSweep(openInput(options.input), request, std::move(axes), kCommandLine);
    if (plan && asksForCurves(options)) {
        Status ready = prepareCurves(options.curves, {&*plan, 1}, {&options.input, 1}, options.json);
        if (ready && !options.curves.figure.empty() && plan->axes.empty())
            ready = kCommandLine.blame("figure", Message("needs --vary for its axis; 'clusterloom compare' draws bars"));
        if (ready) ready = chooseCurveMetric(*plan, options.rankBy, kCommandLine);
        if (!ready) return reportError(ready.error());
    }
    return plan ? runAndPrint(*plan, options) : reportError(plan.error());
}

void addSweepOptions(CLI::App& command, SweepOptions& options) {
    addInput(command, options.input);
    addGridOptions(command, options);
    addText(command, "--system", options.overrides.system, kSystemHelp);
    command.add_option("--platform", options.overrides.platform, "platform file or specification, e.g. star[nodes=16]")
        ->transform(inputFile());
    addRepeatable(command, "--vary", options.vary, "PATH=a..b, PATH=a..b:step, PATH=a..b*factor or PATH=a,b,c; several make a grid");
    CLI::Option* deadline = addText(command, "--deadline", options.deadline, "say how many of a point's runs end within this time, e.g. 6h");
    command.add_option("--price", options.price, "hourly price of a node, to show what a run costs")->needs(deadline);
    addText(command, "--rank-by", options.rankBy,
            "compare the schedulers in this metric along the first --vary, with Friedman's and Wilcoxon's tests");
    addCurveOptions(command, options.curves);
    addFarmOptions(command, options.farm);
}

CommandAction declareSweep(CLI::App& command) {
    static SweepOptions options;
    addSweepOptions(command, options);
    command.footer(std::string(kWhichStudy) +
                   "PATH names a key of the scenario file or a parameter of a model in it, e.g. platform.nodes,\n"
                   "platform.bandwidth, network.tcp, failures.random.0.mttf, retry.attempts, seed. Values may have units.\n"
                   "cluster.nodes, .cores, .memory, .speed, .bandwidth, .mttf and .mttr fit any platform and keep its topology.\n"
                   "Without --vary, a scenario with a \"question\", as in examples/gallery, is swept over that question's values.\n"
                   "Ctrl+C stops and prints the points that were run; the exit status is then 1.");
    return [](const CLI::App&) { return sweep(options); };
}

}  // namespace loom::cli
