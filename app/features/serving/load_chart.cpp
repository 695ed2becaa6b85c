#include "app/features/serving/load_chart.h"

#include <algorithm>
#include <cmath>

#include <QPainter>

#include "app/features/serving/request_lanes.h"
#include "app/features/studies/study_page.h"
#include "app/frame/view_hooks.h"
#include "app/state/view_state.h"
#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/features/serving/system/serving_plan.h"

namespace loom {

namespace {

constexpr QMarginsF kLoadChartMargins(14, 8, 4, 2);

PlotLegend::Entry loadLegendLine(const QString& text, const QPen& pen) {
    return {text, [pen](QPainter& painter, const QRectF& box) {
                painter.setPen(pen);
                painter.drawLine(QLineF(box.left(), box.center().y(), box.right(), box.center().y()));
            }};
}

}  // namespace

void LoadChart::setRemark(const QString& remark) {
    heading_ = {tr("Latency against load"), remark};
    plots_.clear();
    table_ = {};
    contentChanged();
}

void LoadChart::setCurve(const LoadCurve& curve, const LatencyLimits& limits) {
    if (curve.points.empty()) return setRemark(tr("These requests have no rate that could be varied."));
    const Headline said = headlineOf({loadCurveSection(curve)});
    setRemark(joinedSentences({said.text, said.detail}));
    curve_ = curve;
    table_ = cellTableOf(loadCurveTable(curve));
    if (curve.hasTokens)
        plots_ = {{tr("Time to first token"), &LoadPoint::p50Ttft, &LoadPoint::p99Ttft, limits.ttft},
                  {tr("Time per output token"), &LoadPoint::p50Tpot, &LoadPoint::p99Tpot, limits.tpot}};
    if (!curve.hasTokens || std::isfinite(limits.endToEnd))
        plots_.push_back({tr("End-to-end latency"), &LoadPoint::p50Latency, &LoadPoint::p99Latency, limits.endToEnd});
    contentChanged();
}

QRectF LoadChart::boxOf(std::size_t plot, QSizeF whole) const {
    QRectF box = QRectF({}, whole) - kLoadChartMargins;
    box.setTop(box.top() + heading_.height(font(), box.width()) + 4);
    box.setWidth(box.width() / static_cast<double>(plots_.size()));
    return box.translated(static_cast<double>(plot) * box.width(), 0).adjusted(0, 0, -14, 0);
}

PlotFrame LoadChart::frameOf(std::size_t plot, QSizeF whole) const {
    const double line = fontMetrics().height();
    PlotFrame frame{.area = boxOf(plot, whole).adjusted(0, 1.6 * line, 0, -2 * line - 8),
                    .x = {.high = 1e-9, .title = tr("requests per second")},
                    .y = {HUGE_VAL, -HUGE_VAL}};
    PlotAxis &x = frame.x, &y = frame.y;
    for (const LoadPoint& point : curve_.points) {
        if (std::isfinite(point.rate)) x.high = std::max(x.high, 1.02 * point.rate);
        for (const double seconds : {point.*plots_[plot].median, point.*plots_[plot].tail, plots_[plot].limit})
            if (const double power = std::log10(seconds); std::isfinite(power))
                y = {std::min(y.low, power - 0.15), std::max(y.high, power + 0.15)};
    }
    if (y.low > y.high) y = {-2, 0};
    for (auto decade = static_cast<int>(std::floor(y.low)); decade < y.high; ++decade)
        for (const int digit : {1, 2, 5})
            if (const double power = decade + std::log10(digit);
                power > y.low && power < y.high && (digit == 1 || y.high - y.low < 2))
                y.ticks.push_back({power, briefSeconds(digit * std::pow(10, decade))});
    frame.reserveLabelColumn(font());
    x.setTicks(roundTickStep(x.high / 6), [](double rate) { return QString::number(rate); });
    return frame;
}

void LoadChart::paintPlot(QPainter& painter, std::size_t index, QSizeF whole) const {
    const ThemeColors& colors = Theme::instance().colors();
    const Plot& plot = plots_[index];
    const PlotFrame frame = frameOf(index, whole);
    const QRectF box = boxOf(index, whole), &area = frame.area;
    const double line = fontMetrics().height();
    const auto markLoad = [&](std::size_t point, const QString& text, const QColor& color, double top) {
        const double x = frame.xOf(curve_.points[point].rate), wide = fontMetrics().horizontalAdvance(text) + 8;
        painter.fillRect(QRectF(std::floor(x), area.top(), 1, area.height()), color);
        paintIfFits(painter, {x + wide < area.right() ? x : x - wide, top, wide, line}, text, color);
    };
    if (curve_.knee)
        painter.fillRect(QRectF(frame.at(curve_.points[*curve_.knee].rate, frame.y.high), area.bottomRight()),
                         tintOfPanel(colors.warning, 0.1));
    frame.paintAxes(painter, box);
    if (curve_.knee) markLoad(*curve_.knee, tr("knee"), colors.warning, area.top());
    if (curve_.own) markLoad(*curve_.own, tr("your load"), colors.text, area.top() + line);
    const QPen tail(colors.accent, 2.5), median(colors.accent, 1.5, Qt::DotLine), goal(lateColor(), 1.5, Qt::DashLine);
    PlotLegend legend{{loadLegendLine(tr("99th percentile"), tail), loadLegendLine(tr("median"), median)}, 16};
    if (const double y = frame.yOf(std::log10(plot.limit)); std::isfinite(y)) {
        legend.entries.push_back(loadLegendLine(tr("goal"), goal));
        painter.setPen(goal);
        painter.drawLine(QLineF(area.left(), y, area.right(), y));
    }
    for (const auto metric : {plot.median, plot.tail}) {
        QPolygonF points;
        for (const LoadPoint& point : curve_.points)
            if (const double power = std::log10(point.*metric); std::isfinite(power + point.rate))
                points << frame.at(point.rate, power);
        painter.setPen(metric == plot.tail ? tail : median);
        painter.drawPolyline(points);
    }
    const QRectF head(box.topLeft(), QSizeF(box.width(), line + 1));
    paintIfFits(painter, head, plot.title, colors.text, Qt::AlignLeft);
    legend.paint(painter, head.adjusted(fontMetrics().horizontalAdvance(plot.title) + 16, 0, 0, 0));
}

void LoadChart::paintVector(QPainter& painter, const QRect& target) {
    paintFitted(painter, target, font(), minimumSizeHint(), [&](QSizeF whole) {
        heading_.paint(painter, QRectF({}, whole) - kLoadChartMargins);
        for (std::size_t plot = 0; plot < plots_.size(); ++plot) paintPlot(painter, plot, whole);
    });
}

QRectF LoadChart::twinRect(int row) const {
    const PlotFrame frame = frameOf(0, size());
    return {frame.xOf(curve_.points[static_cast<std::size_t>(row)].rate) - 4, frame.area.top(), 8, frame.area.height()};
}

QString LoadChart::tipAt(QPointF position) const {
    QStringList lines;
    for (std::size_t plot = 0; plot < plots_.size(); ++plot) {
        const PlotFrame frame = frameOf(plot, size());
        QPolygonF points;
        for (const LoadPoint& point : curve_.points) points << QPointF(frame.xOf(point.rate), position.y());
        const int nearest = frame.area.contains(position) ? nearestPoint(points, position, size()) : -1;
        for (int column = 0; column < table_.columns.size(); ++column)
            if (const QString text = table_.cell(nearest, column).text; !text.isEmpty())
                lines << labelled(table_.columns[column].title, text);
    }
    return lines.join(u'\n');
}

RunLoadChart::RunLoadChart(ViewState* state) : state_(state) {
    ViewHooks::attach(this, {.isBusy = [this] { return job_.busy(); }});
    connect(state, &ViewState::runChanged, this, &RunLoadChart::follow);
}

void RunLoadChart::follow() {
    const ScenarioPtr shown = state_->run() ? state_->run()->scenario : nullptr;
    if (shown == asked_) return;
    job_.cancel();
    asked_ = isVisible() && shown && servingPlanIn(*shown) != nullptr ? shown : nullptr;
    setRemark(asked_ ? tr("Simulating other loads…") : QString());
    if (!asked_) return;
    job_.compute([this, shown](RunControl& control, const BackgroundJob::Post&) {
        return [this, curve = loadCurveOf(shown->file, control.progress)] {
            if (!curve) return setRemark(errorText(curve.error()));
            const ServingSettings& goals = servingPlanIn(*asked_)->settings;
            setCurve(*curve, {goals.ttftGoal, goals.tpotGoal, goals.latencyGoal});
        };
    });
}

}  // namespace loom
