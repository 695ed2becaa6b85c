#include "app/pages/overview/throughput_chart.h"

#include <algorithm>
#include <cmath>

#include <QPainter>

#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/study/figure_text.h"
#include "app/views/study/plot_frame.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

double throughputAt(const Series& curve, double seconds) {
    if (curve.time.empty() || seconds <= 0 || seconds > curve.time.back()) return 0;
    const auto next = static_cast<std::size_t>(ranges::lower_bound(curve.time, seconds) - curve.time.begin());
    const double share = (seconds - curve.time[next - 1]) / (curve.time[next] - curve.time[next - 1]);
    return std::lerp(curve.value[next - 1], curve.value[next], share);
}

QString throughputText(double value) {
    return value >= 100 ? countText(static_cast<qulonglong>(std::llround(value))) : toQString(formatNumber(value, 3));
}

// Follows the curve up to `until` seconds and then drops to the time axis.
QPolygonF throughputOutline(const Series& curve, const PlotFrame& frame, double until) {
    QPolygonF outline;
    if (curve.time.empty()) return outline;
    until = std::min(until, curve.time.back());
    for (std::size_t i = 0; curve.time[i] < until; ++i) outline << frame.at(curve.time[i], curve.value[i]);
    return outline << frame.at(until, throughputAt(curve, until)) << frame.at(until, 0);
}

QPen throughputPen(bool isReference) {
    const ThemeColors& colors = Theme::instance().colors();
    return isReference ? QPen(colors.warning, 1.5, Qt::DashLine) : QPen(colors.accent, 2);
}

}  // namespace

ThroughputChart::ThroughputChart(const QString& name) {
    setAccessibleName(name);
    setMinimumSize(160, 90);
}

void ThroughputChart::setCurves(const QString& title, Curve main, Curve reference) {
    title_ = title;
    main_ = std::move(main);
    reference_ = std::move(reference);
    contentChanged();
}

void ThroughputChart::growTo(double seconds) {
    cursor_ = seconds;
    update();
}

const std::vector<double>& ThroughputChart::times() const {
    const std::vector<double>&own = main_.points.time, &other = reference_.points.time;
    return own.empty() || (!other.empty() && other.back() > own.back()) ? other : own;
}

void ThroughputChart::paintVector(QPainter& painter, const QRect& target) {
    const ThemeColors& colors = Theme::instance().colors();
    const QRectF box = QRectF(target).adjusted(12, 6, -12, -4);
    const double line = fontMetrics().height();
    painter.save();
    painter.fillRect(target, colors.panel);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(emphasised(font()));
    QString title = summary();
    for (const QString& shorter : {title_, accessibleName()})
        if (painter.fontMetrics().horizontalAdvance(title) >= box.width()) title = shorter;
    paintIfFits(painter, {box.left(), box.top(), box.width(), line}, title, colors.text, Qt::AlignLeft);
    painter.setFont(font());

    PlotLegend legend{.markWidth = 18};
    double peak = 0;
    for (const Curve* curve : {&main_, &reference_}) {
        if (curve->points.time.empty()) continue;
        peak = std::max(peak, std::ranges::max(curve->points.value));
        legend.entries.push_back({labelled(curve->name, briefSeconds(curve->points.time.back())),
                                  [pen = throughputPen(curve == &reference_)](QPainter& on, const QRectF& mark) {
                                      on.setPen(pen);
                                      on.drawLine(QLineF(mark.left(), mark.center().y(), mark.right(), mark.center().y()));
                                  }});
    }
    legend.paint(painter, box.adjusted(0, line + 2, 0, 0));
    PlotFrame frame{.area = box.adjusted(0, 1.7 * line + legend.height(font(), box.width()), -4, -line - 3)};
    if (!times().empty() && frame.area.isValid()) {
        if (peak == 0) peak = 1;  // nothing is done yet
        const double step = roundTickStep(peak / 3);
        frame.y.high = peak;
        frame.y.roundEnds(step);
        frame.y.setTicks(step, throughputText);
        frame.x.high = times().back();
        frame.x.setTicks(timeTicks(Time::zero(), Time::fromSeconds(frame.x.high), 6));
        frame.reserveLabelColumn(font());
        frame.paintAxes(painter, box);
        paintCurves(painter, frame);
    }
    painter.restore();
}

void ThroughputChart::paintCurves(QPainter& painter, const PlotFrame& frame) const {
    const QColor accent = Theme::instance().colors().accent;
    QColor faint = accent;
    faint.setAlpha(44);
    QPolygonF grown = throughputOutline(main_.points, frame, cursor_.value_or(frame.x.high));
    painter.setPen(Qt::NoPen);
    painter.setBrush(faint);
    painter.drawPolygon(grown);
    painter.setPen(QPen(faint, 1.5));
    painter.drawPolyline(throughputOutline(main_.points, frame, frame.x.high));
    painter.setPen(throughputPen(true));
    painter.drawPolyline(throughputOutline(reference_.points, frame, frame.x.high));
    painter.setPen(throughputPen(false));
    if (cursor_ && !grown.isEmpty() && *cursor_ < main_.points.time.back()) {
        grown.removeLast();
        painter.setBrush(accent);
        painter.drawEllipse(grown.last(), 3, 3);
    }
    painter.drawPolyline(grown);
}

QString ThroughputChart::summary() const {
    if (!cursor_ || main_.points.time.empty() || *cursor_ >= main_.points.time.back()) return title_;
    return labelled(title_, throughputText(throughputAt(main_.points, *cursor_)));
}

QString ThroughputChart::tipAt(QPointF /*position*/) const {
    return tr("A moving average over 5 % of the run. Each task counts evenly while it runs; failed attempts do not count.");
}

QList<TwinColumn> ThroughputChart::twinColumns() const {
    QList<TwinColumn> columns{{tr("Time"), "s"}, {main_.name, "1/s"}};
    if (!reference_.points.time.empty()) columns << TwinColumn{reference_.name, "1/s"};
    return columns;
}

TwinCell ThroughputChart::twinCell(int row, int column) const {
    const double seconds = times()[static_cast<std::size_t>(row)];
    if (column == 0) return {secondsText(seconds), seconds};
    const double value = throughputAt((column == 1 ? main_ : reference_).points, seconds);
    return {throughputText(value), value};
}

}  // namespace loom
