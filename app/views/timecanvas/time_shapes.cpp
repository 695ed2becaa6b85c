#include "app/views/timecanvas/time_shapes.h"

#include <algorithm>
#include <cmath>

#include "app/views/canvas/clock_ticks.h"
#include "app/views/canvas/paint_helpers.h"
#include "app/views/canvas/pixels.h"
#include "app/views/canvas/stripes.h"

namespace loom {

namespace {

constexpr double kLowestPattern = 5;  // pixels; a lower bar has only its colour
constexpr double kDiamondReach = 4;   // pixels from its middle to a corner

}  // namespace

TimeShapes::TimeShapes(QPainter& painter, const TimeScene& scene, std::optional<Time> cursor)
    : painter_(painter),
      scene_(scene),
      layout_(scene.layout),
      outline_(scene.source.outline()),
      colors_(Theme::instance().colors()),
      isFigure_(!cursor),
      cursor_(cursor.value_or(Time::never())) {
    painter_.setRenderHint(QPainter::Antialiasing);
}

std::vector<TimeTick> TimeShapes::ticks() const {
    const TimeScale& scale = layout_.scale;
    const int most = std::clamp(static_cast<int>(layout_.plot.width() / 80), 3, 10);
    return outline_.clock ? clockTicks(scale.begin, scale.end, most, *outline_.clock)
                          : timeTicks(scale.begin, scale.end, most, layout_.usualTime);
}

double TimeShapes::cursorX() const {
    return std::round(layout_.scale.x(std::clamp(cursor_, layout_.scale.begin, layout_.scale.end)));
}

BarLook TimeShapes::lookAtCursor(const TimeBar& bar) const {
    const BarLook& look = scene_.looks[cursor_ < bar.lookSince ? bar.earlierLook : bar.look];
    const QColor& other = bar.begin > cursor_ ? look.future : look.active;
    if (bar.end <= cursor_ || !other.isValid()) return look;
    return {other, {}, look.shape == BarShape::dashed ? BarShape::box : look.shape, {}, {}, look.pattern};
}

void TimeShapes::paintShape(const QRectF& box, const BarLook& look) {
    const QRectF inner = look.outline.isValid() ? box.adjusted(0.5, 0.5, -0.5, -0.5) : box;
    painter_.setPen(look.outline.isValid() ? QPen(look.outline, 1) : QPen(Qt::NoPen));
    painter_.setBrush(look.fill);
    switch (look.shape) {
        case BarShape::box:
            return painter_.drawRoundedRect(inner, 2, 2);
        case BarShape::slim:
            return painter_.fillRect(box, look.fill);
        case BarShape::hatched:
            return paintHatch(box, look.fill);
        case BarShape::crossed:
            painter_.fillRect(box, colors_.panel);
            paintStripes(painter_, box, look.fill, Stripes::rising);
            return paintStripes(painter_, box, look.fill, Stripes::falling);
        case BarShape::barred:
        case BarShape::slanted:
            painter_.fillRect(box, withOpacity(colors_.panel, 0.75));
            return paintStripes(painter_, box, look.fill, look.shape == BarShape::barred ? Stripes::upright : Stripes::falling);
        case BarShape::dashed:
            paintHatch(box, QColor(mixRgb(colors_.panel.rgb(), look.fill.rgb(), 110)));
            painter_.setPen(QPen(look.fill, 1.4, Qt::DashLine, Qt::FlatCap));
            painter_.setBrush(Qt::NoBrush);
            return painter_.drawRect(inner);
        case BarShape::triangle:
            return painter_.drawPolygon(QPolygonF({QPointF(box.center().x(), box.top()), box.bottomLeft(), box.bottomRight()}));
        case BarShape::cross:
            return paintCross(box.center(), 3.5, look.fill);
        case BarShape::hollow:
        case BarShape::ruled:
        case BarShape::dotted:
            return paintPatterned({box}, look.shape, look.fill, look.pattern);
    }
}

void TimeShapes::paintHatch(const QRectF& box, const QColor& color) {
    if (isFigure_) return paintStripes(painter_, box, color, Stripes::rising);
    painter_.fillRect(box, hatchBrush(color, colors_.panel));
}

QBrush TimeShapes::hatchBrush(const QColor& color, const QColor& ground) const {
    const int period = static_cast<int>(kStripePeriod * scene_.ratio);
    QImage tile(period, period, QImage::Format_RGB32);
    tile.fill(ground);
    PixelSurface surface(tile);
    surface.hatch(0, 0, period, period, mixRgb(ground.rgb(), color.rgb(), 90), period, period / 4 + 1);
    surface.hatch(0, 0, period, period, color.rgb(), period, period / 4);
    tile.setDevicePixelRatio(scene_.ratio);
    return {tile};
}

void TimeShapes::paintPatterned(const QList<QRectF>& boxes, BarShape shape, const QColor& ground, const QColor& pattern) {
    QList<QRectF> rules;
    QList<QLineF> dots;
    for (const QRectF& box : boxes) {
        if (box.height() < kLowestPattern) continue;
        const double thickness = box.height() < 11 ? 1 : 2;
        const auto topAt = [&](double share) { return std::round(box.top() + share * box.height() - thickness / 2); };
        if (shape == BarShape::hollow) rules << QRectF(box.left(), topAt(0.5), box.width(), thickness);
        if (shape == BarShape::ruled)
            rules << QRectF(box.left(), topAt(0.3), box.width(), 1) << QRectF(box.left(), topAt(0.7), box.width(), 1);
        if (shape == BarShape::dotted && box.width() >= 4)
            dots << QLineF(box.left() + 1, std::round(box.center().y()), box.right() - 1, std::round(box.center().y()));
    }
    painter_.setRenderHint(QPainter::Antialiasing, false);
    painter_.setPen(Qt::NoPen);
    painter_.setBrush(ground);
    painter_.drawRects(boxes);
    painter_.setBrush(pattern);
    painter_.drawRects(rules);
    painter_.setPen(QPen(pattern, 2, Qt::DotLine, Qt::FlatCap));
    painter_.drawLines(dots);
    painter_.setRenderHint(QPainter::Antialiasing);
}

void TimeShapes::paintHead(const QLineF& line, const QColor& color) {
    constexpr double kLength = 7;
    if (line.length() < kLength) return;
    const QPointF along = (line.p2() - line.p1()) * (kLength / line.length()), across = QPointF(-along.y(), along.x()) * 0.42;
    painter_.setPen(Qt::NoPen);
    painter_.setBrush(color);
    painter_.drawPolygon(QPolygonF({line.p2(), line.p2() - along + across, line.p2() - along - across}));
}

void TimeShapes::paintCross(QPointF at, double radius, const QColor& color) {
    painter_.setPen(QPen(color, 1.8));
    painter_.drawLine(at + QPointF(-radius, -radius), at + QPointF(radius, radius));
    painter_.drawLine(at + QPointF(-radius, radius), at + QPointF(radius, -radius));
}

void TimeShapes::paintDiamond(QPointF at) {
    painter_.setPen(QPen(colors_.text, 1.2));
    painter_.setBrush(colors_.panel);
    const QPolygonF diamond({{-kDiamondReach, 0}, {0, -kDiamondReach}, {kDiamondReach, 0}, {0, kDiamondReach}});
    painter_.drawPolygon(diamond.translated(at));
}

}  // namespace loom
