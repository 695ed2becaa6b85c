#include "app/features/studies/frontier_chart.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include <QPainter>

#include "app/style/theme.h"
#include "app/views/study/plot_frame.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr QMarginsF kFrontierMargins(14, 8, 24, 6);
constexpr double kPointReach = 9;

double sidewaysValue(const FrontierFigure& figure, std::size_t column) {
    return figure.shares.empty() ? figure.bands.columns[column].seconds[2] : figure.shares[column];
}

bool hasFrontierPoint(const FrontierFigure& figure, std::size_t column) {
    return std::isfinite(figure.bands.columns[column].bar) && std::isfinite(sidewaysValue(figure, column));
}

// Time or the share runs to the right, cost upwards. The area is not valid where there is no point.
PlotFrame frameOfFrontier(const QFont& font, const QRectF& box, const FrontierFigure& figure) {
    double early = std::numeric_limits<double>::max(), late = 0, cheap = early, dear = 0;
    for (std::size_t column = 0; column < figure.bands.columns.size(); ++column) {
        if (!hasFrontierPoint(figure, column)) continue;
        early = std::min(early, sidewaysValue(figure, column));
        late = std::max(late, sidewaysValue(figure, column));
        cheap = std::min(cheap, figure.bands.columns[column].bar);
        dear = std::max(dear, figure.bands.columns[column].bar);
    }
    if (late < early) return {};
    if (!figure.shares.empty()) late = std::max(late, figure.bands.limit);
    if (dear == 0) dear = 1;
    const double sideways = std::max({(late - early) * 0.06, figure.shares.empty() ? late * 0.02 : 0.003, 1e-9}),
                 upwards = std::max({(dear - cheap) * 0.15, dear * 0.05, 1e-9}), line = QFontMetricsF(font).height();
    PlotFrame frame{.area = box.adjusted(0, figure.heading.height(font, box.width()) + line / 2, 0, -line - 6),
                    .x = {std::max(0.0, early - sideways), late + sideways},
                    .y = {std::max(0.0, cheap - upwards), dear + upwards}};
    PlotAxis &x = frame.x, &y = frame.y;
    y.setTicks(roundTickStep((y.high - y.low) / std::clamp(frame.area.height() / (2 * line), 2.0, 6.0)), figure.costText);
    frame.reserveLabelColumn(font);
    const int most = std::clamp(static_cast<int>(frame.area.width() / 70), 2, 10);
    if (figure.shares.empty()) {
        x.setTicks(ticksOfClockOrDuration(x.low, x.high, most, figure.bands.clock));
    } else {
        x.setTicks(roundTickStep((x.high - x.low) / most), [](double share) { return QStringLiteral("%1 %").arg(100 * share); });
        ranges::erase_if(x.ticks, [](const PlotAxis::Tick& tick) { return tick.value > 1 + 1e-9; });
    }
    return frame;
}

// One point for each column; NaN if the column has none.
QPolygonF frontierPoints(const PlotFrame& frame, const FrontierFigure& figure) {
    QPolygonF points;
    for (std::size_t column = 0; column < figure.bands.columns.size(); ++column)
        points << (hasFrontierPoint(figure, column) ? frame.at(sidewaysValue(figure, column), figure.bands.columns[column].bar)
                                                    : QPointF(qQNaN(), qQNaN()));
    return points;
}

// The grid lies over the shade beyond the limit, and under the limit's line.
void paintFrontierAxes(QPainter& painter, const QRectF& box, const PlotFrame& frame, const FrontierFigure& figure) {
    const QRectF& plot = frame.area;
    const double x = std::max(plot.left(), frame.xOf(figure.bands.limit));
    const bool showsLimit = !figure.bands.limitText.isEmpty() && x < plot.right();
    const QPointF corner = figure.shares.empty() ? plot.bottomRight() : plot.bottomLeft();
    if (showsLimit) painter.fillRect(QRectF(QPointF(x, plot.top()), corner).normalized(), tintOfPanel(lateColor(), 0.06));
    frame.paintAxes(painter, box.adjusted(0, 0, kFrontierMargins.right(), 0));
    painter.setPen(QPen(lateColor(), 2, Qt::DashLine));
    if (showsLimit && x > plot.left()) painter.drawLine(QPointF(x, plot.top()), QPointF(x, plot.bottom()));
}

}  // namespace

