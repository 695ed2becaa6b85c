// What the painted charts share: linear axes with their ticks and grid, a legend, and finding the point under the mouse.
#pragma once

#include <vector>

#include <QPolygonF>
#include <QRectF>
#include <QString>

#include "app/views/canvas/time_axis.h"
#include "core/base/function.h"

class QFont;
class QPainter;

namespace loom {

struct PlotAxis {
    struct Tick {
        double value;
        QString label;
    };

    double low = 0, high = 1;
    std::vector<Tick> ticks{};
    QString title{};  // painted only under a horizontal axis

    // 0 at `low` and 1 at `high`.
    [[nodiscard]] double share(double value) const { return (value - low) / (high - low); }
    // Moves the ends outwards to multiples of `step` that are at least one step apart. The upper one becomes positive.
    void roundEnds(double step);
    // Puts ticks at the multiples of `step` between the ends.
    void setTicks(double step, const Function<QString(double)>& label);
    // For an axis in seconds.
    void setTicks(const std::vector<TimeTick>& times);
};

struct PlotFrame {
    QRectF area{};  // within the axes; their labels stand outside
    PlotAxis x{}, y{};

    // These convert values to pixels. A value beyond its axis lies outside the area.
    [[nodiscard]] double xOf(double value) const { return area.left() + x.share(value) * area.width(); }
    [[nodiscard]] double yOf(double value) const { return area.bottom() - y.share(value) * area.height(); }
    [[nodiscard]] QPointF at(double xValue, double yValue) const { return {xOf(xValue), yOf(yValue)}; }

    // Takes room for the labels of the vertical axis from the left of the area.
    void reserveLabelColumn(const QFont& font);
    // A line of the grid and a label for each tick, in the painter's font. Labels stay between the sides of `box`, or are left
    // out.
    void paintAxes(QPainter& painter, const QRectF& box) const;
};

// The place of the point that is nearest to `position`, among those at most `reach` away in each direction; -1 if there is none.
// A point may be NaN.
int nearestPoint(const QPolygonF& points, QPointF position, QSizeF reach);

// Marks with their meanings, in as many lines as they need.
struct PlotLegend {
    struct Entry {
        QString text;
        Function<void(QPainter& painter, const QRectF& box)> paintMark;
    };
    std::vector<Entry> entries{};
    double markWidth = 11;  // pixels

    [[nodiscard]] double height(const QFont& font, double width) const;
    // Paints from the top of `box`. Lines after the first are left out if they would begin below it.
    void paint(QPainter& painter, const QRectF& box) const;
};

}  // namespace loom
