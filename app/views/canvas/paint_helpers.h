// Fonts, colours, short names and distances for every painted view.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <string_view>

#include <QColor>
#include <QFont>
#include <QFontInfo>
#include <QLineF>

#include "app/text/text.h"

namespace loom {

enum class FontRounding : std::uint8_t { up, nearest };

// Keeps the font's unit; only a size in pixels is rounded.
inline QFont resizedFont(QFont font, double factor, FontRounding rounding = FontRounding::up) {
    if (font.pointSizeF() > 0) {
        font.setPointSizeF(font.pointSizeF() * factor);
    } else {
        const double pixels = font.pixelSize() * factor;
        font.setPixelSize(qRound(rounding == FontRounding::up ? std::ceil(pixels) : pixels));
    }
    return font;
}

// Sized in pixels, so that a printer lays the text out like the screen.
inline QFont pixelFont(QFont font, double factor, bool bold, FontRounding rounding = FontRounding::up) {
    font.setPixelSize(QFontInfo(font).pixelSize());
    font.setBold(bold);
    return resizedFont(font, factor, rounding);
}

inline QColor withOpacity(QColor color, double opacity) {
    color.setAlphaF(static_cast<float>(opacity));
    return color;
}

// The number at the end of a name, as a short label: "12" of "map_0012", "3,1" of "TRSM(3,1)". Empty if there is none.
inline QString numberInName(std::string_view name) {
    if (name.ends_with(')')) name.remove_suffix(1);
    name.remove_prefix(name.find_last_not_of("0123456789,") + 1);
    while (name.size() > 1 && name[0] == '0' && name[1] != ',') name.remove_prefix(1);
    return toQString(name);
}

// False if the text is surely wider, which is much quicker to tell than its width. `line` is the height of its font.
inline bool mayFit(const QString& text, double line, double width) {
    return 0.3 * line * static_cast<double>(text.size()) <= width;
}

// The distance from `point` to the line segment.
inline double distanceTo(const QLineF& line, QPointF point) {
    const QPointF along(line.dx(), line.dy()), to = point - line.p1();
    const double square = QPointF::dotProduct(along, along);
    const double t = square > 0 ? std::clamp(QPointF::dotProduct(to, along) / square, 0.0, 1.0) : 0.0;
    return QLineF(line.pointAt(t), point).length();
}

}  // namespace loom
