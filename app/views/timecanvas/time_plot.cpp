#include "app/views/timecanvas/time_plot.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <utility>

#include "app/views/canvas/paint_helpers.h"
#include "app/views/canvas/pixels.h"

namespace loom {

namespace {

constexpr std::size_t kMaxRounded = 200;  // more bars than this are plain rectangles, which are far quicker
constexpr std::size_t kMaxPatterned = 300;

// The colour of a bar that is too small for an outline.
QRgb flatColorOf(const BarLook& look) { return (look.outline.isValid() ? look.outline : look.fill).rgb(); }

// The columns between `left` and `right` as a step outline on `base`. A share of 1 is `height` pixels high.
QPolygonF stepsOf(const TimeScene::PlacedLoad& load, float GroupLoad::*share, double base, double height, double left,
                  double right) {
    const double width = load.box.width() / static_cast<double>(load.columns.size());
    QPolygonF steps({QPointF(left, base)});
    for (auto i = static_cast<std::size_t>((left - load.box.left()) / width); i < load.columns.size(); ++i) {
        const double x = std::max(left, std::round(load.box.left() + static_cast<double>(i) * width));
        if (x >= right) break;
        const double pixels = std::ceil(std::abs(height) * static_cast<double>(load.columns[i].*share) - 0.001);
        const double y = base + std::copysign(pixels, height), before = steps.back().y();
        if (y != before) steps << QPointF(x, before) << QPointF(x, y);
    }
    const double last = steps.back().y();
    return steps << QPointF(right, last) << QPointF(right, base);
}

// The upper edge of columns as steps, from the lower left corner of the box to the lower right one.
QPolygonF layerEdge(const QRectF& box, const std::vector<float>& shares) {
    const double width = box.width() / static_cast<double>(shares.size());
    QPolygonF steps({box.bottomLeft()});
    for (std::size_t i = 0; i < shares.size(); ++i) {
        const double x = std::round(box.left() + static_cast<double>(i) * width), before = steps.back().y();
        const double y = box.bottom() - std::ceil(box.height() * std::clamp(static_cast<double>(shares[i]), 0.0, 1.0) - 0.02);
        if (y != before) steps << QPointF(x, before) << QPointF(x, y);
    }
    const double last = steps.back().y();
    return steps << QPointF(box.right(), last) << box.bottomRight();
}

}  // namespace

void TimePlotPainter::paintPlot(QImage& raster) {
    painter_.setRenderHint(QPainter::Antialiasing, false);
    painter_.fillRect(QRectF(QPointF(), layout_.size), colors_.panel);
    if (scene_.denseLanes.empty())
        paintGrid();
    else
        paintDenseLanes(raster);
    for (const TimeScene::PlacedLoad& load : scene_.loads) paintLoad(load);
    for (const TimeScene::PlacedChart& chart : scene_.charts) paintChart(chart);
    painter_.setRenderHint(QPainter::Antialiasing);
    paintRegions();
    if (scene_.isCrowded) paintTraffic();
    if (outline_.isSequence) paintArrows();
    paintBars();
    if (!outline_.isSequence) paintArrows();
}

void TimePlotPainter::paintGrid() {
    const QRectF& plot = layout_.plot;
    for (const TimeTick& tick : ticks())
        painter_.fillRect(QRectF(std::round(layout_.scale.x(tick.at)), plot.top(), 1, plot.height()), colors_.grid);
    for (const TimeBand& band : layout_.visibleBands()) {
        if (band.bottom() >= plot.bottom()) continue;
        const bool endsGroup = !band.isGroup && band.index + 1 < outline_.rows.size() &&
                               outline_.rows[band.index].group != outline_.rows[band.index + 1].group;
        if (outline_.isSequence ? endsGroup : band.height >= 10)
            painter_.fillRect(QRectF(plot.left(), band.bottom(), plot.width(), 1),
                              outline_.isSequence ? colors_.edge : colors_.grid);
    }
}

void TimePlotPainter::paintDenseLanes(QImage& raster) {
    const QRectF& plot = layout_.plot;
    const auto toPixels = [&](double logical) { return static_cast<int>(logical * scene_.ratio); };
    const QSize size(toPixels(plot.width()), toPixels(plot.height()));
    if (raster.size() != size) raster = QImage(size, QImage::Format_RGB32);
    const QRgb panel = colors_.panel.rgb();
    raster.fill(panel);
    std::array<QRgb, 256> past{}, future{};
    for (std::size_t i = 0; i < scene_.looks.size(); ++i) {
        past[i] = flatColorOf(scene_.looks[i]);
        future[i] = scene_.looks[i].future.isValid() ? scene_.looks[i].future.rgb() : past[i];
    }
    PixelSurface surface(raster);
    const int now = toPixels(cursorX() - plot.left());
    for (const TimeScene::DenseLane& lane : scene_.denseLanes) {
        const int top = toPixels(lane.box.top() - plot.top()),
                  bottom = std::min(size.height(), toPixels(lane.box.bottom() - plot.top()));
        if (top >= bottom) continue;
        QRgb* const line = surface.row(top);
        const LaneCell* cell = lane.cells.data();
        const int step = scene_.cellWidth, width = std::min(size.width() / step, static_cast<int>(lane.cells.size())) * step;
        for (int x = 0; x < width; x += step, ++cell)
            if (cell->cover > 0)
                std::fill_n(line + x, step, mixRgb(panel, (x < now ? past : future)[cell->look], cell->cover + 1u));
        for (int y = top + 1; y < bottom; ++y) std::copy_n(line, width, surface.row(y));
        const std::optional<TimeBar> bar = isFigure_ ? std::nullopt : scene_.source.barAt(lane.lane, cursor_);
        if (!bar || !scene_.looks[bar->look].active.isValid()) continue;
        const QRectF box = layout_.boxOf(*bar).translated(-plot.left(), 0);
        surface.fill(toPixels(box.left()), top, toPixels(box.right()), bottom, scene_.looks[bar->look].active.rgb());
    }
    painter_.setRenderHint(QPainter::LosslessImageRendering);
    painter_.drawImage(QRectF(plot.topLeft(), QSizeF(size) / scene_.ratio), raster);
}

// Busy lanes rise from the bottom, those that are down hang from the top, and the second run is a line.
void TimePlotPainter::paintLoad(const TimeScene::PlacedLoad& load) {
    const QRectF& box = load.box;
    painter_.setPen(Qt::NoPen);
    const QColor& ink = load.isCurve ? colors_.warning : Theme::instance().style(TaskState::done).fill;
    if (load.layers.empty()) {
        painter_.setBrush(ink);
        painter_.drawPolygon(stepsOf(load, &GroupLoad::busy, box.bottom(), -box.height(), box.left(), cursorX()));
        painter_.setBrush(QColor(mixRgb(colors_.panel.rgb(), ink.rgb(), load.isCurve ? 130 : 70)));
        painter_.drawPolygon(stepsOf(load, &GroupLoad::busy, box.bottom(), -box.height(), cursorX(), box.right()));
    } else {
        paintLayers(box, load.layers);
    }
    const QColor& down = colors_.down.fill;
    painter_.setBrush(isFigure_ ? QBrush(down) : hatchBrush(down, QColor(mixRgb(colors_.panel.rgb(), down.rgb(), 80))));
    painter_.drawPolygon(stepsOf(load, &GroupLoad::down, box.top(), box.height(), box.left(), box.right()));
    if (!layout_.hasThin) return;
    painter_.setPen(QPen(colors_.ghost, 1));
    painter_.drawPolyline(stepsOf(load, &GroupLoad::thinBusy, box.bottom(), -box.height(), box.left(), box.right()));
}

void TimePlotPainter::paintTrack(TimeTrack track) {
    std::map<QRgb, QList<QRectF>> plain;  // by colour: one call each keeps frames quick and SVG files small
    std::vector<const TimeScene::PlacedBar*> shaped;
    for (const TimeScene::PlacedBar& placed : scene_.bars) {
        if (placed.bar.place.track != track || placed.bar.inlay != BarInlay::none) continue;
        const BarLook look = lookAtCursor(placed.bar);
        const bool isPlain = look.shape == BarShape::box ? scene_.bars.size() > kMaxRounded : look.shape == BarShape::slim;
        if (isPlain || placed.box.width() < 4 || placed.box.height() < 4 || shaped.size() >= kMaxPatterned)
            plain[track == TimeTrack::thin ? flatColorOf(look) : look.fill.rgb()] << placed.box;
        else
            shaped.push_back(&placed);
    }
    painter_.setRenderHint(QPainter::Antialiasing, false);
    painter_.setPen(Qt::NoPen);
    for (const auto& [color, boxes] : plain) {
        painter_.setBrush(QColor(color));
        painter_.drawRects(boxes);
    }
    painter_.setRenderHint(QPainter::Antialiasing);
    for (const TimeScene::PlacedBar* placed : shaped) paintShape(placed->box, lookAtCursor(placed->bar));
}

void TimePlotPainter::paintBars() {
    for (const TimeTrack track : {TimeTrack::strip, TimeTrack::main, TimeTrack::thin}) paintTrack(track);
    paintInlays();
    for (const auto& [bar, box] : scene_.bars) {
        if (bar.doubleEdge && box.width() >= 8)
            painter_.fillRect(QRectF(box.left() + 2, box.top(), 2, box.height()), colors_.panel);
    }
    // A named instant in a note row gets a line through all rows.
    painter_.setPen(QPen(colors_.mutedText, 1, Qt::DotLine));
    for (const TimeScene::PlacedName& name : scene_.names) {
        const auto& [bar, box] = scene_.bars[name.bar];
        if (scene_.looks[bar.look].shape == BarShape::triangle)
            painter_.drawLine(QLineF(box.center().x(), layout_.plot.top(), box.center().x(), box.top()));
    }
}

void TimePlotPainter::paintInlays() {
    std::map<std::pair<std::uint8_t, bool>, QList<QRectF>> boxes;  // by look, and whether it is still to come
    for (const auto& [bar, box] : scene_.bars)
        if (bar.inlay != BarInlay::none) boxes[{bar.look, bar.begin > cursor_}] << box;
    for (const auto& [key, all] : boxes) {
        const BarLook& look = scene_.looks[key.first];
        paintPatterned(all, look.shape, key.second ? look.future : look.fill,
                       key.second ? QColor(mixRgb(look.future.rgb(), look.pattern.rgb(), 110)) : look.pattern);
    }
}

// The highest area first, each down to the base, so that no gap opens between two.
void TimePlotPainter::paintLayers(const QRectF& box, const std::vector<TimeLayer>& layers) {
    std::vector<std::pair<QPolygonF, QColor>> areas;
    std::vector<float> sum;
    for (const TimeLayer& layer : layers) {
        if (layer.isLine) continue;
        sum.resize(layer.shares.size());
        for (std::size_t i = 0; i < sum.size(); ++i) sum[i] += layer.shares[i];
        areas.emplace_back(layerEdge(box, sum), scene_.looks[layer.look].fill);
    }
    painter_.setPen(Qt::NoPen);
    for (auto area = areas.rbegin(); area != areas.rend(); ++area) {
        painter_.setBrush(area->second);
        painter_.drawPolygon(area->first);
    }
    for (const TimeLayer& layer : layers) {
        if (!layer.isLine) continue;
        const QPolygonF edge = layerEdge(box, layer.shares);
        painter_.setPen(QPen(scene_.looks[layer.look].fill, 1));
        painter_.drawPolyline(edge.constData(), static_cast<int>(edge.size()) - 1);
    }
    painter_.setPen(Qt::NoPen);
    if (cursorX() < box.right())
        painter_.fillRect(QRectF(QPointF(cursorX(), box.top()), box.bottomRight()), withOpacity(colors_.panel, 0.5));
}

void TimePlotPainter::paintChart(const TimeScene::PlacedChart& placed) {
    const QRectF& box = placed.box;
    painter_.setRenderHint(QPainter::Antialiasing, false);
    painter_.fillRect(QRectF(box.left() - 4, box.top(), box.width() + 4, 1), colors_.grid);
    paintLayers(box, placed.chart.layers);
    painter_.fillRect(QRectF(box.left() - 4, box.bottom(), box.width() + 4, 1), colors_.border);
    painter_.setRenderHint(QPainter::Antialiasing);
    for (const TimeChart::Point& point : placed.chart.points)
        if (layout_.shows(point.at))
            paintDiamond({layout_.scale.x(point.at), box.bottom() - box.height() * static_cast<double>(point.share)});
}

void TimePlotPainter::paintRegions() {
    const QColor& trouble = colors_.down.fill;
    const QColor tints[] = {withOpacity(trouble, 0.09), withOpacity(colors_.accent, 0.07), withOpacity(colors_.warning, 0.10),
                            withOpacity(colors_.edge, 0.14)};
    for (std::size_t i = 0; i < outline_.regions.size(); ++i) {
        const TimeRegion& region = outline_.regions[i];
        const Time begin = std::max(region.begin, layout_.scale.begin), end = std::min(region.end, layout_.scale.end);
        if (begin > end) continue;
        const double left = layout_.scale.x(begin), right = layout_.scale.x(end);
        painter_.setPen(QPen(trouble, 2, Qt::DashLine, Qt::FlatCap));
        for (const TimeBand& band : layout_.visibleBands()) {
            if (band.isGroup) continue;
            const std::uint8_t side = region.sides[band.index];
            if (side != TimeRegion::kApart)
                painter_.fillRect(QRectF(left, band.top, right - left, band.height) & layout_.plot,
                                  tints[side % std::size(tints)]);
            if (band.index > 0 && band.top > layout_.plot.top() && side != region.sides[band.index - 1])
                painter_.drawLine(QLineF(left, band.top, right, band.top));
        }
        const QRectF& label = scene_.regionLabels[i];
        const double top = label.isEmpty() ? layout_.plot.top() : label.center().y();
        painter_.setPen(QPen(trouble, 1.3));
        painter_.drawLine(QLineF(left, top, right, top));
        painter_.setPen(QPen(trouble, 1.3, Qt::DotLine));
        if (begin == region.begin) painter_.drawLine(QLineF(left, top, left, layout_.plot.bottom()));
        if (end == region.end) painter_.drawLine(QLineF(right, top, right, layout_.plot.bottom()));
    }
}

void TimePlotPainter::paintArrows() {
    // Wide lines and arrowheads take ten times as long to draw, so only a few arrows get them.
    constexpr std::size_t kFew = 250;
    const bool heads = layout_.pitch > 18 && scene_.arrows.size() < kFew;
    const std::vector<ArrowLook> looks = scene_.source.arrowLooks();
    for (const auto& [arrow, line] : scene_.arrows) {
        const ArrowLook& look = looks[arrow.look];
        const QColor& color = arrow.lost ? colors_.down.fill : look.color;
        painter_.setPen(QPen(color, heads ? look.width : std::min(look.width, 1.0)));
        painter_.drawLine(line);
        if (!layout_.shows(arrow.end)) continue;
        if (arrow.lost)
            paintCross(line.p2(), heads ? 3.5 : 2, color);
        else if (heads && look.width > 1)
            paintHead(line, color);
    }
}

// Shades each row by the number of messages sent, and in red by those lost.
void TimePlotPainter::paintTraffic() {
    if (layout_.isGrouped) return;
    std::span<const TimeBand> bands = layout_.visibleBands();
    while (!bands.empty() && outline_.rows[bands.front().index].isHead) bands = bands.subspan(1);
    if (bands.empty()) return;
    constexpr double kColumn = 2;  // pixels
    const auto columns = static_cast<std::size_t>(layout_.plot.width() / kColumn);
    std::vector<Time> edges(columns + 1);
    for (std::size_t i = 0; i <= columns; ++i)
        edges[i] = layout_.scale.time(layout_.plot.left() + kColumn * static_cast<double>(i));
    const std::vector<TimeTraffic> traffic =
        scene_.source.traffic(bands.front().index, static_cast<std::uint32_t>(bands.size()), edges);
    std::uint32_t most = 1;
    for (const TimeTraffic& each : traffic) most = std::max({most, each.sent, each.lost});
    const double scale = 0.8 / std::log1p(most);
    const auto shade = [&](const QColor& color, std::uint32_t count) {
        return count == 0 ? 0 : qPremultiply(withOpacity(color, std::min(1.0, 0.2 + std::log1p(count) * scale)).rgba());
    };
    const double height = std::max(2.0, layout_.pitch * 0.26);
    for (std::size_t row = 0; row < traffic.size() / columns; ++row) {
        QImage strip(static_cast<int>(columns), 2, QImage::Format_ARGB32_Premultiplied);
        auto* sent = reinterpret_cast<QRgb*>(strip.scanLine(0));
        auto* lost = reinterpret_cast<QRgb*>(strip.scanLine(1));
        for (std::size_t x = 0; x < columns; ++x) {
            sent[x] = shade(colors_.edge, traffic[row * columns + x].sent);
            lost[x] = shade(colors_.down.fill, traffic[row * columns + x].lost);
        }
        const QRectF target(layout_.plot.left(), bands[row].bottom() - height, kColumn * static_cast<double>(columns), height);
        if (layout_.plot.contains(target)) painter_.drawImage(target, strip);
    }
}

}  // namespace loom
