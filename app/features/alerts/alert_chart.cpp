#include "app/features/alerts/alert_chart.h"

#include <QPainter>
#include <QPolygonF>
#include <QStringList>
#include <algorithm>
#include <cmath>
#include <utility>

#include "app/state/view_state.h"
#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/canvas/time_range.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr int kAlertValueGutter = 56, kIncidentStrip = 5, kMaxLinesInTip = 8;
using AlertBand = AlertPlot::Band::Kind;

std::optional<double> plottedValueAt(const SampledSeries& course, Time step, Time time) {
    const auto after = ranges::upper_bound(course.samples, time, {}, &promql::Sample::time);
    if (after == course.samples.begin() || time - std::prev(after)->time >= step) return std::nullopt;
    return std::prev(after)->value;
}

QString plottedFigure(double value) {
    return toQString(!std::isfinite(value)    ? promql::sampleText(value)
                     : std::abs(value) >= 1e5 ? formatQuantity(value, Dimension::number)
                                              : formatNumber(value, 3));
}

// Rounds away from zero, to one significant digit.
double roundedAxisEnd(double value) {
    if (value == 0) return 0;
    const double power = std::pow(10, std::floor(std::log10(std::abs(value))));
    return std::copysign(std::ceil(std::abs(value) / power - 1e-9) * power, value);
}

// Pending is hatched and firing is filled, so that they differ without colour too.
QBrush alertBandBrush(AlertBand kind) {
    if (kind == AlertBand::incident) return Theme::instance().colors().text;
    QColor color = Theme::instance().colors().warning;  // the timeline's colour for incidents
    color.setAlpha(kind == AlertBand::firing ? 70 : 130);
    return {color, kind == AlertBand::firing ? Qt::SolidPattern : Qt::BDiagPattern};
}

QPen alertLinePen(bool recorded) {
    const ThemeColors& colors = Theme::instance().colors();
    return recorded ? QPen(colors.mutedText, 1, Qt::DashLine) : QPen(colors.accent, 1);
}

QPen alertThresholdPen() { return {Theme::instance().colors().text, 1, Qt::DotLine}; }

}  // namespace

AlertChart::AlertChart(ViewState* view, QWidget* parent) : Canvas(parent), view_(view) {
    setAccessibleName(tr("Series over time, with alerts"));
    setMinimumSize(160, 80);
    setZoomable(true);
    setPlot(std::make_shared<AlertPlot>());
    connect(view_, &ViewState::cursorChanged, this, &AlertChart::contentChanged);
    connect(view_, &ViewState::rangeChanged, this, &AlertChart::contentChanged);
}

void AlertChart::setPlot(std::shared_ptr<const AlertPlot> plot) {
    plot_ = std::move(plot);
    lines_.clear();
    times_.clear();
    for (const SampledSeries& course : plot_->simulated)
        lines_.push_back({&course, course.labels.empty() ? tr("simulated") : toQString(promql::labelsText(course.labels)),
                          plot_->step, false});
    for (const SampledSeries& course : plot_->recorded) {
        const QString name =
            plot_->recorded.size() == 1 ? tr("recorded") : labelled(tr("recorded"), toQString(promql::labelsText(course.labels)));
        lines_.push_back({&course, name, plot_->recordedStep, true});
    }
    double bottom = 0, top = 0;
    const auto include = [&](double value) {
        if (!(std::abs(value) < 1e300)) return;
        bottom = std::min(bottom, value);
        top = std::max(top, value);
    };
    include(plot_->threshold.value_or(0));
    for (const Line& line : lines_)
        for (const promql::Sample& sample : line.course->samples) {
            include(sample.value);
            times_.push_back(sample.time);
        }
    bottom = roundedAxisEnd(bottom);
    top = top - bottom > 1e-300 ? roundedAxisEnd(top) : 1;
    values_ = {bottom, top};
    for (const double value : {bottom, (bottom + top) / 2, top}) values_.ticks.push_back({value, plottedFigure(value)});
    stableSort(times_);
    times_.erase(std::unique(times_.begin(), times_.end()), times_.end());
    setNotice(plot_->leftOut > 0 ? tr("Series left out: %1. Labels in braces choose among them.").arg(countText(plot_->leftOut))
                                 : QString());
    contentChanged();
}

