#include "app/views/study/plot_frame.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include <QFontMetricsF>
#include <QPainter>

#include "app/style/theme.h"
#include "app/views/study/figure_text.h"
#include "core/base/function.h"

namespace loom {

namespace {

constexpr double kTickLabelGap = 7, kLegendMarkHeight = 11, kLegendMarkGap = 5, kLegendEntryGap = 12;  // pixels
constexpr double kStepTolerance = 1e-9;  // a fraction of a step, since 0.3 / 0.1 is less than 3
constexpr int kMaxAxisTicks = 100;

// The box of each entry, mark included.
std::vector<QRectF> placeLegendEntries(const PlotLegend& legend, const QFont& font, const QRectF& box) {
    const QFontMetricsF metrics(font);
    std::vector<QRectF> places;
    QPointF next = box.topLeft();
    for (const PlotLegend::Entry& entry : legend.entries) {
        const QSizeF size(legend.markWidth + kLegendMarkGap + metrics.horizontalAdvance(entry.text) + 2, metrics.height() + 2);
        if (next.x() > box.left() && next.x() + size.width() > box.right()) next = {box.left(), next.y() + size.height()};
        places.emplace_back(next, size);
        next.rx() += size.width() + kLegendEntryGap;
    }
    return places;
}

}  // namespace

void PlotAxis::roundEnds(double step) {
    const double last = std::max(1.0, std::ceil(high / step - kStepTolerance));
    low = std::min(last - 1, std::floor(low / step + kStepTolerance)) * step;
    high = last * step;
}

void PlotAxis::setTicks(double step, const Function<QString(double)>& label) {
    ticks.clear();
    const double first = std::ceil(low / step - kStepTolerance), last = high / step + kStepTolerance;
    for (int i = 0; i < kMaxAxisTicks && first + i <= last; ++i) ticks.push_back({(first + i) * step, label((first + i) * step)});
}

void PlotAxis::setTicks(const std::vector<TimeTick>& times) {
    ticks.clear();
    for (const TimeTick& time : times) ticks.push_back({time.at.seconds(), time.label});
}

void PlotFrame::reserveLabelColumn(const QFont& font) {
    const QFontMetricsF metrics(font);
    double widest = 0;
    for (const PlotAxis::Tick& tick : y.ticks) widest = std::max(widest, metrics.horizontalAdvance(tick.label));
    area.setLeft(std::min(area.left() + std::ceil(widest) + kTickLabelGap + 3, area.right() - 1));
}

void PlotFrame::paintAxes(QPainter& painter, const QRectF& box) const {
    const ThemeColors& colors = Theme::instance().colors();
    const QFontMetricsF metrics(painter.font());
    const double line = metrics.height();
    double lastLabelled = std::numeric_limits<double>::infinity();
    for (const PlotAxis::Tick& tick : y.ticks) {
        const double level = std::floor(yOf(tick.value));
        painter.fillRect(QRectF(area.left(), level, area.width(), 1), colors.grid);
        if (std::abs(level - lastLabelled) < line) continue;  // a flat chart has no room for every label
        lastLabelled = level;
        paintIfFits(painter, {box.left(), level - line / 2, area.left() - box.left() - kTickLabelGap, line}, tick.label,
                    colors.mutedText, Qt::AlignRight);
    }
    double taken = box.left();  // where the last label ends
    for (const PlotAxis::Tick& tick : x.ticks) {
        const double middle = std::floor(xOf(tick.value)), width = metrics.horizontalAdvance(tick.label) + 2;
        painter.fillRect(QRectF(middle, area.top(), 1, area.height()), colors.grid);
        const QRectF label(std::min(middle - width / 2, box.right() - width), area.bottom() + 3, width, line);
        if (label.left() < taken) continue;
        paintIfFits(painter, label, tick.label, colors.mutedText);
        taken = label.right();
    }
    if (!x.title.isEmpty())
        paintIfFits(painter, {area.left(), area.bottom() + line + 6, area.width(), line}, x.title, colors.mutedText);
}

int nearestPoint(const QPolygonF& points, QPointF position, QSizeF reach) {
    int nearest = -1;
    for (int i = 0; i < points.size(); ++i) {
        const QPointF way = points[i] - position;
        const bool isInReach = std::abs(way.x()) <= reach.width() && std::abs(way.y()) <= reach.height();
        if (isInReach && (nearest < 0 || way.manhattanLength() < (points[nearest] - position).manhattanLength())) nearest = i;
    }
    return nearest;
}

double PlotLegend::height(const QFont& font, double width) const {
    return entries.empty() ? 0 : placeLegendEntries(*this, font, {0, 0, width, 0}).back().bottom();
}

void PlotLegend::paint(QPainter& painter, const QRectF& box) const {
    const std::vector<QRectF> places = placeLegendEntries(*this, painter.font(), box);
    for (std::size_t i = 0; i < entries.size() && places[i].top() <= std::max(box.top(), box.bottom()); ++i) {
        const QRectF& place = places[i];
        entries[i].paintMark(painter, {place.left(), place.center().y() - kLegendMarkHeight / 2, markWidth, kLegendMarkHeight});
        paintIfFits(painter, place.adjusted(markWidth + kLegendMarkGap, 0, 0, 0), entries[i].text,
                    Theme::instance().colors().mutedText, Qt::AlignLeft);
    }
}

}  // namespace loom
