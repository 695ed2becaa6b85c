#include "app/features/planning/plan_charts.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "app/features/planning/plan_labels.h"
#include "app/features/studies/study_page.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "sim/features/planning/words/cluster_summary.h"

namespace loom {

namespace {

double limitOfTime(const PlanAnswer& answer) {
    return answer.question.timeGoal() != nullptr ? answer.question.timeGoal()->limit : 0;
}

QString outcomeTip(const PlanAnswer& answer, const Message& name, const PlanOutcome& outcome) {
    const Headline said = headlineOf({describeCell(answer.question, name, outcome)});
    return said.text + '\n' + said.detail;
}

Message formLabel(const QString& text) { return Message::verbatim(text.toStdString()); }

ReportColumn shareColumnOfPage(const PlanAnswer& answer) {
    if (!ranges::all_of(answer.question.goals, &PlanGoal::isDeadline)) return planShareColumn();
    return {.title = formLabel(PlanCharts::tr("In time"))};
}

// The bill of a run, also where costs are compared by the month.
ReportColumn costColumnOfPage(const PlanAnswer& answer) {
    ReportColumn column{.title = kPlanCostTitle, .unit = answer.question.currency};
    if (answer.steady()) return column;
    const Text run = runNoun(answer.question, false);
    column.title = formLabel(PlanCharts::tr("Cost per %1").arg(messageText(run)));
    column.released = {std::string("A ") + run.english};
    return column;
}

}  // namespace

// The first column has the words of the form in the place of the path and its bare values.
CellTable PlanCharts::columns(const PlanAnswer& answer, std::size_t selected) {
    std::vector<std::size_t> all(answer.outcomes.size());
    std::iota(all.begin(), all.end(), 0);
    const ReportTable cells = planCellsTable(answer, all, false);
    ReportTable table(cells.columns);
    table.columns.front().title = formLabel(PlanLabels::axisName(answer.inputs.axis.path, *answer.basis));
    // Scripts expect the share and the cost directly after the times, whatever other columns the question has.
    const int afterTimes = answer.steady() ? 2 : 3;
    for (ReportColumn& column : table.columns) {
        const std::optional<Message>& exported = column.exportTitle ? column.exportTitle : column.title;
        if (exported == planShareColumn().title || exported == Message(kPlanCostTitle)) column.title.reset();
    }
    table.columns.insert(table.columns.begin() + afterTimes, {shareColumnOfPage(answer), costColumnOfPage(answer)});
    table.markedRow = selected;
    for (const std::size_t index : all) {
        ReportRow row = cells.row(index);
        row.front() = formLabel(PlanLabels::tick(answer.inputs.axis, answer.values[index]));
        const PlanOutcome& outcome = answer.outcomes[index];
        row.insert(row.begin() + afterTimes, {planShareCell(outcome), planCostCell(answer.question, outcome.cost)});
        table.add(std::move(row));
    }
    return cellTableOf(std::move(table));
}

PlanSummary PlanCharts::summary(const PlanAnswer& answer) {
    PlanSummary summary =
        summaryOf(answer, answer.limit, PlanLabels::settingNames(answer), answer.tried ? &*answer.tried : nullptr);
    summary.sizeTitle = formLabel(PlanLabels::axisName(answer.inputs.axis.path, *answer.basis));
    const auto relabel = [&](SummaryPoint& point) {
        if (point.source < answer.values.size())
            point.tick = formLabel(PlanLabels::tick(answer.inputs.axis, answer.values[point.source]));
    };
    for (SummaryPoint& point : summary.points) relabel(point);
    for (SummaryOption& option : summary.options) relabel(option.point);
    return summary;
}

PlanSummary PlanCharts::frontier(const PlanAnswer& answer, PlanSummary summary) {
    const auto placeByCost = [&](SummaryPoint& point) {
        point.size = answer.outcomeOf(point.source).comparedCost;
        point.tick = {};
    };
    for (SummaryPoint& point : summary.points) placeByCost(point);
    for (SummaryOption& option : summary.options) placeByCost(option.point);
    ranges::erase_if(summary.points, [](const SummaryPoint& point) { return !std::isfinite(point.size); });
    ranges::erase_if(summary.options, [](const SummaryOption& option) { return !std::isfinite(option.point.size); });
    stableSort(summary.points, {}, &SummaryPoint::size);
    const std::string& currency = answer.question.currency;
    summary.axis = PlanSummary::Axis::costs;
    summary.sizeTitle = Message("%1 in %2", {planCostColumn(answer.question).title.value_or(Message()),
                                             currency.empty() ? Message("node-hours") : Message::verbatim(currency)});
    summary.record.reset();
    return summary;
}

Message PlanCharts::cellName(const PlanAnswer& answer, std::size_t cell) {
    const PlanPoint varied{{answer.inputs.axis.path, answer.values[cell % answer.values.size()]},
                           {answer.inputs.second.path, answer.secondValues[cell / answer.values.size()]}};
    return cellPhrase(answer.question, varied, answer.cells[cell].nodes, PlanLabels::settingNames(answer));
}

HeatFigure PlanCharts::heatMap(const PlanAnswerPtr& answer) {
    if (answer->cells.empty()) return {};
    const PlanInputs& inputs = answer->inputs;
    const TwinColumn time = cellTableOf(ReportTable({planTimeColumn(answer->question, !answer->steady())})).columns.front();
    HeatFigure figure{
        {answer->question.timeMeasure().isEnd() ? tr("Median completion time")
                                                : messageText(answer->question.titleOf(answer->question.timeMeasure())),
         tr("bold on blue: meets the goals")},
        {PlanLabels::axisName(inputs.second.path, *answer->basis)},
        {PlanLabels::axisName(inputs.axis.path, *answer->basis)},
        time};
    for (const std::string& value : answer->secondValues) figure.rows << PlanLabels::tick(inputs.second, value);
    for (const std::string& value : answer->values) figure.columns << PlanLabels::tick(inputs.axis, value);
    const double longest = std::accumulate(answer->cells.begin(), answer->cells.end(), 0.0, longerMedian);
    figure.cell = [answer, longest](int row, int column) {
        const std::size_t cell = row * answer->values.size() + column;
        const PlanOutcome& outcome = answer->cells[cell];
        const std::string shown = planTimeCell(answer->question, outcome.median(), longest).text({}, {windowLanguage()});
        return HeatCell{numberCell(toQString(shown), outcome.median()),
                        outcome.fixed ? QString() : messageText(percentPhrase(outcome.share())),
                        outcomeTip(*answer, cellName(*answer, cell), outcome),
                        0.15 + std::log2(std::max(outcome.median() / std::max(limitOfTime(*answer), 1e-9), 1e-9)) / 2,
                        outcome.enough};
    };
    return figure;
}

CellTable PlanCharts::rates(const PlanAnswer& answer) {
    ReportTable table({{.title = formLabel(tr("A node fails"))},
                       {.title = Text("smallest sufficient size"), .released = {"Enough"}},
                       shareColumnOfPage(answer),
                       costColumnOfPage(answer)});
    if (answer.question.countsMonths()) table.columns.push_back(planCostColumn(answer.question));
    for (const auto& [mttf, outcome] : answer.rates) {
        if (mttf == answer.inputs.mttf) table.markedRow = table.size();
        const Message rate = formLabel(PlanLabels::rate(mttf));
        const ReportCell share = outcome.fixed ? planShareCell(outcome)
                                               : ReportCell(outcome.share(), Message("%1 of %2", {outcome.met, outcome.runs}));
        if (outcome.enough)
            table.add({rate, ReportCell(outcome.nodes, nodesPhrase(outcome.nodes)), share,
                       planCostCell(answer.question, outcome.cost), planCostCell(answer.question, outcome.comparedCost)});
        else
            table.add({rate, Text("none found"), ReportCell(), ReportCell(), ReportCell()});
    }
    return cellTableOf(std::move(table));
}

CellTable PlanCharts::links(const PlanAnswer& answer) {
    const PlanQuestion& question = answer.question;
    const Message subject = answer.inputs.axis.path == kClusterBandwidth
                                ? nodesPhrase(answer.answer().nodes)
                                : PlanLabels::settingNames(answer)(answer.varied(answer.chosen).front());
    ReportTable table({{.title = formLabel(tr("%1 with").arg(messageText(subject))), .unit = "B/s"},
                       planTimeColumn(question, !answer.steady()),
                       shareColumnOfPage(answer)});
    double longest = 0;
    for (const PlanAlternative& link : answer.links) longest = longerMedian(longest, link.outcome);
    for (const auto& [bandwidth, outcome] : answer.links) {
        if (bandwidth == answer.inputs.bandwidth) table.markedRow = table.size();
        table.add({ReportCell(bandwidth, fieldText(bandwidth, kPlanBandwidth).toStdString()),
                   planTimeCell(question, outcome.median(), longest), planShareCell(outcome)});
    }
    return cellTableOf(std::move(table));
}

}  // namespace loom
