// Titles and labels of the study figures.
#pragma once

#include <optional>
#include <vector>

#include <QColor>
#include <QFont>
#include <QRectF>
#include <QString>

#include "app/views/canvas/time_axis.h"
#include "core/base/function.h"
#include "core/base/wall_time.h"

class QPainter;

namespace loom {

QFont emphasised(QFont font, double scale = 1);
// Mixes the fraction `part` of `color` into the panel's colour.
QColor tintOfPanel(const QColor& color, double part);
QColor lateColor();

// The height of text wrapped at `width`, between words where possible.
double wrappedHeight(const QFont& font, const QString& text, double width);
// Returns the height taken.
double paintWrapped(QPainter& painter, const QRectF& box, const QString& text, const QColor& color,
                    Qt::Alignment alignment = Qt::AlignTop);
// Paints one line, or nothing if it is wider than `box`.
void paintIfFits(QPainter& painter, const QRectF& box, const QString& text, const QColor& color,
                 Qt::Alignment alignment = Qt::AlignCenter);

// A bold title with a muted note beside it, or beneath it where that is too long.
struct FigureHeading {
    QString title{}, note{};
    [[nodiscard]] double height(const QFont& font, double width) const;
    void paint(QPainter& painter, const QRectF& box) const;
};

// At most `most` ticks from `low` to `high` s. With `clock`, which is that of time 0, they are times of day: "6:00".
// Otherwise they take the unit of the duration `beside` where that reads well.
std::vector<TimeTick> ticksOfClockOrDuration(double low, double high, int most, std::optional<WallTime> clock, double beside = 0);

// Fills `target` and calls `paint` with the origin at its corner, scaled down where it is smaller than `least`.
void paintFitted(QPainter& painter, const QRect& target, const QFont& font, QSizeF least, const Function<void(QSizeF)>& paint);

}  // namespace loom
