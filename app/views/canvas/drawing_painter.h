// Paints the plain shapes of app/common/picture in the colours of the theme.
#pragma once

#include <array>
#include <unordered_map>

#include <QFont>
#include <QImage>

#include "app/common/picture/drawing.h"

class QPainter;

namespace loom {

class TaskGroups;

inline QPointF toQt(picture::Point point) { return {point.x, point.y}; }
inline QRectF toQt(const picture::Rect& rect) { return {rect.x, rect.y, rect.w, rect.h}; }
inline picture::Point fromQt(QPointF point) { return {point.x(), point.y()}; }
inline picture::Rect fromQt(const QRectF& rect) { return {rect.x(), rect.y(), rect.width(), rect.height()}; }

QColor colorOfInk(picture::Ink ink, bool fills);

// GUI thread only.
class DrawingPainter {
public:
    // Sets the font for paint(). The result refers to this painter, which remembers the widths of texts.
    picture::Typeface useFont(const QFont& font, const picture::Aliases& aliases);
    // Paints no background.
    // Running tasks take the colours of `groups`, which may be null. A null image is painted as an empty tile.
    void paint(QPainter& painter, const picture::Drawing& drawing, const TaskGroups* groups = nullptr,
               const Function<QImage(std::uint32_t item)>& imageOf = {}) const;

private:
    std::array<QFont, 2> fonts_;  // regular and bold
    std::array<std::unordered_map<std::string, double>, 2> widths_;
};

}  // namespace loom
