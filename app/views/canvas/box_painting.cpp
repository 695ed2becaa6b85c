#include "app/views/canvas/box_painting.h"

#include <algorithm>
#include <cmath>

#include <QFontInfo>
#include <QPainter>

#include "app/common/picture/short_names.h"
#include "app/style/theme.h"
#include "app/views/canvas/paint_helpers.h"
#include "app/views/canvas/state_glyph.h"
#include "app/views/canvas/task_groups.h"

namespace loom {

// Both are sized in pixels, so that text measured for the screen also fits on paper.
QFont detailFontOf(const QFont& font) { return pixelFont(font, 0.9, font.bold()); }

QFont headingFontOf(const QFont& font) { return pixelFont(font, 1, true); }

void paintTaskChip(QPainter& painter, const QRectF& box, TaskState state, std::uint8_t group, const QString& text) {
    constexpr double kGlyph = 11, kGap = 2;
    const ThemeColors& colors = Theme::instance().colors();
    const StateStyle style = groupStyle(colors, state, group);
    const double width = painter.fontMetrics().horizontalAdvance(text);
    const bool named = !text.isEmpty() && width + 4 <= box.width();
    paintState(painter, box, style, state, colors.panel, !named);
    if (!named) return;
    const QColor ink = inkOf(style, colors.panel);
    const bool glyph = state != TaskState::waiting && state != TaskState::done && width + kChipPadding <= box.width();
    if (glyph)
        painter.fillPath(
            stateGlyph(state, QRectF(box.center().x() - (width + kGlyph + kGap) / 2, box.top(), kGlyph, box.height())), ink);
    painter.setPen(ink);
    painter.drawText(box.adjusted(glyph ? kGlyph + kGap : 0, 0, 0, 0), Qt::AlignCenter | Qt::TextSingleLine | Qt::TextDontClip,
                     text);
}

QString fittingName(const QFontMetricsF& metrics, const std::string& name, double width) {
    for (const std::string& form : picture::shorterForms(name))
        if (QString text = QString::fromStdString(form);
            mayFit(text, metrics.height(), width) && metrics.horizontalAdvance(text) <= width)
            return text;
    return {};
}

bool paintTextIfFits(QPainter& painter, const QRectF& box, Qt::Alignment horizontal, const QString& text) {
    const QFontMetrics metrics = painter.fontMetrics();
    if (metrics.height() > box.height() + 1 || metrics.horizontalAdvance(text) > box.width()) return false;
    painter.drawText(box, static_cast<int>(horizontal | Qt::AlignVCenter) | Qt::TextSingleLine | Qt::TextDontClip, text);
    return true;
}

void paintEmphasis(QPainter& painter, const QRectF& box, Emphasis emphasis) {
    const ThemeColors& colors = Theme::instance().colors();
    QRectF frame(0, 0, std::max(box.width() + 5, 10.0), std::max(box.height() + 5, 10.0));
    frame.moveCenter(box.center());
    painter.setPen(QPen(colors.selection, emphasis == Emphasis::selected ? 2.2 : 1.2));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(frame, 6, 6);
}

void paintEmptyCanvas(QPainter& painter, const QRect& area, const QString& text) {
    painter.fillRect(area, Theme::instance().colors().panel);
    painter.setPen(Theme::instance().colors().mutedText);
    painter.drawText(area.adjusted(12, 12, -12, -12), Qt::AlignCenter | Qt::TextWordWrap, text);
}

}  // namespace loom
