// `compare`: several schedulers on the same cases, and what their differences mean.
#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>
#include <vector>

#include "app/cli/common/run_report.h"
#include "app/cli/common/output.h"
#include "app/cli/scenario_options.h"
#include "app/features/studies/cli/commands.h"
#include "app/features/studies/cli/curve_files.h"
#include "app/features/studies/cli/study_options.h"
#include "app/features/studies/cli/sweep_report.h"
#include "core/base/ranges.h"
#include "core/base/statistics.h"
#include "core/results/bill/bill_report.h"
#include "core/results/measures/measures.h"
#include "core/scenario/models_in_use.h"
#include "core/systems/system.h"
#include "sim/features/studies/study/comparison_verdict.h"
#include "sim/features/studies/sweep/contest_report.h"
#include "sim/features/studies/study/spec_lists.h"
#include "sim/features/studies/study/sweep_rows.h"
#include "sim/features/studies/study/system_comparison.h"

namespace loom::cli {

namespace {

struct CompareOptions {
    std::vector<std::string> inputs;
    Overrides overrides;
    std::string schedulers;  // comma-separated text forms, or "all"
    std::string platforms;   // comma-separated; empty = each input's own
    std::string networks;    // comma-separated, or "all"; empty = each input's own
    unsigned repeat = 1;     // seeds seed .. seed + repeat - 1 of every case
    unsigned jobs = 0;       // threads; 0 = one a core
    bool json = false;
    bool csv = false;
    bool times = false;  // processor time in JSON and CSV
    std::vector<std::string> measures{};  // more columns
    std::string systems{};                // comma-separated text forms, or "all"
    std::string rankBy{};
    CurveOptions curves{};
};

std::string formulaCell(const Scenario& scenario, double best) {
    if (scenario.system == nullptr) return kNoFigure;
    const std::optional<double> makespan = scenario.system->expected("makespan");
    return makespan ? formatDuration(*makespan, 4, best) : kNoFigure;
}

ReportRow systemCells(const std::string& name, const Scenario& scenario, const SweepRow& row, double best,
                      const std::vector<ComparedMeasure>& measures, bool byTimeAlone) {
    const bool ended = !row.makespans.empty();
    const double makespan = ended ? mean(row.makespans) : 0;
    std::string time = ended ? formatDuration(makespan, 4, best) : "fails";
    if (row.makespans.size() > 1) time += " ± " + secondsBeside(halfWidth95(row.makespans), best);
    ReportRow cells{name, time};
    if (byTimeAlone)
        cells.insert(cells.end(),
                     {ended && best > 0 ? figure(makespan / best, 3) : kNoFigure, formulaCell(scenario, best), row.metrics.attempts});
    for (const ComparedMeasure& column : measures) {
        const SweptMeasure* measure = sweptMeasure(row, column.name);
        const bool known = measure != nullptr && !std::isnan(measure->mean);
        const std::string currency = currencyOfMeasure(scenario, column.name);
        cells.push_back(known ? ReportCell(measure->mean, formatMeasure({measure->mean, measure->unit}, currency)) : kNoFigure);
    }
    return cells;
}

// The figures that the scenario's prices and power give, unless --metric has asked for them.
std::vector<ComparedMeasure> comparedBillColumns(const SystemComparison& plan, const std::vector<SweepResult>& results) {
    std::vector<ComparedMeasure> columns{{"cost", "bill"}, {"energy", "energy"}, {"carbon", "carbon"}};
    ranges::erase_if(columns, [&](const ComparedMeasure& column) {
        const auto has = [&](const SweepResult& one) { return !one.rows.empty() && sweptMeasure(one.rows.front(), column.name) != nullptr; };
        return ranges::count(plan.measures, column.name, &ComparedMeasure::name) > 0 || ranges::none_of(results, has);
    });
    return columns;
}

ReportSection systemComparisonSection(const SystemComparison& plan, const std::vector<SweepResult>& results, bool times) {
    const Scenario& first = *plan.sweeps.front().base;
    const bool byTimeAlone = !hasKeyMeasures(first);
    ReportTable table({{"", Text("system")}, {"", Text("makespan")}});
    if (byTimeAlone)
        table.columns.insert(table.columns.end(), {{"", Text("of the best")}, {"", Text("formula")}, {"", Text("attempts")}});
    std::vector<ComparedMeasure> measures = comparedBillColumns(plan, results);
    measures.insert(measures.begin(), plan.measures.begin(), plan.measures.end());
    for (const ComparedMeasure& measure : measures) table.columns.push_back({"", Message::verbatim(measure.title)});
    double best = std::numeric_limits<double>::infinity();
    for (const SweepResult& result : results)
        if (!result.rows.empty() && !result.rows.front().makespans.empty())
            best = std::min(best, mean(result.rows.front().makespans));
    for (std::size_t i = 0; i < results.size(); ++i)
        for (const SweepRow& row : results[i].rows)
            table.add(systemCells(plan.entrants[i].name, *plan.sweeps[i].base, row, best, measures, byTimeAlone));
    table.usualTime = best;
    ReportSection section;
    section.line(Message("%1: on %2", {first.file.name, clusterText(first)}));
    section.table(std::move(table));
    if (byTimeAlone)
        section.paragraph(
            Text("The columns from computing to wasted are parts of the critical path; start-up counts as waiting."));
    section.paragraphOfLines(billOriginLines(first.tariff.get()));
    section.data = systemComparisonData(plan, results, times);
    return section;
}

int compareSystems(const std::vector<ScenarioInput>& inputs, const ComparisonRequest& request, const CompareOptions& options) {
    const Result<SystemComparison> plan = planSystemComparison(inputs, request, kCommandLine);
    if (!plan) return reportError(plan.error());
    const Result<std::vector<SweepResult>> results = runSweeps(plan->sweeps, options.jobs);
    if (!results) return reportError(results.error());
    ReportSection section = systemComparisonSection(*plan, *results, options.times);
    options.csv ? printCsv(section.data["rows"]) : printReport({verdictSection(*plan, *results, Progress()), section}, options.json);
    warnOfRefused(*plan, kCommandLine);
    int status = kDone;
    for (const SweepResult& result : *results) status = std::max(status, sweepStatus(result, inputs.front().path));
    return status;
}

// What the seeds were worth: a reader who asked for ten of them should know why there are no ten cases.
Message repeatedCasesNote(const Contest& contest, std::uint32_t seeds) {
    const auto repeated = ranges::count_if(contest.cases(), [](const ContestCase& one) { return one.seeds > 1; });
    if (repeated == 0 || contest.contestants().size() < 2) return {};
    return Message("In %1 %plural{case|cases}1 the scenario has nothing random, so the mean over its %2 seeds counts as one result.",
                   {repeated, seeds});
}

// What all cases have in common; the rows of --csv and --json say it one by one.
ReportSection comparedCasesHeading(const std::vector<ComparedRound>& rounds, const Contest& contest) {
    Messages inputs, platforms, networks;
    for (const ComparedRound& round : rounds) {
        addOnce(inputs, Message::verbatim(round.input));
        addOnce(platforms, Message::verbatim(round.plan.base->platform->description()));
        for (const SweepRow& row : round.result.rows) addOnce(networks, Message::verbatim(row.network.text()));
    }
    ReportSection heading;
    heading.line(Message("%1 schedulers on %2 cases: %3 %plural{input|inputs}3, %4",
                         {contest.contestants().size(), contest.cases().size(), inputs.size(), seedsText(rounds[0].plan)}));
    heading.line(Message("platform: %1", {joinMessages(platforms, Text("%1; %2"))}));
    heading.line(Message("network: %1", {joinMessages(networks, Text("%1; %2"))}));
    return heading;
}

// The tables of `curves`, which may be null, take the place of the contest's, whose means weigh the inputs differently.
Report comparisonReport(const std::vector<ComparedRound>& rounds, const Contest& contest, const MetricCurves* curves, bool times) {
    const SweepPlan& first = rounds[0].plan;
    const ReportSection measures = sweptMeasuresSection(sweptCases(rounds));
    ReportSection rows = comparisonSection(rounds, times), repeated, models;
    ReportSection ranks = contestSection(contest);
    if (curves != nullptr) {
        const ReportSection tests = curvesSection(*curves);
        ranks.blocks = tests.blocks;
        ranks.data.merge(tests.data);
    }
    repeated.line(repeatedCasesNote(contest, first.repeat));
    if (rounds.size() > 1) return {comparedCasesHeading(rounds, contest), rows, repeated, ranks, measures};
    models.lines(modelsInUse(*first.base));
    const bool byTime = contest.metric().isMakespan();
    if (!byTime && first.base->work.isQueue()) rows.blocks.clear();  // its makespan is mostly the time of the last arrival
    return {sweepHeading(first), models, byTime ? rows : measures, byTime ? measures : rows, repeated, ranks};
}

int compare(const CompareOptions& options) {
    const HeldWarnings held;
    if (options.json && options.csv) return reportError(failure("give either --json or --csv"));
    if (options.csv && !options.curves.baseline.empty())
        reportWarning(Message("--csv prints the results themselves; the ratios to --baseline are in the text, --latex and --figure"));
    std::vector<ScenarioInput> inputs;
    for (const std::string& input : options.inputs) inputs.push_back(openInput(input));
    const ComparisonRequest request = withSavedChoices({
        {options.overrides, wordsOfList(options.schedulers), wordsOfList(options.networks), options.repeat, options.measures},
        wordsOfList(options.platforms), wordsOfList(options.systems), options.rankBy}, inputs, kCommandLine);
    if (comparesSystems(inputs.front(), request) && options.curves.any())
        return reportError(failure("--figure, --latex, --labels and --baseline compare schedulers, not systems"));
    if (comparesSystems(inputs.front(), request)) return compareSystems(inputs, request, options);
    const Result<ComparisonPlan> plan = planComparison(inputs, request, kCommandLine);
    if (!plan) return reportError(plan.error());
    if (options.curves.any())
        if (const Status ready = prepareCurves(options.curves, plan->sweeps, plan->inputs, options.json); !ready) return reportError(ready.error());
    const Result<std::vector<SweepResult>> results = runSweeps(plan->sweeps, options.jobs);
    if (!results) return reportError(results.error());
    const std::vector<ComparedRound> rounds = roundsOf(*plan, *results);
    int status = kDone;
    for (const ComparedRound& round : rounds) status = std::max(status, sweepStatus(round.result, round.input));
    warnOfUnequalWork(rounds, kCommandLine);
    const Contest contest = contestOf(rounds);
    const Result<MetricCurves> curves = options.curves.any() ? comparedCurves(rounds, options.curves.request()) : Error{};
    Report report = comparisonReport(rounds, contest, curves ? &*curves : nullptr, options.times);
    if (!options.csv && !rounds.back().result.cancelled) report.insert(report.begin(), verdictSection(rounds, contest, Progress()));
    options.csv ? printCsv(dataOf(report)["rows"]) : printReport(report, options.json);
    if (options.curves.any())
        if (const Status written = curves ? writeCurveFiles(options.curves, *curves) : curves.error(); !written)
            status = std::max(status, reportError(written.error(), kRunFailed));
    return std::max(status, measuresStatus(sweptCases(rounds)));
}

}  // namespace

CommandAction declareCompare(CLI::App& command) {
    static CompareOptions options;
    command.add_option("INPUT", options.inputs, "scenarios, workload files or generators such as cholesky[tiles=7]")
        ->required()->transform(inputFile());
    addGridOptions(command, options);
    command.get_option("--schedulers")->description("comma-separated schedulers, or 'all' (default: a few that suit the work)");
    const std::string rankByHelp = std::string(kRankByHelp) + "; two, as in makespan,cost, also give their Pareto front";
    addText(command, "--rank-by", options.rankBy, rankByHelp.c_str());
    addText(command, "--systems,--system", options.systems, "comma-separated systems, or 'all', on one job; see 'clusterloom systems'");
    addText(command, "--platforms,--platform", options.platforms, "comma-separated platforms; every input runs on each");
    addCurveOptions(command, options.curves);
    addText(command, "--baseline", options.curves.baseline,
            "show results as ratios to this scheduler's, or 'none' (default: the first, if there are several inputs)");
    command.footer(std::string(kWhichStudy) +
                   "All schedulers of a case see the same random numbers. Several cases (inputs, platforms, networks, seeds) are\n"
                   "summarised by mean ranks with the Nemenyi test, ratios to the best and to the lower bound, wins, paired\n"
                   "differences with 95 % intervals, and performance profiles. Seeds count as cases only where something is random.");
    return [](const CLI::App&) { return compare(options); };
}

}  // namespace loom::cli
