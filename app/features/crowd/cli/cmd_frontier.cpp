// `clusterloom frontier`: what accuracy costs, for items that people label.
#include <cmath>
#include <cstdio>
#include <utility>

#include "app/cli/common/output.h"
#include "app/cli/common/watched.h"
#include "app/cli/scenario_options.h"
#include "app/features/crowd/cli/commands.h"
#include "app/features/studies/cli/sweep_report.h"
#include "core/base/ranges.h"
#include "sim/features/crowd/plan/frontier.h"
#include "sim/features/studies/sweep/axis.h"

namespace loom::cli {
namespace {

struct FrontierOptions {
    std::string input, vary;
    Overrides overrides;
    unsigned points = FrontierPlan{}.points, repeat = FrontierPlan{}.repeat, jobs = 0;
    bool json = false, csv = false;
};

const char* whoLabels(const FrontierPoint& point) {
    return point.who == FrontierPoint::Who::modelAlone    ? "model alone"
           : point.who == FrontierPoint::Who::peopleAlone ? "people alone"
                                                          : "both";
}

std::string withDecimals(double value, int decimals) {
    if (!std::isfinite(value)) return kNoFigure;
    char text[48];
    std::snprintf(text, sizeof text, "%.*f", decimals, value);
    return text;
}

// An estimate has three cells: the mean, half its interval, and the formula. People read them multiplied by `factor`.
void addEstimateCells(ReportRow& cells, const FrontierEstimate& of, double factor, int decimals) {
    cells.emplace_back(of.mean, withDecimals(of.mean * factor, decimals));
    cells.emplace_back(std::isnan(of.mean) ? of.mean : of.half95,
                       of.half95 > 1e-9 ? "±" + withDecimals(of.half95 * factor, decimals) : "");
    cells.emplace_back(of.formula, withDecimals(of.formula * factor, decimals));
}

ReportRow frontierPointCells(const Frontier& frontier, const FrontierPoint& point) {
    const Result<double> value = parseQuantity(point.value, Dimension::number);
    ReportRow cells{ReportCell(value ? ReportValue(*value) : point.value, point.value), withDecimals(point.asked.mean * 100, 1)};
    addEstimateCells(cells, point.accuracy, 100, 1);
    addEstimateCells(cells, point.cost, 1, 2);
    const FrontierEstimate& time = point.makespan;
    cells.insert(cells.end(), {time.mean,
                               ReportCell(std::isnan(time.mean) ? time.mean : time.half95,
                                          time.half95 > 0 ? "±" + secondsBeside(time.half95, time.mean, 2) : ""),
                               time.formula});
    addEstimateCells(cells, point.asked, 100, 1);
    const bool isEnd = !frontier.model.empty() && point.who != FrontierPoint::Who::both;
    const std::string marks = std::string(point.pareto ? "*" : " ") + (isEnd ? std::string(" ") + whoLabels(point) : "");
    cells.insert(cells.end(),
                 {(1 - point.asked.mean) * frontier.items, whoLabels(point), ReportCell(point.pareto, marks), point.failure});
    return cells;
}

ReportSection crowdFrontierSection(const Frontier& frontier, const ScenarioFile& file) {
    const Message untitled, formula("formula");
    ReportTable table({{frontier.parameter, Message::verbatim(frontier.parameter)},
                       {"", Text("asked %")},
                       {"accuracy", Text("right %")},
                       {"accuracyHalf95", untitled},
                       {"accuracyFormula", formula},
                       {"cost", Message("cost %1", {frontier.currency})},
                       {"costHalf95", untitled},
                       {"costFormula", formula},
                       {"makespan", Text("finish"), seconds},
                       {"makespanHalf95", untitled},
                       {"makespanFormula", formula, seconds},
                       {"asked"},
                       {"askedHalf95"},
                       {"askedFormula"},
                       {"modelLabelled"},
                       {"who"},
                       {"pareto", untitled},
                       {"failure"}});
    for (const FrontierPoint& point : frontier.points) table.add(frontierPointCells(frontier, point));
    const std::string system = file.system.value_or(Spec{}).text();
    ReportSection section;
    section.data = ReportValue::object({{"scenario", file.name},
                                        {"system", system},
                                        {"seed", file.seed},
                                        {"repeat", frontier.repeat},
                                        {"items", frontier.items},
                                        {"model", frontier.model},
                                        {"currency", frontier.currency},
                                        {"parameter", frontier.parameter},
                                        {"points", table.data()}});
    section.line(Message("%1: %2 %plural{item|items}2 under %3, %4 %plural{seed|seeds}4 a point",
                         {file.name, frontier.items, system, frontier.repeat}));
    section.table(std::move(table));
    section.paragraph(Text("*: more often right than every cheaper point. ±: 95 % interval of the mean."));
    if (!frontier.model.empty())
        section.line(Message("asked: items that go to people. The others are model-labelled (%1).", {frontier.model}));
    if (ranges::none_of(frontier.points, [](const FrontierPoint& point) { return point.pareto; }))
        section.line(Text("Accuracy needs runs that finish, and items whose truth is known."));
    return section;
}

Status readFrontierAxis(const std::string& text, FrontierPlan& plan) {
    plan.parameter = text;
    if (text.find('=') != std::string::npos) {
        Result<Axis> axis = parseAxis(text);
        if (!axis) return failure("--vary: %1", {axis.error().message()});
        plan.parameter = axis->path;
        plan.values = std::move(axis->values);
    }
    if (const std::string_view prefix = "system."; plan.parameter.starts_with(prefix)) plan.parameter.erase(0, prefix.size());
    return Done{};
}

int frontierStatus(const Frontier& frontier, const std::string& input) {
    for (const FrontierPoint& point : frontier.points)
        if (!point.failure.empty())
            return reportError(Error{input, frontier.parameter + "=" + point.value, point.failure}, kRunFailed);
    return frontier.cancelled ? reportError(Error{input, {}, Message("cancelled; some points or seeds are missing")}, kRunFailed)
                              : kDone;
}

int runFrontier(const FrontierOptions& options) {
    if (options.json && options.csv) return reportError(failure("give either --json or --csv"));
    const Result<ScenarioPtr> scenario = loadScenario(options.input, options.overrides);
    if (!scenario) return reportError(scenario.error());
    if ((*scenario)->tariff != nullptr) reportWarning(kOnlyPayCounts);
    FrontierPlan plan{.scenario = *scenario, .points = options.points, .repeat = options.repeat};
    if (const Status axis = readFrontierAxis(options.vary, plan); !axis) return reportError(axis.error());
    Progress progress;
    const Result<Frontier> frontier = watching(progress, "simulating", [&] { return frontierOf(plan, options.jobs, progress); });
    if (!frontier) return reportError(frontier.error().in(options.input));
    ReportSection section = crowdFrontierSection(*frontier, (*scenario)->file);
    options.csv ? printCsv(section.data["points"]) : printReport({section}, options.json);
    return frontierStatus(*frontier, options.input);
}

}  // namespace

CommandAction declareFrontier(CLI::App& command) {
    static FrontierOptions options;
    addInput(command, options.input);
    addOverrides(command, options.overrides);
    addText(command, "--vary", options.vary,
            "a parameter of the system, perhaps with values: answers, threshold=0.5..0.9:0.1 (default: threshold, or without "
            "a model the number of answers)");
    command.add_option("--points", options.points, "maximum number of values to choose (default: 12)")
        ->transform(wholeNumber(2, 1000));
    command.add_option("--repeat,--seeds", options.repeat, "seeds per point, for a 95 % interval (default: 5)")
        ->transform(wholeNumber(1, 100'000));
    addJobs(command, options.jobs);
    addJson(command, options.json);
    command.add_flag("--csv", options.csv, "print CSV with a header row");
    return [](const CLI::App&) { return runFrontier(options); };
}

}  // namespace loom::cli
