#include "app/views/canvas/drawing_painter.h"

#include <QPainter>

#include "app/style/theme.h"
#include "app/text/text.h"
#include "app/views/canvas/pixels.h"
#include "app/views/canvas/state_glyph.h"
#include "app/views/canvas/task_groups.h"

namespace loom {

namespace {

QColor fillOfShape(const picture::Shape& shape, const TaskGroups* groups) {
    const TaskId task = shape.target.thing.task();
    const std::uint8_t group = groups != nullptr && task.valid() && shape.fill.ink == picture::Ink::running
                                   ? groups->of(task, shape.target.node)
                                   : kNoGroup;
    const QRgb full = (group == kNoGroup ? colorOfInk(shape.fill.ink, true) : groupColor(group)).rgb();
    return QColor::fromRgb(
        mixRgb(Theme::instance().colors().panel.rgb(), full, static_cast<unsigned>(256 * shape.fill.strength)));
}

QPen penOfStroke(const picture::Stroke& stroke) {
    if (stroke.ink == picture::Ink::none) return Qt::NoPen;
    return {colorOfInk(stroke.ink, false), stroke.width, stroke.dashed ? Qt::DashLine : Qt::SolidLine, Qt::FlatCap};
}

bool isPlainBox(const picture::Shape& shape) {
    return shape.kind == picture::Shape::Kind::box && shape.radius == 0 && shape.stroke.ink == picture::Ink::none;
}

// Edges lie on whole pixels, which is sharper and, for thousands of cells, many times faster.
void paintBoxShape(QPainter& painter, const picture::Shape& shape, const QColor& fill) {
    const int left = qRound(shape.rect.x), top = qRound(shape.rect.y);
    const QRect pixels(left, top, qRound(shape.rect.right()) - left, qRound(shape.rect.bottom()) - top);
    if (isPlainBox(shape)) {
        if (!pixels.isEmpty()) painter.fillRect(pixels, fill);
        return;
    }
    painter.setPen(penOfStroke(shape.stroke));
    painter.setBrush(shape.fill.ink == picture::Ink::none ? QBrush() : QBrush(fill));
    const bool isRound = 2 * shape.radius >= shape.rect.h;
    painter.drawRoundedRect(isRound ? toQt(shape.rect) : QRectF(pixels).adjusted(0.5, 0.5, -0.5, -0.5), shape.radius,
                            shape.radius);
}

}  // namespace

// Lines and texts take the outline of a state, which has more contrast with the panel than its fill.
QColor colorOfInk(picture::Ink ink, bool fills) {
    static constexpr std::array kSurfaces{&ThemeColors::panel, &ThemeColors::panel,     &ThemeColors::window,
                                          &ThemeColors::text,  &ThemeColors::mutedText, &ThemeColors::border,
                                          &ThemeColors::edge,  &ThemeColors::accent,    &ThemeColors::warning};
    static_assert(kSurfaces.size() == static_cast<std::size_t>(picture::Ink::ready));
    const ThemeColors& colors = Theme::instance().colors();
    const auto index = static_cast<std::size_t>(ink);
    if (index < kSurfaces.size()) return colors.*kSurfaces[index];
    static_assert(picture::kSeriesInks == kGroupColors);
    if (ink >= picture::Ink::firstSeries)
        return groupColor(static_cast<std::uint8_t>(index - static_cast<std::size_t>(picture::Ink::firstSeries)));
    const StateStyle& style = colors.state[index - kSurfaces.size() + static_cast<std::size_t>(TaskState::ready)];
    return fills ? style.fill : style.outline;
}

picture::Typeface DrawingPainter::useFont(const QFont& font, const picture::Aliases& aliases) {
    constexpr std::size_t kMaxWidths = 20'000;
    if (font != fonts_[0] || widths_[0].size() > kMaxWidths) widths_ = {};
    fonts_ = {font, font};
    fonts_[1].setBold(true);
    const auto width = [this](const std::string& text, bool bold) {
        const auto [known, isNew] = widths_[bold].try_emplace(text);
        if (isNew) known->second = QFontMetricsF(fonts_[bold]).horizontalAdvance(toQString(text));
        return known->second;
    };
    return {QFontMetricsF(font).height(), width, windowLanguage(), aliases};
}

void DrawingPainter::paint(QPainter& painter, const picture::Drawing& drawing, const TaskGroups* groups,
                           const Function<QImage(std::uint32_t)>& imageOf) const {
    using Kind = picture::Shape::Kind;
    const double ascent = QFontMetricsF(fonts_[0]).ascent();
    painter.save();
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    for (const picture::Shape& shape : drawing.shapes()) {
        if (painter.testRenderHint(QPainter::Antialiasing) == isPlainBox(shape))
            painter.setRenderHint(QPainter::Antialiasing, !isPlainBox(shape));
        if (shape.kind == Kind::box) {
            paintBoxShape(painter, shape, fillOfShape(shape, groups));
        } else if (shape.kind == Kind::line) {
            QPolygonF points;
            for (const picture::Point point : shape.path) points << toQt(point);
            painter.setPen(penOfStroke(shape.stroke));
            painter.drawPolyline(points);
        } else if (shape.kind == Kind::text) {
            painter.setFont(fonts_[shape.bold]);
            painter.setPen(shape.stroke.ink == picture::Ink::none ? inkOn(fillOfShape(shape, nullptr))
                                                                  : colorOfInk(shape.stroke.ink, false));
            painter.drawText(QPointF(shape.rect.x, shape.rect.y + ascent), toQString(shape.text));
        } else if (const QImage image = imageOf ? imageOf(shape.item) : QImage(); image.isNull()) {
            painter.fillRect(toQt(shape.rect), Theme::instance().colors().grid);
        } else {
            painter.setOpacity(shape.fill.strength);
            painter.drawImage(toQt(shape.rect).toRect(), image);
            painter.setOpacity(1);
        }
    }
    painter.restore();
}

}  // namespace loom