QRectF AlertChart::boxIn(const QRect& target) const {
    return QRectF(target).adjusted(kAlertValueGutter, fontMetrics().height() + 10, -kTimelineMargin,
                                   -kTimeAxisHeight - kIncidentStrip - 3);
}

TimeScale AlertChart::scaleOf(const QRectF& box) const {
    return {view_->rangeBegin(), view_->rangeEnd(), box.left(), box.right()};
}

Time AlertChart::timeAt(QPointF position) const {
    const TimeScale scale = scaleOf(boxIn(rect()));
    return scale.time(std::max(scale.left, std::min(position.x(), scale.right)));
}

double AlertChart::heightOf(double value, const QRectF& box) const {
    return box.bottom() - std::clamp(values_.share(value), 0.0, 1.0) * box.height();
}

void AlertChart::paintBands(QPainter& painter, const QRectF& box) const {
    const TimeScale scale = scaleOf(box);
    for (const AlertPlot::Band& band : plot_->bands) {
        const double left = std::max(scale.x(band.begin), box.left()), right = std::min(scale.x(band.end), box.right());
        if (right < left) continue;
        const bool below = band.kind == AlertBand::incident;
        painter.fillRect(QRectF(left, below ? box.bottom() + 2 : box.top(), std::max(1.0, right - left),
                                below ? kIncidentStrip : box.height()),
                         alertBandBrush(band.kind));
    }
}

// Draws a step line with gaps where the series has no sample.
void AlertChart::paintLine(QPainter& painter, const Line& line, const QRectF& box) const {
    const TimeScale scale = scaleOf(box);
    painter.setPen(alertLinePen(line.recorded));
    QPolygonF piece;
    Time reached;
    for (const promql::Sample& sample : line.course->samples) {
        const double left = std::max(scale.x(sample.time), box.left()),
                     right = std::min(scale.x(sample.time + line.step), box.right());
        if (right < left || std::isnan(sample.value)) continue;
        if (sample.time != reached) painter.drawPolyline(std::exchange(piece, {}));
        const double y = heightOf(sample.value, box);
        if (!piece.isEmpty() && piece.last().y() == y)
            piece.last().setX(right);
        else
            piece << QPointF(left, y) << QPointF(right, y);
        reached = sample.time + line.step;
    }
    painter.drawPolyline(piece);
}

void AlertChart::paintLegend(QPainter& painter, const QRectF& box) const {
    PlotLegend legend{.markWidth = 16};
    const auto addLine = [&](const QString& word, const QPen& pen) {
        legend.entries.push_back({word, [pen](QPainter& onto, const QRectF& mark) {
                                      onto.setPen(pen);
                                      onto.drawLine(QLineF(mark.left(), mark.center().y(), mark.right(), mark.center().y()));
                                  }});
    };
    const auto addBand = [&](const QString& word, AlertBand kind) {
        if (ranges::count(plot_->bands, kind, &AlertPlot::Band::kind) == 0) return;
        legend.entries.push_back({word, [kind](QPainter& onto, const QRectF& mark) {
                                      const double cut = kind == AlertBand::incident ? (mark.height() - kIncidentStrip) / 2 : 0;
                                      onto.fillRect(mark.adjusted(0, cut, 0, -cut), alertBandBrush(kind));
                                  }});
    };
    if (!plot_->recorded.empty()) {
        addLine(tr("simulated"), alertLinePen(false));
        addLine(tr("recorded"), alertLinePen(true));
    }
    if (plot_->threshold) addLine(tr("threshold %1").arg(plottedFigure(*plot_->threshold)), alertThresholdPen());
    addBand(tr("pending"), AlertBand::pending);
    addBand(tr("firing"), AlertBand::firing);
    addBand(tr("incident"), AlertBand::incident);
    legend.paint(painter, {box.left(), box.top() - fontMetrics().height() - 6, box.width() + kTimelineMargin, 0});
}

