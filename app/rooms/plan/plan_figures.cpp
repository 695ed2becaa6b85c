#include "app/rooms/plan/plan_figures.h"

#include <algorithm>
#include <cmath>
#include <functional>

#include "app/rooms/plan/plan_text.h"
#include "app/words/marks.h"
#include "app/words/text.h"

namespace loom {

namespace {

// Times that stand in one table, in the unit that suits the longest.
class TimesOfTable {
public:
    template <class Rows, class OutcomeOf = std::identity>
    explicit TimesOfTable(const Rows& rows, OutcomeOf outcomeOf = {}) {
        for (const auto& row : rows)
            if (const double time = std::invoke(outcomeOf, row).median(); std::isfinite(time))
                longest_ = std::max(longest_, time);
    }

    [[nodiscard]] TwinCell cell(double seconds) const { return numberCell(secondsTextBeside(seconds, longest_), seconds); }

private:
    double longest_ = 0;  // s, of the medians
};

// Where most nights are alike, the middle half of them is hidden by the line of the medians.
bool showsDarkBand(const PlanAnswer& answer) {
    constexpr double kLeastShare = 0.02;  // of the chart's height
    double low = answer.inputs.deadline, high = low, widest = 0;
    for (const PlanOutcome& column : answer.columns) {
        for (const double time : column.done) {
            if (!std::isfinite(time)) continue;
            low = std::min(low, time);
            high = std::max(high, time);
        }
        if (std::isfinite(column.median())) widest = std::max(widest, column.done[3] - column.done[1]);
    }
    return widest > kLeastShare * (high - low);
}

TwinCell shareCell(const PlanOutcome& outcome) { return {PlanText::share(outcome.share()), outcome.share()}; }
TwinCell costCell(const PlanOutcome& outcome, const PlanInputs& inputs) {
    return numberCell(PlanText::money(outcome.cost, inputs), outcome.cost);
}

QString outcomeTip(const PlanAnswer& answer, const QString& name, const PlanOutcome& outcome) {
    const Headline said = PlanText::outcome(answer, name, outcome);
    return said.text + '\n' + said.detail;
}

int rowWithValue(const std::vector<PlanAlternative>& rows, double value) {
    const auto found = std::ranges::find(rows, value, &PlanAlternative::value);
    return found == rows.end() ? -1 : static_cast<int>(found - rows.begin());
}

}  // namespace

CellTable PlanFigures::columns(const PlanAnswerPtr& answer, std::size_t selected) {
    const auto row = [answer, times = TimesOfTable(answer->columns)](int index) -> QList<TwinCell> {
        const PlanOutcome& outcome = answer->columns[index];
        return {{PlanText::tick(answer->inputs.axis, answer->values[index])},
                times.cell(outcome.median()),
                times.cell(outcome.done.back()),
                shareCell(outcome),
                costCell(outcome, answer->inputs)};
    };
    return {{{PlanText::axisName(answer->inputs.axis.path, *answer->basis->file)},
             {tr("Usually done"), "s"},
             {tr("19 of 20 by"), "s"},
             {tr("In time")},
             {tr("A night"), answer->inputs.currency}},
            static_cast<int>(answer->columns.size()),
            row,
            static_cast<int>(selected)};
}

BandFigure PlanFigures::chart(const PlanAnswerPtr& answer, std::size_t selected) {
    const PlanInputs& inputs = answer->inputs;
    BandFigure figure{{tr("When the job is done"),
                       answer->steady           ? tr("every night alike")
                       : showsDarkBand(*answer) ? tr("band: 9 of 10 nights; dark band: every second night; dots: the median")
                                                : tr("band: 9 of 10 nights; dots: the median")},
                      {tr("What a night costs"), tr("at %1 for a node and hour").arg(PlanText::money(inputs.price, inputs))},
                      PlanText::axisName(inputs.axis.path, *answer->basis->file),
                      tr("must be done within %1").arg(PlanText::time(inputs.deadline)),
                      inputs.deadline,
                      inputs.axis.path != kPlanScheduler};
    for (std::size_t i = 0; i < answer->columns.size(); ++i) {
        const PlanOutcome& outcome = answer->columns[i];
        const QString name = PlanText::column(*answer, i);
        figure.columns.push_back({PlanText::tick(inputs.axis, answer->values[i]), name, outcomeTip(*answer, name, outcome),
                                  outcome.done, outcome.cost, PlanText::money(outcome.cost, {.currency = {}})});
    }
    if (std::ranges::any_of(answer->columns, [](const PlanOutcome& each) { return !std::isfinite(each.median()); }))
        figure.heading.note = tr("%1; ×: most nights do not finish").arg(figure.heading.note);
    figure.answer = answer->columns[answer->chosen].enough ? static_cast<int>(answer->chosen) : -1;
    figure.table = columns(answer, selected);
    return figure;
}

QString PlanFigures::cellName(const PlanAnswer& answer, std::size_t cell) {
    return listed({PlanText::column(answer, cell % answer.values.size()),
                   PlanText::value(answer, answer.inputs.second, answer.secondValues[cell / answer.values.size()])});
}

HeatFigure PlanFigures::heatMap(const PlanAnswerPtr& answer) {
    if (answer->cells.empty()) return {};
    const PlanInputs& inputs = answer->inputs;
    HeatFigure figure{
        {tr("When the job is usually done"), tr("bold on blue: within %1 in at least %2 of nights")
                                                 .arg(PlanText::time(inputs.deadline), fieldText(inputs.share, kChanceRange))},
        PlanText::axisName(inputs.second.path, *answer->basis->file),
        PlanText::axisName(inputs.axis.path, *answer->basis->file),
        {tr("Usually done"), "s"}};
    for (const std::string& value : answer->secondValues) figure.rows << PlanText::tick(inputs.second, value);
    for (const std::string& value : answer->values) figure.columns << PlanText::tick(inputs.axis, value);
    figure.cell = [answer, times = TimesOfTable(answer->cells)](int row, int column) {
        const std::size_t cell = row * answer->values.size() + column;
        const PlanOutcome& outcome = answer->cells[cell];
        return HeatCell{times.cell(outcome.median()), answer->steady ? QString() : PlanText::share(outcome.share()),
                        outcomeTip(*answer, cellName(*answer, cell), outcome),
                        0.15 + std::log2(outcome.median() / answer->inputs.deadline) / 2, outcome.enough};
    };
    return figure;
}

CellTable PlanFigures::rates(const PlanAnswerPtr& answer) {
    const auto row = [answer](int index) -> QList<TwinCell> {
        const auto& [mttf, outcome] = answer->rates[index];
        if (!outcome.enough) return {{PlanText::rate(mttf)}, {tr("no size tried")}, {QStringLiteral("–")}, {QStringLiteral("–")}};
        return {{PlanText::rate(mttf)},
                {PlanText::nodes(outcome.nodes), outcome.nodes},
                {tr("%1 of %2").arg(countText(outcome.inTime), countText(outcome.nights)), outcome.share()},
                costCell(outcome, answer->inputs)};
    };
    return {{{tr("A node fails")}, {tr("Enough")}, {tr("In time")}, {tr("A night"), answer->inputs.currency}},
            static_cast<int>(answer->rates.size()),
            row,
            rowWithValue(answer->rates, answer->inputs.mttf)};
}

CellTable PlanFigures::links(const PlanAnswerPtr& answer) {
    const auto row = [answer, times = TimesOfTable(answer->links, &PlanAlternative::outcome)](int index) -> QList<TwinCell> {
        const auto& [bandwidth, outcome] = answer->links[index];
        return {{fieldText(bandwidth, kPlanBandwidth), bandwidth}, times.cell(outcome.median()), shareCell(outcome)};
    };
    const QString subject = answer->inputs.axis.path == kClusterBandwidth ? PlanText::nodes(answer->inputs.nodes)
                                                                          : PlanText::column(*answer, answer->chosen);
    return {{{tr("%1 with").arg(subject), "B/s"}, {tr("Usually done"), "s"}, {tr("In time")}},
            static_cast<int>(answer->links.size()),
            row,
            rowWithValue(answer->links, answer->inputs.bandwidth)};
}

}  // namespace loom