void paintFrontierFigure(QPainter& painter, const QRectF& box, const FrontierFigure& figure, int marked) {
    const ThemeColors& colors = Theme::instance().colors();
    const PlotFrame frame = frameOfFrontier(painter.font(), box, figure);
    if (!frame.area.isValid()) return;
    const QPolygonF points = frontierPoints(frame, figure);
    const double textHeight = QFontMetricsF(painter.font()).height();
    const std::vector<BandColumn>& columns = figure.bands.columns;
    figure.heading.paint(painter, box);
    paintFrontierAxes(painter, box, frame, figure);
    QPolygonF line;
    for (const std::size_t column : figure.frontier) line << points[static_cast<qsizetype>(column)];
    painter.setPen(QPen(colors.accent, 2));
    painter.drawPolyline(line);
    QList<QRectF> labels;
    for (const QPointF& point : points)
        if (!std::isnan(point.x())) labels << QRectF(point - QPointF(2, 2), QSizeF(4, 4));
    // The marked one is labelled first; a label that would cover a point or another label is left out.
    for (int i = -1; i < std::ssize(columns); ++i) {
        const int index = i < 0 ? marked : i;
        if (index < 0 || i == marked || !hasFrontierPoint(figure, index)) continue;
        const QPointF centre = points[index];
        const double radius = index == marked ? 7 : 4;
        painter.setPen(QPen(colors.accent, 1.5));
        painter.setBrush(figure.filled(index) ? colors.accent : colors.panel);
        painter.drawEllipse(centre, radius, radius);
        const double width = QFontMetricsF(painter.font()).horizontalAdvance(columns[index].tick) + 4;
        const double right = centre.x() + radius + 2;
        const QRectF label(right + width <= box.right() ? right : std::max(box.left(), centre.x() - radius - 2 - width),
                           centre.y() - textHeight, width, textHeight);
        if (index != marked && ranges::any_of(labels, [&](const QRectF& other) { return other.intersects(label); })) continue;
        labels << label;
        paintIfFits(painter, label, columns[index].tick, index == marked ? colors.accent : colors.text);
    }
}

void FrontierChart::setFigure(FrontierFigure figure) {
    figure_ = std::move(figure);
    BandChart::setFigure(figure_.bands);
}

void FrontierChart::paintCanvas(QPainter& painter) {
    paintFitted(painter, rect(), font(), {}, [&](QSizeF size) {
        paintFrontierFigure(painter, QRectF({}, size) - kFrontierMargins, figure_, selectedTwinRow());
    });
}

void FrontierChart::paintVector(QPainter& painter, const QRect& target) {
    paintFitted(painter, target, font(), {360, 180}, [&](QSizeF size) {
        paintFrontierFigure(painter, QRectF({}, size) - kFrontierMargins, figure_, figure_.bands.answer);
    });
}

QRectF FrontierChart::twinRect(int row) const {
    const std::vector<BandColumn>& columns = figure_.bands.columns;
    if (row < 0 || row >= std::ssize(columns) || !hasFrontierPoint(figure_, row)) return {};
    const QPointF centre =
        frameOfFrontier(font(), QRectF(rect()) - kFrontierMargins, figure_).at(sidewaysValue(figure_, row), columns[row].bar);
    return {centre - QPointF(kPointReach, kPointReach), QSizeF(2 * kPointReach, 2 * kPointReach)};
}

int FrontierChart::columnAt(QPointF position) const {
    const PlotFrame frame = frameOfFrontier(font(), QRectF(rect()) - kFrontierMargins, figure_);
    return nearestPoint(frontierPoints(frame, figure_), position, {kPointReach, kPointReach});
}

}  // namespace loom
