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
#include "core/results/measures/task_statistic.h"
#include "core/scenario/cluster/cluster_settings.h"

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
    const Result<ClusterMeasures> cluster = measureCluster(file);
    if (!cluster) return variants;
    const auto add = [&](double x, const std::string& tick, const Setting& setting) {
        ScenarioFile varied = axis == CurveAxis::load ? applyWhatIf(file, {.costFactor = x}) : file;
        if (variants.contains(x) || (isClusterSetting(setting) && x != chart.now && !applyClusterSettings(varied, {&setting, 1})))
            return;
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
        if (axis == CurveAxis::load && whatIfLimits(file).costWhy == WhatIfLimits::Why::works)
            add(1 + place / 4.0, "×" + formatNumber(1 + place / 4.0), {});
    }
    return variants;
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
    const TwinColumn values{CurvePanel::tr("Value"), curves.metric.unit == MeasureUnit::seconds ? "s" : ""};
    chart.setChart(draw,
                   {{{CurvePanel::tr("Scheduler")}, {axis}, values},
                    static_cast<int>(cells.size()),
                    [cells](int row) { return cells[row]; }},
                   6.6);
}

}  // namespace

CurvePanel::CurvePanel(Studio* studio)
    : comparison_(&studio->part<Comparison>()),
      axis_(new QComboBox),
      chart_(new DrawnChart("compareCurves", tr("Curves of the schedulers"))) {
    axis_->setObjectName("compareAxis");
    axis_->setAccessibleName(tr("The axis of the curves"));
    axis_->addItems({tr("By cluster size"), tr("By bandwidth"), tr("By load (task times)")});  // by ComparisonChoices::Axis
    auto* head = new QHBoxLayout;
    head->setContentsMargins(8, 4, 8, 0);
    head->addWidget(axis_, 0, Qt::AlignLeft);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addLayout(head);
    column->addWidget(chart_, 1);

    ViewHooks::attach(this, {.isBusy = [this] { return job_.busy(); }});
    connect(axis_, &QComboBox::activated, this, [this](int index) {
        ComparisonChoices choices = comparison_->choices();
        choices.against = static_cast<CurveAxis>(index);
        comparison_->choose(choices, axis_->currentText());
    });
    connect(comparison_, &Comparison::questionChanged, this, [this] {
        known_.clear();
        sweep();
    });
    connect(comparison_, &Comparison::measured, this, &CurvePanel::sweep);
    sweep();
}

void CurvePanel::sweep() {
    constexpr std::size_t kMostTasks = 100'000;
    constexpr double kLongestRun = 1000;  // times the pane's run; frequent failures could keep a run going for ever
    const CurveAxis axis = comparison_->choices().against;
    const ScenarioPtr scenario = comparison_->scenario();
    axis_->setCurrentIndex(static_cast<int>(axis));
    job_.cancel();
    chart_->setRemark({});
    if (!scenario || !comparison_->active()) return;
    if (scenario->graph->taskCount() > kMostTasks)
        return chart_->setRemark(tr("For work of this size, use 'clusterloom sweep'."));
    SchedulerCurves chart{comparison_->metric()};
    std::vector<CompareEntrant> entrants;
    Time until;
    for (const std::size_t pane : comparison_->ranked())
        if (const CompareSide& side = *comparison_->sides()[pane]; side.serial < 0 && !side.isManual) {
            entrants.push_back(side);
            chart.curves.push_back({comparison_->nameOf(side).toStdString(), pane, known_[{axis, side.scheduler.text()}]});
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
                if (const Result<MeasureValue> found =
                        simulatedValue(entrants[each].appliedTo(file), *scenario, chart.metric.name, control))
                    points.push_back({x, found->value});
            }
            post([this, chart, axis, points, entrant = entrants[each]] {
                if (entrant.isChoice()) known_[{axis, entrant.scheduler.text()}] = points;
                showCurves(*chart_, labelled(axis_->currentText(), messageText(chart.metric.title)), axis_->currentText(), chart);
            });
        }
        return {};
    });
}

QString showDistribution(const Comparison& comparison, DrawnChart& chart) {
    SchedulerCurves spread{.metric = comparison.spreadMetric(), .ticks = {{0, "0 %"}, {50, "50 %"}, {100, "100 %"}}};
    for (const std::size_t pane : comparison.ranked())
        if (const CompareSide& side = *comparison.sides()[pane]; !side.percentiles.empty()) {
            picture::Path& points =
                spread.curves.emplace_back(SchedulerCurves::Curve{comparison.nameOf(side).toStdString(), pane}).points;
            for (const double value : side.percentiles) points.push_back({static_cast<double>(points.size()), value});
        }
    if (spread.curves.empty()) {
        chart.setRemark(CurvePanel::tr("Only jobs and requests that arrive over time have a distribution."));
        return {};
    }
    QString title =
        messageText(Message("%select{Wait|Response time|Slowdown|Slowdown}1 by percentile",
                            {static_cast<int>(parseTaskStatistic(spread.metric.name).value_or(TaskStatistic()).quantity)}));
    showCurves(chart, title, CurvePanel::tr("Percentile"), spread);
    return title;
}

}  // namespace loom
