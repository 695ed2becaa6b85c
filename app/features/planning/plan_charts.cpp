#include "app/features/planning/plan_charts.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "app/features/planning/plan_labels.h"
#include "app/features/studies/study_page.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

double limitOfTime(const PlanAnswer& answer) {
    return answer.question.timeGoal() != nullptr ? answer.question.timeGoal()->limit : 0;
}

// If most runs are alike, the line of medians hides the interquartile band.
bool showsDarkBand(const PlanAnswer& answer) {
    constexpr double kLeastShare = 0.02;  // as a share of the chart's height
    double low = limitOfTime(answer), high = low, widest = 0;
    for (const PlanOutcome& column : answer.outcomes) {
        for (const double time : column.time) {
            if (!std::isfinite(time)) continue;
            low = std::min(low, time);
            high = std::max(high, time);
        }
        if (std::isfinite(column.median())) widest = std::max(widest, column.time[3] - column.time[1]);
    }
    return widest > kLeastShare * (high - low);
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

FigureHeading costHeadingOf(const PlanAnswer& answer) {
    const PlanQuestion& question = answer.question;
    const Text period = question.countsMonths() ? runNoun(RunWord::month, false) : runNoun(question, false);
    const QString title = answer.steady() && !question.countsMonths()
                              ? PlanCharts::tr("What it costs")
                              : PlanCharts::tr("What a %1 costs").arg(messageText(period));
    if (question.byPrices) return {title, PlanCharts::tr("in %1, by the scenario's prices").arg(toQString(question.currency))};
    if (question.currency.empty()) return {title, PlanCharts::tr("in node-hours")};
    return {title, PlanCharts::tr("at %1 per node-hour").arg(messageText(planCostText(answer.inputs.price, question)))};
}

// Neighbouring bars leave room for about five characters.
QString costAboveBar(double cost) {
    if (cost < 1e5) return toQString(moneyDigits(cost));
    return quantityText(std::isfinite(cost) ? toQString(formatNumber(cost, 3)).toDouble() : cost, Dimension::number);
}

// Policies are tried only where the columns are ascending sizes.
double columnOfSize(const PlanAnswer& answer, double nodes) {
    double column = 0;
    for (std::size_t i = 1; i < answer.outcomes.size(); ++i) {
        const double below = answer.outcomes[i - 1].nodes;
        column += std::clamp((nodes - below) / std::max(1.0, answer.outcomes[i].nodes - below), 0.0, 1.0);
    }
    return column;
}

}  // namespace

// The first column has the words of the form in the place of the path and its bare values.
CellTable PlanCharts::columns(const PlanAnswer& answer, std::size_t selected) {
    std::vector<std::size_t> all(answer.outcomes.size());
    std::iota(all.begin(), all.end(), 0);
    const ReportTable cells = planCellsTable(answer, all, false);
    ReportTable table(cells.columns);
    table.columns.front().title = formLabel(PlanLabels::axisName(answer.inputs.axis.path, *answer.basis->file));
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

BandFigure PlanCharts::chart(const PlanAnswerPtr& answer, std::size_t selected) {
    const PlanInputs& inputs = answer->inputs;
    const PlanQuestion& question = answer->question;
    const PlanMeasure time = question.timeMeasure();
    const QString runs = messageText(runNoun(question, true));
    BandFigure figure{
        {time.isEnd() ? tr("When the job is done") : messageText(question.titleOf(time)),
         answer->steady()         ? tr("nothing is random")
         : showsDarkBand(*answer) ? tr("band: 9 of 10 %1; dark band: the middle half; dots: the median").arg(runs)
                                  : tr("band: 9 of 10 %1; dots: the median").arg(runs)},
        costHeadingOf(*answer),
        PlanLabels::axisName(inputs.axis.path, *answer->basis->file),
        question.timeGoal() != nullptr ? tr("must %1").arg(messageText(goalPhrase(*question.timeGoal(), question))) : QString(),
        limitOfTime(*answer),
        inputs.axis.path != kPlanScheduler && inputs.axis.to > 0};
    if (question.showsOnClock(time)) figure.clock = question.begins;
    for (std::size_t i = 0; i < answer->outcomes.size(); ++i) {
        const PlanOutcome& outcome = answer->outcomes[i];
        const SettingNames names = PlanLabels::settingNames(*answer);
        figure.columns.push_back({PlanLabels::tick(inputs.axis, answer->values[i]), messageText(cellLabel(*answer, i, names)),
                                  outcomeTip(*answer, cellPhrase(*answer, i, names), outcome), outcome.time, outcome.comparedCost,
                                  costAboveBar(outcome.comparedCost)});
    }
    if (ranges::any_of(answer->outcomes, [](const PlanOutcome& each) { return !std::isfinite(each.median()); }))
        figure.heading.note = tr("%1; ×: does not finish").arg(figure.heading.note);
    for (const auto& [action, outcome] : answer->policies)
        figure.alternatives.push_back({columnOfSize(*answer, outcome.nodes), outcome.median(), messageText(action)});
    figure.answer = answer->answer().enough ? static_cast<int>(answer->chosen) : -1;
    figure.table = columns(*answer, selected);
    return figure;
}

FrontierFigure PlanCharts::frontier(const PlanAnswerPtr& answer, const BandFigure& chart) {
    return {{tr("Cost against time"), tr("line: Pareto frontier; filled: meets the goals")},
            chart,
            answer->frontier(),
            [answer](std::size_t column) { return answer->outcomes[column].enough; },
            [answer](double cost) { return messageText(planCostText(cost, answer->question)); }};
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
        {PlanLabels::axisName(inputs.second.path, *answer->basis->file)},
        {PlanLabels::axisName(inputs.axis.path, *answer->basis->file)},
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