void AlertChart::paintVector(QPainter& painter, const QRect& target) {
    const ThemeColors& colors = Theme::instance().colors();
    const QRectF box = boxIn(target);
    painter.save();
    painter.fillRect(target, colors.panel);
    painter.setFont(font());
    PlotFrame{.area = box, .y = values_}.paintAxes(painter, target);
    paintBands(painter, box);
    painter.setPen(alertThresholdPen());
    for (const std::optional<double>& level : {plot_->threshold, plot_->clear})
        if (level && !std::isnan(*level))
            painter.drawLine(QPointF(box.left(), heightOf(*level, box)), QPointF(box.right(), heightOf(*level, box)));
    for (const Line& each : lines_) paintLine(painter, each, box);
    paintLegend(painter, box);
    paintTimeAxis(painter, scaleOf(box),
                  QRectF(box.left(), box.bottom() + kIncidentStrip + 2, box.width(), kTimeAxisHeight).toRect());
    painter.setPen(plot_->problem.isEmpty() ? colors.mutedText : colors.warning);
    if (!plot_->problem.isEmpty() || (lines_.empty() && plot_->step > Time::zero()))
        painter.drawText(box, Qt::AlignCenter | Qt::TextWordWrap,
                         plot_->problem.isEmpty() ? tr("This run has no such series.") : plot_->problem);
    painter.restore();
}

void AlertChart::paintCanvas(QPainter& painter) {
    paintVector(painter, rect());
    const QRectF box = boxIn(rect());
    const double x = scaleOf(box).x(view_->cursor());
    painter.setPen(Theme::instance().colors().accent);
    if (x >= box.left() && x <= box.right() + 1) painter.drawLine(QPointF(x, box.top()), QPointF(x, box.bottom()));
}

QString AlertChart::valuesAt(Time time) const {
    QStringList said{momentText(time)};
    for (const Line& line : lines_)
        if (const std::optional<double> value = plottedValueAt(*line.course, line.step, time);
            value && said.size() <= kMaxLinesInTip)
            said << labelled(line.name, plottedFigure(*value));
    return said.join('\n');
}

QString AlertChart::tipAt(QPointF position) const { return valuesAt(timeAt(position)); }
QString AlertChart::summary() const { return plot_->problem.isEmpty() ? valuesAt(view_->cursor()) : plot_->problem; }
void AlertChart::clicked(const CanvasPointer& pointer) { view_->setCursor(timeAt(pointer.position)); }
void AlertChart::zoomAt(QPointF position, double factor) { zoomRange(*view_, 1 / factor, timeAt(position)); }
void AlertChart::pan(QPointF pixels) { panRange(*view_, -pixels.x() / std::max(1.0, boxIn(rect()).width())); }
void AlertChart::fit() { view_->fitRange(); }

QList<TwinColumn> AlertChart::twinColumns() const {
    QList<TwinColumn> columns{{tr("Time"), "s"}};
    for (const Line& line : lines_) columns << TwinColumn{line.name};
    return columns;
}

TwinCell AlertChart::twinCell(int row, int column) const {
    if (column == 0) return {momentText(times_[row]), times_[row].seconds()};
    const Line& line = lines_[column - 1];
    const std::optional<double> value = plottedValueAt(*line.course, line.step, times_[row]);
    return value ? TwinCell{plottedFigure(*value), *value} : TwinCell{};
}

int AlertChart::selectedTwinRow() const {
    return static_cast<int>(ranges::upper_bound(times_, view_->cursor()) - times_.begin()) - 1;
}

void AlertChart::selectTwinRow(int row) {
    if (row >= 0 && row < twinRowCount()) view_->setCursor(times_[row]);
}

}  // namespace loom
