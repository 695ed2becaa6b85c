#include "app/views/timecanvas/time_scene.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "app/views/canvas/paint_helpers.h"
#include "app/views/canvas/pixels.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr std::size_t kMaxBars = 6000;  // more bars than this are merged into cells
constexpr double kNamedWidth = 40;      // among dense bars, those this wide are still drawn one by one

std::size_t curveColumnsIn(const QRectF& box) { return static_cast<std::size_t>(std::clamp(box.width() / 2, 1.0, 500.0)); }

// SVG output has no clipping, so lines are cut here.
std::optional<QLineF> cutTo(const QLineF& line, const QRectF& area) {
    const QPointF origin = area.topLeft() - QPointF(1, 1);
    QPointF a = line.p1() - origin, b = line.p2() - origin;
    if (!clipSegment(a, b, static_cast<int>(area.width()) + 3, static_cast<int>(area.height()) + 3)) return std::nullopt;
    return QLineF(a + origin, b + origin);
}

}  // namespace

TimeScene::TimeScene(const TimeSource& shown, TimeLayout laidOut, double pixelRatio)
    : source(shown), layout(std::move(laidOut)), ratio(pixelRatio), looks(source.barLooks()) {
    if (source.outline().rows.empty()) return;
    placeBars();
    placeArrows();
    placeTimeLabels(*this);
    findRepeats();
    source.annotate(*this);
}

void TimeScene::placeBars() {
    std::size_t count = 0;
    bool isDense = false;
    for (const TimeBand& band : layout.visibleBands()) {
        if (band.isGroup || isDense) continue;
        const std::size_t inRow = source.barCount(band.index, layout.scale);
        const TimeRow& row = source.outline().rows[band.index];
        count += inRow;
        isDense = count > kMaxBars || static_cast<double>(inRow) > layout.plot.width() * (row.lanes + row.thinLanes);
    }
    const Time named = layout.scale.time(layout.scale.left + kNamedWidth) - layout.scale.begin;
    std::vector<TimeBar> found;
    for (const TimeBand& band : layout.visibleBands()) {
        if (band.isGroup || source.outline().rows[band.index].isCurve) {
            addLoad(band);
            continue;
        }
        if (source.outline().rows[band.index].isChart) {
            addChart(band);
            continue;
        }
        const bool hasNames = layout.laneBox({band.index}).height() >= layout.lineHeight - 3;
        source.bars(band.index, layout.scale, !isDense ? Time::zero() : hasNames ? named : Time::never(), found);
        if (isDense) addDenseLanes(band.index);
    }
    bars = place(found);
    coverDenseLanes();
}

void TimeScene::addLoad(const TimeBand& band) {
    const double padding = std::floor(std::min(5.0, band.height / 8));
    const QRectF box(layout.plot.left(), band.top + padding + 1, layout.plot.width(), band.height - padding - 1);
    if (!layout.plot.contains(box)) return;
    loads.push_back({box, std::vector<GroupLoad>(curveColumnsIn(box)), !band.isGroup});
    (source.*(band.isGroup ? &TimeSource::load : &TimeSource::curve))(band.index, layout.scale, loads.back().columns);
    if (band.isGroup) loads.back().layers = source.layers(band.index, layout.scale, curveColumnsIn(box));
}

void TimeScene::addChart(const TimeBand& band) {
    const QRectF heading(layout.plot.left(), band.top + 1, layout.plot.width(), layout.lineHeight);
    const QRectF box(heading.bottomLeft(), QPointF(heading.right(), band.bottom()));
    if (layout.plot.contains(heading) && box.height() > 0 && box.bottom() <= layout.plot.bottom() + 1)
        charts.push_back({band.index, heading, box, source.chart(band.index, layout.scale, curveColumnsIn(box))});
}

std::vector<TimeScene::PlacedBar> TimeScene::place(const std::vector<TimeBar>& found) const {
    const bool anyJoins = ranges::any_of(found, &TimeBar::joinsAbove);
    std::map<std::pair<std::uint64_t, std::uint8_t>, std::size_t> latest;  // by id and look
    std::vector<PlacedBar> placed;
    std::map<std::uint32_t, QRectF> thinOfRow;  // the bounds of each row's thin bars, which come first
    QRectF host;
    for (const TimeBar& bar : found) {
        QRectF box = layout.boxOf(bar, looks[bar.look].shape);
        // Inlays follow their bar, and leave the seam behind it free.
        if (bar.hasInlays) host = box;
        if (bar.inlay != BarInlay::none) box &= host;
        if (box.isEmpty()) continue;
        if (anyJoins && bar.inlay == BarInlay::none) {
            const auto [above, isFirst] = latest.try_emplace({bar.id, bar.look}, placed.size());
            const std::uint32_t row = bar.place.row;
            QRectF& thin = thinOfRow[row];
            if (bar.place.track == TimeTrack::thin) thin |= box;
            const bool thinBetween = thin.left() + 1 < box.right() && box.left() + 1 < thin.right();
            if (bar.joinsAbove && !thinBetween && !isFirst && row > 0 &&
                layout.bandOf(row - 1).bottom() >= layout.bandOf(row).top) {
                placed[above->second].box |= box;
                continue;
            }
            above->second = placed.size();
        }
        placed.push_back({bar, box});
    }
    return placed;
}

