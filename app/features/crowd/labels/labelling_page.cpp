#include "app/features/crowd/labels/labelling_page.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include <QAction>
#include <QLabel>

#include "app/features/crowd/labels/labelling_plan_study.h"
#include "app/features/studies/frontier_chart.h"
#include "app/features/studies/study_form.h"
#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

// Configurations that cost more than this multiple of the best one would squeeze the others into a corner.
constexpr double kMaxDrawnCostRatio = 3;

// The exports of this page were released with the units in their cells.
CellTable cellsExportedAsShown(const ReportTable& table) {
    ReportTable shown(table.columns);
    shown.markedRow = table.markedRow;
    for (ReportColumn& column : shown.columns) column.unit.clear();
    const auto texts = table.texts(table.size(), {windowLanguage(), false});
    for (std::size_t row = 1; row < texts.size(); ++row) shown.add(ReportRow(texts[row].begin(), texts[row].end()));
    return cellTableOf(std::move(shown));
}

CellTable configurationTable(const LabellingPlan& plan, std::size_t marked) {
    ReportTable table = LabellingMessages(plan).ways(plan.ways.size());
    table.markedRow = marked;
    return cellsExportedAsShown(table);
}

// The Pareto frontier of cost and accuracy, the cheapest configuration first.
std::vector<std::size_t> paretoConfigurations(const FrontierFigure& figure) {
    const std::vector<BandColumn>& columns = figure.bands.columns;
    std::vector<std::size_t> order(columns.size()), front;
    std::iota(order.begin(), order.end(), 0);
    stableSort(order, {}, [&](std::size_t way) { return std::pair(columns[way].bar, -figure.shares[way]); });
    for (const std::size_t way : order)
        if (std::isfinite(columns[way].bar) && (front.empty() || figure.shares[way] > figure.shares[front.back()]))
            front.push_back(way);
    return front;
}

FrontierFigure emptyConfigurationFigure() {
    FrontierFigure figure;
    figure.bands.table.columns.push_back({LabellingPage::tr("Cost against accuracy")});
    return figure;
}

FrontierFigure costAgainstAccuracy(const LabellingPlanPtr& plan, std::size_t marked) {
    const LabellingMessages words(*plan);
    FrontierFigure figure{{LabellingPage::tr("Cost against accuracy"),
                           LabellingPage::tr("a point for each configuration; the best one and the runners-up are filled")}};
    figure.bands.answer = 0;
    figure.bands.table = configurationTable(*plan, marked);
    if (const PlanGoal* goal = goalFor(plan->question(), ConfigMetric::accuracy)) {
        figure.bands.limit = goal->limit;
        figure.bands.limitText = toQString(LabellingMessages::percent(goal->limit));
    }
    const double dearest = kMaxDrawnCostRatio * plan->answer().outcome.cost;
    for (std::size_t i = 0; i < plan->ways.size(); ++i) {
        const TriedConfig& way = plan->ways[i];
        const bool isDrawn = dearest == 0 || way.outcome.cost <= dearest || i == marked;
        figure.bands.columns.push_back({.tick = i == marked ? messageText(words.name(way)) : QString(),
                                        .tip = messageText(words.sentenceOf(way)),
                                        .bar = isDrawn ? way.outcome.cost : PlanOutcome::kNone});
        figure.shares.push_back(way.figure(ConfigMetric::accuracy));
    }
    figure.frontier = paretoConfigurations(figure);
    figure.filled = [plan](std::size_t way) { return way <= plan->runnersUp; };
    figure.costText = [plan](double cost) { return toQString(formatNumber(cost, 3) + ' ' + plan->question().currency); };
    return figure;
}

}  // namespace

LabellingPage::LabellingPage(Studio* studio)
    : StudyPage(studio, &studio->part<LabellingPlanStudy>(), "labelling", tr("Trying configurations…")),
      study_(&studio->part<LabellingPlanStudy>()),
      form_(new StudyForm(study_, "labelling")),
      chart_(new FrontierChart) {
    watch_ = addTool("watchWay", tr("Watch this configuration"), [this] { watchSelected(); });
    setPrimary(watch_);
    addStopTool("stopLabelling");
    open_ = addSentenceAction("labellingOpen", tr("Open…"), [this] { emit commandRequested("open"); });
    addView("labelling-chart", chart_);
    fillForm();
    setColumns(form_, {{chart_, 1}});
    addPanel("labelling-ways", [this] {
        CellTableView* ways = makeTable("labellingWays", tr("All configurations, the best first"),
                                        [this] { return configurationTable(*study_->plan(), selected_); });
        connect(ways, &CellTableView::rowSelected, this, &LabellingPage::select);
        connect(ways, &QTableView::activated, this, &LabellingPage::watchSelected);
        return ways;
    });
    addPanel("labelling-levers", [this] {
        return makeTable("labellingLevers", tr("What would change the answer?"),
                         [this] { return cellsExportedAsShown(LabellingMessages(*study_->plan()).cases()); });
    });
    connect(chart_, &FrontierChart::columnSelected, this, &LabellingPage::select);
    connect(chart_, &FrontierChart::selectionOpened, this, &LabellingPage::watchSelected);
}

void LabellingPage::fillForm() {
    form_->addRow(headingLabel(tr("Goal")));
    form_->addField("accuracy", tr("Accuracy"));
    form_->addField("deadline", tr("Done by"), tr("such as tomorrow 9:00"));
    form_->addField("budget", tr("Budget"), tr("no limit"));
    form_->addField("share", tr("Share of the runs"), QStringLiteral("95 %"));
    form_->addField("starts", tr("Begins at"), tr("as the scenario says"));
    form_->addRow(mutedLabel(tr("Give a budget and no accuracy to find the most accurate configuration for that money.")));
}

void LabellingPage::select(int way) {
    selected_ = static_cast<std::size_t>(std::max(way, 0));
    refresh();
}

void LabellingPage::watchSelected() {
    if (!isAnswered()) return;
    const LabellingPlanPtr plan = study_->plan();
    study_->watch(plan->ways[selected_], messageText(LabellingMessages(*plan).name(plan->ways[selected_])));
}

Headline LabellingPage::obstacle() const {
    if (study_->applies()) return StudyPage::obstacle();
    return {tr("Open a scenario in which people label items."),
            tr("This page finds the cheapest configuration that reaches an accuracy by a deadline. You can also open a table "
               "with the columns worker, item, label and truth.")};
}

Report LabellingPage::report() const {
    const LabellingPlanPtr plan = study_->plan();
    if (selected_ == 0) return {LabellingMessages(*plan).answer()};
    ReportSection other;
    other.line(LabellingMessages(*plan).sentenceOf(plan->ways[selected_]));
    return {other};
}

void LabellingPage::showAnswer() {
    const LabellingPlanPtr plan = study_->plan();
    if (!isAnswered() || selected_ >= plan->ways.size()) selected_ = 0;
    form_->showValues();
    form_->setUnset("accuracy", study_->value("budget").isEmpty() ? QStringLiteral("95 %") : tr("as high as possible"));
    form_->setEnabled(study_->applies());
    open_->setVisible(!study_->applies());
    watch_->setEnabled(isAnswered());
    setNotice(plan ? tr("%1 configurations in %2 simulated runs").arg(plan->ways.size()).arg(plan->runs) : QString());
    chart_->setFigure(plan ? costAgainstAccuracy(plan, selected_) : emptyConfigurationFigure());
}

}  // namespace loom
