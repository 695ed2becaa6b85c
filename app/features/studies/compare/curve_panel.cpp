#include "app/features/studies/compare/curve_panel.h"

#include <QComboBox>
#include <QVBoxLayout>
#include <algorithm>
#include <cmath>
#include <map>

#include "app/features/studies/compare/compare_pictures.h"
#include "app/features/studies/compare/drawn_chart.h"
#include "app/features/studies/compare/run_values.h"
#include "app/frame/view_hooks.h"
#include "app/session/document/what_if.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/model/graph/job_cores.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/cluster/measured_cluster.h"
#include "sim/features/studies/study/rivals.h"

namespace loom {

namespace {

using CurveAxis = ComparisonChoices::Axis;

// The variants of the file by their x, which it also adds to the chart's ticks. A bandwidth stands at the logarithm of its
// factor.
std::map<double, ScenarioFile> variantsAlong(const Scenario& scenario, CurveAxis axis, SchedulerCurves& chart) {
    const ScenarioFile& file = scenario.file;
    double widest = 0;  // as a share of the cluster; a smaller cluster would do other work
    for (std::size_t task = 0; task < scenario.graph->taskCount(); ++task)
        widest = std::max(widest, exactJobCores(*scenario.graph, TaskId(task)) / scenario.platform->totalCores());
    std::map<double, ScenarioFile> variants;
    const Result<MeasuredCluster> measured =
        MeasuredCluster::of(file, resolvePlatform(file.platform, file.baseFolder, file.seed));
    if (!measured) return variants;
    const ClusterMeasures* cluster = &measured->measures;
    std::vector<std::pair<std::uint32_t, Message>> kept;
    Message moved;
    const auto add = [&](double x, const std::string& tick, const Setting& setting) {
        ScenarioFile varied =
            axis == CurveAxis::load && !hasScalableArrivals(scenario) ? applyWhatIf(file, {.costFactor = x}) : file;
        const std::vector<Setting> settings =
            isSizeSetting(setting) ? settingsOfSize(file, *measured, setting) : std::vector{setting};
        if (isClusterSetting(setting) && x != chart.now && !applyClusterSettings(varied, settings, &*measured)) return;
        if (isSizeSetting(setting)) kept.emplace_back(static_cast<std::uint32_t>(x), keptNodesPhrase(measured->platform, varied));
        if (isSizeSetting(setting) && varied.failures.crashes != file.failures.crashes) moved = kMovedFailures;
        variants.emplace(x, std::move(varied));
        chart.ticks.emplace_back(x, tick);
    };
    const double workers = cluster->workers(), step = cluster->nodeStep;
    chart.now = axis == CurveAxis::nodes ? workers : axis == CurveAxis::load ? 1 : 0;
    for (const int place : {-2, -1, 0, 1, 2, 4}) {
        const double count = workers + place * std::ceil(workers / step / 4) * step,
                     bandwidth = cluster->bandwidth * std::pow(4.0, place);
        if (axis == CurveAxis::nodes && count >= std::clamp(widest * workers - 1e-6, 1.0, workers))
            add(count, formatNumber(count), {kClusterWorkers, exactNumber(count)});
        if (axis == CurveAxis::bandwidth && place <= 2 && std::isnormal(bandwidth))
            add(place, picture::roundedQuantity(bandwidth, Dimension::bandwidth), {kClusterBandwidth, exactNumber(bandwidth)});
        if (axis == CurveAxis::load && (hasScalableArrivals(scenario) || whatIfLimits(file).costWhy == WhatIfLimits::Why::works))
            add(1 + place / 4.0, "×" + formatNumber(1 + place / 4.0), {});
    }
    chart.notes = {moved, keptNodesSentence(kept)};
    std::erase_if(chart.notes, [](const Message& note) { return note.empty(); });
    return variants;
}

// By pane. A scheduler has the colour that it has in the figures of the command line.
std::vector<std::size_t> seriesOfPanes(const Comparison& comparison) {
    std::vector<Spec> schedulers;
    for (const auto& side : comparison.sides()) schedulers.push_back(side->scheduler);
    return seriesOfSchedulers(schedulers);
}

void showCurves(DrawnChart& chart, const QString& title, const QString& axis, const SchedulerCurves& curves) {
    QList<QList<TwinCell>> cells;
    for (const SchedulerCurves::Curve& curve : curves.curves)
        for (const picture::Point& point : curve.points) {
            const auto tick = ranges::find(curves.ticks, point.x, &std::pair<double, std::string>::first);
            const std::string x = curves.now && tick != curves.ticks.end() ? tick->second : formatNumber(point.x);
            cells.push_back({{toQString(curve.name)}, {toQString(x)}, {toQString(curves.metric.text(point.y)), point.y}});
        }
    const auto draw = [curves, title](picture::Drawing& out, bool isFigure) {
        drawCurves(out, isFigure ? Message::verbatim(title.toStdString()) : Message(), curves);
        return std::vector<picture::Rect>();
    };
    const TwinColumn values{CurvePanel::tr("Value"), unitSymbol(curves.metric.unit)};
    chart.setChart(draw,
                   {{{CurvePanel::tr("Scheduler")}, {axis}, values},
                    static_cast<int>(cells.size()),
                    [cells](int row) { return cells[row]; }},
                   6.6 + 1.2 * static_cast<double>(curves.notes.size()));
}

}  // namespace

CurvePanel::CurvePanel(Studio* studio, RankingPanel* ranking)
    : comparison_(&studio->part<Comparison>()),
      ranking_(ranking),
      axis_(new QComboBox),
      chart_(new DrawnChart("compareCurves", tr("Curves or Pareto front"))) {
    axis_->setObjectName("compareAxis");
    axis_->setAccessibleName(tr("The axis of the curves"));
    axis_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    auto* head = new QHBoxLayout;
    head->setContentsMargins(8, 4, 8, 0);
    head->addWidget(axis_);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addLayout(head);
    column->addWidget(chart_, 1);

    ViewHooks::attach(this, {.isBusy = [this] { return job_.busy(); }});
    connect(axis_, &QComboBox::activated, this, &CurvePanel::chooseAxis, Qt::QueuedConnection);
    connect(chart_, &DrawnChart::rowOpened, this, [this](int row) {
        if (comparison_->secondMetric()) ranking_->toggle(RankingPanel::Row(points_.at(static_cast<std::size_t>(row))));
    });
    connect(comparison_, &Comparison::questionChanged, this, &CurvePanel::sweep);
    connect(comparison_, &Comparison::measured, this, &CurvePanel::sweep);
    connect(ranking_, &RankingPanel::ranked, this, &CurvePanel::showFront);
    sweep();
}

// The list stays while it may be open, as results arrive.
void CurvePanel::offerAxes() {
    const ScenarioPtr& scenario = comparison_->scenario();
    const std::optional<RankMetric>& second = comparison_->secondMetric();
    if (const std::pair question(scenario, comparison_->metricNames()); std::exchange(offeredFor_, question) != question) {
        axis_->clear();
        axis_->addItems({tr("By cluster size"), tr("By bandwidth"),
                         scenario && hasScalableArrivals(*scenario) ? tr("By load (arrival rate)") : tr("By load (task times)")});
        std::vector<std::string> names = scenario ? offeredMetrics(*scenario) : std::vector<std::string>();
        if (second) names.push_back(second->name);
        for (const std::string& name : names)
            if (const RankMetric metric(name, scenario.get());
                axis_->findData(toQString(metric.name)) < 0 &&
                (metric.name != comparison_->metric().name || (second && name == second->name)))
                axis_->addItem(tr("Pareto front with %1").arg(messageText(metric.title)), toQString(metric.name));
    }
    axis_->setCurrentIndex(second ? axis_->findData(toQString(second->name)) : static_cast<int>(comparison_->choices().against));
}

void CurvePanel::chooseAxis() {
    ComparisonChoices choices = comparison_->choices();
    if (const QString second = axis_->currentData().toString(); second.isEmpty()) {
        choices.against = static_cast<CurveAxis>(axis_->currentIndex());
        choices.rankBy = splitRankBy(choices.rankBy).first;
    } else {
        choices.rankBy = comparison_->metric().name + "," + second.toStdString();
    }
    comparison_->choose(choices, axis_->currentText());
}

void CurvePanel::sweep() {
    constexpr std::size_t kMostTasks = 100'000;
    constexpr double kLongestRun = 1000;  // times the pane's run; frequent failures could keep a run going for ever
    const CurveAxis axis = comparison_->choices().against;
    const ScenarioPtr scenario = comparison_->scenario();
    offerAxes();
    job_.cancel();
    if (comparison_->secondMetric()) return showFront();
    if (const std::pair question(scenario, comparison_->metric().name); std::exchange(question_, question) != question)
        known_.clear();
    chart_->setRemark({});
    if (!scenario || !comparison_->active()) return;
    if (scenario->graph->taskCount() > kMostTasks)
        return chart_->setRemark(tr("For work of this size, use 'clusterloom sweep'."));
    SchedulerCurves chart{{}, comparison_->metric()};
    std::vector<CompareEntrant> entrants;
    Time until;
    const std::vector<std::size_t> series = seriesOfPanes(*comparison_);
    for (const std::size_t pane : comparison_->ranked())
        if (const CompareSide& side = *comparison_->sides()[pane]; side.serial < 0 && !side.isManual) {
            entrants.push_back(side);
            chart.curves.push_back(
                {comparison_->nameOf(side).toStdString(), series[pane], known_[{axis, side.scheduler.text()}]});
            until = std::max(until, Time::fromSeconds(kLongestRun * side.seconds()));
        }
    if (entrants.empty() || scenario->graph->taskCount() == 0) return;
    job_.compute([this, scenario, axis, chart, entrants, until](
                     RunControl& control, const BackgroundJob::Post& post) mutable -> BackgroundJob::Action {
        std::map<double, ScenarioFile> variants = variantsAlong(*scenario, axis, chart);
        if (variants.size() < 2) return [this] { chart_->setRemark(tr("This cannot be varied on this cluster.")); };
        for (std::size_t each = 0; each < entrants.size(); ++each) {
            picture::Path& points = chart.curves[each].points;
            const bool isKnown = !points.empty();
            for (auto& [x, file] : variants) {
                if (isKnown || control.progress.cancelled()) break;
                file.until = std::min(file.until, until);
                const double arrivalFactor = axis == CurveAxis::load && hasScalableArrivals(*scenario) ? x : 1;
                const MetricValues found =
                    simulatedValues(entrants[each].appliedTo(file), *scenario, {chart.metric.name}, control, arrivalFactor)
                        .values;
                if (found.front()) points.push_back({x, found.front()->value});
            }
            post([this, chart, axis, points, entrant = entrants[each]] {
                if (entrant.isChoice()) known_[{axis, entrant.scheduler.text()}] = points;
                showCurves(*chart_, labelled(axis_->currentText(), messageText(chart.metric.title)), axis_->currentText(), chart);
            });
        }
        return {};
    });
}

void CurvePanel::showFront() {
    const std::optional<RankMetric>& second = comparison_->secondMetric();
    if (!second) return;
    points_ = ranking_->rows();
    ranges::erase_if(points_, [](const RankingPanel::Row& row) { return !row.value || !row.secondValue; });
    if (points_.empty()) return chart_->setRemark(comparison_->lack());
    ParetoChart chart{comparison_->metric(), *second};
    std::vector<std::pair<double, double>> values;
    for (const RankingPanel::Row& row : points_) {
        const auto [x, y] = values.emplace_back(row.value.value_or(0), row.secondValue.value_or(0));
        chart.entrants.push_back({ranking_->nameOf(row).toStdString(), {x, y}, row.pane, row.isClairvoyant});
    }
    for (const std::size_t each : paretoFront(chart.first, chart.second, values)) chart.entrants[each].isOnFront = true;
    QList<QList<TwinCell>> cells;
    QString legend;
    for (const ParetoChart::Entrant& each : chart.entrants) {
        cells.push_back({{toQString(each.name)},
                         {toQString(chart.first.text(each.values.x)), each.values.x},
                         {toQString(chart.second.text(each.values.y)), each.values.y},
                         {messageText(each.isOnFront ? kOnParetoFront : kDominated)}});
        legend += toQString(each.name) + "*, 000";
    }
    const auto draw = [chart](picture::Drawing& out, bool isFigure) {
        const Message title("Pareto front of %1 and %2", {chart.first.title, chart.second.title});
        return drawParetoFront(out, isFigure ? title : Message(), chart);
    };
    const auto columnOf = [](const RankMetric& metric) { return TwinColumn{messageText(metric.title), unitSymbol(metric.unit)}; };
    chart_->setChart(draw,
                     {{{tr("Scheduler")}, columnOf(chart.first), columnOf(chart.second), {tr("Pareto front")}},
                      static_cast<int>(cells.size()),
                      [cells](int row) { return cells[row]; }},
                     13, legend);
}

QString showDistribution(const Comparison& comparison, DrawnChart& chart) {
    SchedulerCurves spread{{.ticks = {{0, "0 %"}, {50, "50 %"}, {100, "100 %"}}, .hasMarkers = false}, comparison.spreadMetric()};
    const std::vector<std::size_t> series = seriesOfPanes(comparison);
    for (const std::size_t pane : comparison.ranked())
        if (const CompareSide& side = *comparison.sides()[pane]; !side.percentiles.empty()) {
            picture::Path& points =
                spread.curves.emplace_back(SchedulerCurves::Curve{comparison.nameOf(side).toStdString(), series[pane]}).points;
            for (const double value : side.percentiles) points.push_back({static_cast<double>(points.size()), value});
        }
    if (spread.curves.empty()) {
        chart.setRemark(CurvePanel::tr("Only jobs and requests that arrive over time have a distribution."));
        return {};
    }
    QString title = messageText(spread.metric.title);
    title[0] = title[0].toUpper();
    showCurves(chart, title, CurvePanel::tr("Percentile"), spread);
    return title;
}

}  // namespace loom