void TimeScene::addDenseLanes(std::uint32_t row) {
    for (const TimeTrack track : {TimeTrack::thin, TimeTrack::main, TimeTrack::strip}) {
        for (std::uint32_t lane = 0; lane < layout.laneCount(row, track); ++lane) {
            const QRectF box = layout.laneBox({row, lane, track}) & layout.plot;
            if (!box.isEmpty()) denseLanes.push_back({{row, lane, track}, box, {}});
        }
    }
}

void TimeScene::coverDenseLanes() {
    constexpr std::size_t kMaxCells = 250'000;  // a few milliseconds; beyond it cells get wider
    const auto pixels = static_cast<std::size_t>(layout.plot.width() * ratio);
    const std::size_t width = 1 + denseLanes.size() * pixels / kMaxCells;
    cellWidth = static_cast<int>(width);
    for (DenseLane& dense : denseLanes) {
        dense.cells.resize(pixels / width);
        source.cover(dense.lane, layout.scale, dense.cells);
    }
}

double TimeScene::halfHeightAt(std::uint32_t row, Time time) const {
    const std::optional<TimeBar> bar = source.barAt({row}, time);
    return bar ? layout.boxOf(*bar, looks[bar->look].shape).height() / 2 : 0;
}

void TimeScene::placeArrows() {
    // More arrows than pixels cannot be told apart, and would take longer than a frame to draw.
    const auto most = static_cast<std::size_t>(std::clamp(layout.plot.width(), 200.0, 1200.0));
    std::vector<TimeArrow> found;
    std::vector<std::uint32_t> rows;
    for (const TimeBand& band : layout.visibleBands())
        if (!band.isGroup && !source.outline().rows[band.index].isHead) rows.push_back(band.index);
    std::vector<PlacedTimeArrow> placed;
    isCrowded = !source.arrows(layout.scale, rows, most, found) || !source.placeArrows(layout, most, placed);
    if (layout.isFigure) std::erase_if(found, [](const TimeArrow& arrow) { return arrow.isOfSelection; });
    if (isCrowded) return;
    const auto pointOf = [&](std::uint32_t row, Time time) {
        return QPointF(layout.scale.x(time), layout.laneBox({row}, layout.laneCount(row, TimeTrack::main)).center().y());
    };
    for (const TimeArrow& arrow : found) {
        if (arrow.from == arrow.to || layout.bandOf(arrow.to).isGroup) continue;
        const QPointF tip = pointOf(arrow.to, arrow.end);
        const double atTip = arrow.lost ? 0 : halfHeightAt(arrow.to, arrow.end) + 1;
        QLineF line(pointOf(arrow.from, arrow.begin), tip);
        if (arrow.lost) line.setP2({tip.x(), line.center().y()});
        const double length = std::abs(line.dy()), atTail = halfHeightAt(arrow.from, arrow.begin);
        // Shortening a flat arrow along its own direction would end it at another time, and so at another bar.
        if (const QPointF down(0, line.dy() / length); length > atTail + atTip + 1)
            line = QLineF(line.p1() + atTail * down, line.p2() - atTip * down);
        placed.push_back({arrow, line});
    }
    for (const auto& [arrow, line] : placed)
        if (const std::optional<QLineF> visible = cutTo(line, layout.plot)) arrows.push_back({arrow, *visible});
}

void TimeScene::findRepeats() {
    const std::size_t most = layout.isRoomy ? 20 : 12;
    hidesRepeats = !source.repeats(layout.scale, most, repeats);
    for (const PlacedCallout& placed : callouts)
        for (const TimeBar& target : placed.callout.targets)
            ranges::erase_if(repeats, [&](const TimeRepeat& repeat) { return repeat.again.id == target.id; });
}

std::optional<TimeBar> TimeScene::barAt(QPointF position) const {
    for (auto placed = bars.rbegin(); placed != bars.rend(); ++placed)
        if (placed->box.contains(position)) return placed->bar;
    const std::optional<TimeLane> lane = layout.plot.contains(position) ? layout.laneAt(position.y()) : std::nullopt;
    return lane ? source.barAt(*lane, layout.scale.time(position.x())) : std::nullopt;
}

std::optional<TimeArrow> TimeScene::arrowAt(QPointF position) const {
    std::optional<TimeArrow> found;
    double nearest = 5;
    const Selection labelled = notes.targetAt(fromQt(position)).thing;
    for (const PlacedTimeArrow& placed : arrows) {
        if (!found && !labelled.empty() && placed.arrow.thing == labelled) found = placed.arrow;
        const double distance = distanceTo(placed.line, position);
        if (distance >= nearest) continue;
        nearest = distance;
        found = placed.arrow;
    }
    return found;
}

}  // namespace loom
