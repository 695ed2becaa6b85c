#include "sim/features/planning/words/plan_tables.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/advice.h"
#include "sim/features/planning/words/bottleneck.h"
#include "sim/features/planning/words/remarks.h"

namespace loom {

namespace {

// A column of the configurations that have run.
struct OutcomeColumn {
    ReportColumn column;
    Function<ReportCell(const PlanOutcome& cell, std::size_t index)> cell;
};

ReportColumn columnOfMeasure(const PlanQuestion& question, const PlanMeasure& measure) {
    if (measure.isEnd()) return {.title = Text("end", "of a job"), .unit = "s"};
    return {
        .title = question.titleOf(measure), .unit = measure.isTime() ? "s" : "", .exportTitle = Message::verbatim(measure.name)};
}

// The median time, its spread over runs, and what the model's error makes of it.
std::vector<OutcomeColumn> timeColumnsOf(const PlanResult& result, double longest) {
    const PlanQuestion& question = result.question;
    const PlanMeasure time = question.timeMeasure();
    const auto goal = static_cast<std::size_t>(ranges::find(question.goals, time, &PlanGoal::measure) - question.goals.begin());
    const auto timeCell = [&question, longest](double seconds) { return planTimeCell(question, seconds, longest); };
    std::vector<OutcomeColumn> all{{planTimeColumn(question, !result.steady()),
                                    [=](const PlanOutcome& cell, std::size_t) { return timeCell(cell.median()); }}};
    if (!result.steady())
        all.push_back({{.title = Text("95th percentile"), .unit = "s", .released = {"19 of 20 by"}},
                       [=](const PlanOutcome& cell, std::size_t) { return timeCell(cell.time.back()); }});
    if (time.error.isKnown())
        all.push_back({{.title = Text("range", "of a prediction")}, [&result, goal](const PlanOutcome&, std::size_t index) {
                           const Prediction value = result.predicted(index, goal);
                           if (!std::isfinite(value.high)) return ReportCell();
                           return ReportCell(Message("%1 to %2", {roughDuration(value.low), roughDuration(value.high)}));
                       }});
    if (time.error.recorded != time.error.replayed)
        all.push_back({{.title = Text("as simulated"), .unit = "s"},
                       [=](const PlanOutcome& cell, std::size_t) { return timeCell(cell.goals[goal].simulated); }});
    return all;
}

std::vector<OutcomeColumn> outcomeColumnsOf(const PlanResult& result, double longest, bool withRuns) {
    const PlanQuestion& question = result.question;
    std::vector<OutcomeColumn> all = timeColumnsOf(result, longest);
    // `goal` is its place among the goals; none: it is the objective.
    const auto addMeasure = [&](const PlanMeasure& measure, std::optional<std::size_t> goal) {
        if (measure.name == question.costMeasure().name || measure == question.timeMeasure() ||
            (measure.name == "nodes" && question.sizeAxis() != nullptr))
            return;
        all.push_back({columnOfMeasure(question, measure), [&question, &measure, goal](const PlanOutcome& cell, std::size_t) {
                           const double value = goal ? cell.goals[*goal].median() : cell.objective;
                           return ReportCell(value, planValueText(value, measure, question));
                       }});
    };
    for (std::size_t goal = 0; goal < question.goals.size(); ++goal) addMeasure(question.goals[goal].measure, goal);
    if (question.objective) addMeasure(*question.objective, std::nullopt);
    if (!result.steady()) {
        all.push_back({planShareColumn(), [](const PlanOutcome& cell, std::size_t) { return planShareCell(cell); }});
        if (withRuns)
            all.push_back(
                {{.title = runNoun(question, true)}, [](const PlanOutcome& cell, std::size_t) { return ReportCell(cell.runs); }});
    }
    all.push_back({planCostColumn(question),
                   [&question](const PlanOutcome& cell, std::size_t) { return planCostCell(question, cell.comparedCost); }});
    return all;
}

// "twice", "half", "-20 %".
Message factorPhrase(double factor) {
    if (factor == 2 || factor == 0.5) return factor == 2 ? Text("twice", "factor") : Text("half", "factor");
    return {kInPercent, {(factor > 1 ? "+" : "-") + formatNumber(std::abs(factor - 1) * 100, 3)}};
}

Text assumptionTitle(AssumptionKind kind, const Platform& platform) {
    for (std::size_t n = 0; kind == AssumptionKind::speed && n < platform.nodeCount(); ++n)
        if (!platform.node(NodeId(n)).accelerators.empty()) return Text("CPU speed", "assumed");  // devices keep their speed
    return assumptionName(kind);
}

}  // namespace

Report describeAnswer(const PlanResult& result, const std::optional<PlanLimit>& limit, const Messages& notes,
                      const Evidence& evidence, const SettingNames& names) {
    ReportSection answer, remarks;
    answer.lines({adviceSentence(result), sizingSentence(result, names)});
    if (limit) answer.line(limitSentence(result, *limit));
    answer.lines(notes);
    answer.line(assumedClusterSentence(*result.question.subject));
    answer.details(evidence.sentences());
    remarks.lines(remarksOnAnswer(result, names));
    return {answer, remarks};
}

bool hasImpliedSizes(const PlanResult& result) {
    if (result.question.axes.empty() || result.question.sizeAxis() != nullptr) return false;
    bool differs = false, isImplied = false;
    for (std::size_t index = 0; index < result.outcomes.size(); ++index)
        if (const std::uint32_t nodes = result.outcomes[index].nodes; nodes > 0) {
            differs = differs || nodes != result.answer().nodes;
            isImplied = isImplied || result.varied(index).front().value != std::to_string(nodes);
        }
    return differs && isImplied;
}

ReportTable planCellsTable(const PlanResult& result, const std::vector<std::size_t>& cells, bool withRuns) {
    double longest = 0;
    for (const std::size_t index : cells) longest = longerMedian(longest, result.outcomes[index]);
    std::vector<OutcomeColumn> figures = outcomeColumnsOf(result, longest, withRuns);
    if (hasImpliedSizes(result))
        figures.push_back({{.title = sizeTitle(*result.question.subject)},
                           [](const PlanOutcome& cell, std::size_t) { return ReportCell(cell.nodes); }});
    ReportTable table;
    for (const Axis& axis : result.question.axes)
        table.columns.push_back({.title = axis.path == kClusterNodes ? Text("nodes") : Message::verbatim(axis.path)});
    for (const OutcomeColumn& each : figures) table.columns.push_back(each.column);
    if (withRuns || result.steady()) table.columns.push_back({.title = Text("verdict", "on a cell")});
    for (const std::size_t index : cells) {
        const PlanOutcome& cell = result.outcomes[index];
        ReportRow row;
        for (const Setting& setting : result.varied(index)) row.emplace_back(setting.value);
        for (const OutcomeColumn& each : figures)
            row.push_back(cell.runs > 0 && cell.nodes > 0 ? each.cell(cell, index) : ReportCell());
        row.emplace_back(verdictOfCell(result, index));
        table.add(std::move(row));
    }
    return table;
}

ReportTable planFrontierTable(const PlanResult& result) {
    const PlanQuestion& question = result.question;
    const std::vector<std::size_t> frontier = result.frontier();
    ReportTable table(
        {{.title = Text("configuration")}, planCostColumn(question), planTimeColumn(question, false), planShareColumn()});
    table.caption = Text("The Pareto frontier: no other configuration is both cheaper and faster.");
    for (const std::size_t index : frontier) {
        const PlanOutcome& cell = result.outcomes[index];
        table.add({cellPhrase(result, index), planCostCell(question, cell.comparedCost),
                   planTimeCell(question, cell.median(), result.outcomes[frontier.front()].median()), planShareCell(cell)});
    }
    return table;
}

ReportTable planAssumptionsTable(const PlanQuestion& question, const std::vector<PlanAssumption>& assumptions) {
    ReportTable table(
        {{.title = Text("assumption")}, {.title = Text("if it is")}, planTimeColumn(question, false), planShareColumn()});
    if (question.sizeAxis() != nullptr && !question.subject->isLongLog())
        table.columns.push_back({.title = Text("smallest sufficient size")});
    table.columns.push_back(planCostColumn(question));
    table.caption = Text("What would change the answer most:");
    // The cases have fewer runs than the answer, so even one without effect gives other figures.
    if (!assumptions.empty() && !assumptions.front().cases[0].outcome.fixed)
        table.caption = Message("What would change the answer most (%1 %plural{run|runs}1 each):",
                                {assumptions.front().cases[0].outcome.runs});
    double longest = 0;
    for (const PlanAssumption& assumption : assumptions)
        for (const AssumptionCase& each : assumption.cases) longest = longerMedian(longest, each.outcome);
    for (const PlanAssumption& assumption : assumptions)
        for (const AssumptionCase& each : assumption.cases) {
            ReportRow row{&each == assumption.cases.data()
                              ? assumptionTitle(assumption.kind, *question.subject->scenario->platform)
                              : Message(),
                          ReportCell(each.factor, factorPhrase(each.factor)),
                          planTimeCell(question, each.outcome.median(), longest), planShareCell(each.outcome)};
            const auto nodes = static_cast<std::uint32_t>(each.nodes.value_or(0));
            if (each.nodes) row.push_back(nodes > 0 ? ReportCell(nodes, nodesPhrase(nodes)) : ReportCell(Text("none found")));
            row.push_back(each.nodes && nodes == 0 ? ReportCell() : planCostCell(question, each.cost));
            table.add(std::move(row));
        }
    return table;
}

Text verdictOfCell(const PlanResult& result, std::size_t index) {
    const PlanOutcome& cell = result.outcomes[index];
    if (cell.runs == 0) return Text("not run", "verdict");
    if (cell.nodes == 0) return cell.tooSmall ? Text("too small", "verdict") : Text("cannot run", "verdict");
    if (!cell.enough) return cell.unfinished == cell.runs ? Text("does not end", "verdict") : Text("not enough", "verdict");
    if (index == result.chosen) return Text("the answer", "verdict");
    return cell.isProven(result.question.share) ? Text("enough", "verdict") : Text("enough so far", "verdict");
}

Text assumptionName(AssumptionKind kind) {
    constexpr Text kAssumptionNames[]{Text("failure rate", "assumed"),  Text("time to repair", "assumed"),
                                      Text("node speed", "assumed"),    Text("link bandwidth", "assumed"),
                                      Text("load", "assumed"),          Text("loss of spot nodes", "assumed"),
                                      Text("start-up time", "assumed"), Text("price", "assumed")};
    return kAssumptionNames[static_cast<std::size_t>(kind)];
}

ReportColumn planTimeColumn(const PlanQuestion& question, bool isMedian) {
    const PlanMeasure time = question.timeMeasure();
    if (time.isEnd() && isMedian) return {.title = Text("median end"), .unit = "s", .released = {"Usually done"}};
    if (time.isEnd()) return {.title = Text("end", "of a job"), .unit = "s", .released = {"Job done"}};
    if (!isMedian) return columnOfMeasure(question, time);
    const Text median = Text("median %1", "plan");
    return {.title = Message(median, {question.titleOf(time)}),
            .unit = "s",
            .released = {time.name},
            .exportTitle = Message(median, {time.name})};
}

ReportCell planTimeCell(const PlanQuestion& question, double seconds, double longest) {
    const PlanMeasure time = question.timeMeasure();
    if (!std::isfinite(seconds) || question.limitOn(time) > 0) return {seconds, planValueText(seconds, time, question)};
    return {seconds, formatDuration(seconds, 4, longest)};
}

double longerMedian(double longest, const PlanOutcome& cell) {
    return std::isfinite(cell.median()) ? std::max(longest, cell.median()) : longest;
}

ReportColumn planShareColumn() { return {.title = Text("goals met")}; }

ReportCell planShareCell(const PlanOutcome& cell) {
    return {cell.share(), !cell.fixed && !cell.isSteadyState ? percentPhrase(cell.share())
                          : cell.enough                      ? Text("yes")
                                                             : Text("no")};
}

ReportColumn planCostColumn(const PlanQuestion& question) {
    return {.title = question.countsMonths() ? Text("monthly cost") : kPlanCostTitle, .unit = question.currency};
}

ReportCell planCostCell(const PlanQuestion& question, double cost) { return {cost, planCostText(cost, question)}; }

}  // namespace loom
