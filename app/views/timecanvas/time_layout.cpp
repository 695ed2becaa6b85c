#include "app/views/timecanvas/time_layout.h"

#include <algorithm>
#include <cmath>

#include <QFontMetricsF>

#include "app/views/canvas/paint_helpers.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr double kMaxPitch = 80, kMaxSequencePitch = 140;
constexpr double kLeastPitch = 2;  // gives every lane a pixel
constexpr double kSequenceBarHeight = 25;
constexpr double kMinimapWidth = 180;

// The height of a row in pitches.
double weightOf(const TimeRow& row) { return 0.45 + 0.55 * std::max({1u, row.lanes, row.thinLanes}); }

// A chart has its name above it, and only its scale beside it.
QString gutterTextOf(const TimeRow& row) {
    return row.isChart                                            ? QString()
           : (row.isNote && !row.isCurve) || row.detail.isEmpty() ? row.name
                                                                  : row.name + u' ' + row.detail;
}
QString gutterTextOf(const TimeGroup& group) { return group.name; }

template <class Named>
double gutterFor(const std::vector<Named>& all, const QFont& font, double width) {
    constexpr std::size_t kAlwaysMeasured = 32;  // later names are measured only if they are the longest so far
    constexpr double kLargestFont = 1.2, kSignAndMargins = 32;
    const QFontMetricsF metrics(font);
    double widest = 0;
    qsizetype longest = 0;
    for (std::size_t i = 0; i < all.size(); ++i) {
        const QString name = gutterTextOf(all[i]);
        if (i < kAlwaysMeasured || name.size() > longest) widest = std::max(widest, metrics.horizontalAdvance(name));
        longest = std::max(longest, name.size());
    }
    return std::ceil(std::min(widest * kLargestFont + kSignAndMargins, width / 3));
}

}  // namespace

TimeLayout::TimeLayout(const TimeSource& source, const TimeOptions& options, TimeInterval range, QSizeF whole, const QFont& base)
    : size(whole),
      font(base),
      smallFont(resizedFont(base, 0.91)),
      largeFont(resizedFont(base, 1.2)),
      lineHeight(std::ceil(QFontMetricsF(base).height())),
      usualTime(options.usualTime),
      outline_(&source.outline()) {
    // A pane without the axis is laid out like the one below it that has it.
    const double withAxis = size.height() + (options.showsLegend || options.showsAxis ? 0 : QFontMetrics(base).height() + 9);
    isFigure = options.isFigure;
    isRoomy = withAxis >= (options.isFigure ? 200 : 280) && size.width() >= (options.isFigure ? 300 : 520);
    boldFont = isRoomy ? font : smallFont;
    boldFont.setBold(true);
    hasThin = ranges::any_of(outline_->rows, [](const TimeRow& row) { return row.thinLanes > 0; });
    double top = isRoomy ? 10 : 3;
    if ((outline_->hasMarks || hasThin || !outline_->regions.empty()) && withAxis >= 150)
        top = !isRoomy ? lineHeight + 10 : hasThin ? 2 * lineHeight + 24 : lineHeight + 24;
    const double axisHeight = options.showsAxis ? lineHeight + (isRoomy ? 14 : 9) : 0;
    const bool hasRoomForLegend = isRoomy || (outline_->needsLegend && withAxis >= 170 && size.width() >= 520);
    const bool hasLegend = hasRoomForLegend && options.showsAxis && options.showsLegend;
    isGrouped = options.mayGroup && needsGroups(size.height() - top - axisHeight - (hasLegend ? lineHeight : 0));
    listBands(options);

    scale = timelineScale(range.begin, range.end, static_cast<int>(size.width()));
    const double gutter = std::max(gutterFor(outline_->rows, font, size.width()),
                                   isGrouped ? gutterFor(outline_->groups, font, size.width()) : 0.0);
    scale.left = std::min(std::max(gutter, options.leastGutter), scale.right - 10);
    double bottom = size.height();
    if (hasLegend) {
        if (!options.isFigure && isRoomy)
            minimap = QRectF(scale.right - kMinimapWidth, bottom - lineHeight - 7, kMinimapWidth, lineHeight + 2);
        bottom -= placeLegend(legendEntries(source), scale.left, scale.right - minimap.width());
    }
    if (options.heldAxis > 0 && !options.isFigure) {
        bottom = options.heldAxis + axisHeight;
        ranges::erase_if(legend, [&](const LegendItem& item) { return item.box.top() < bottom; });
    }
    const double bookmarks = hasLegend && options.hasBookmarks ? lineHeight + 1 : 0;
    plot = QRectF(scale.left, top, scale.right - scale.left, std::max(1.0, bottom - axisHeight - bookmarks - top));
    axis = QRectF(0, plot.bottom() + bookmarks, size.width(), axisHeight);
    placeBands(options);
}

bool TimeLayout::needsGroups(double room) const {
    constexpr double kFewRows = 24;
    if (outline_->groups.empty()) return false;
    double weight = 0;
    for (const TimeRow& row : outline_->rows) weight += weightOf(row);
    const auto rows = static_cast<double>(outline_->rows.size());
    if (ranges::any_of(outline_->rows, &TimeRow::isCurve))
        room -= 2 * lineHeight + 12;  // keeps the curve and the note row beneath it visible
    return (rows > kFewRows && room < rows * outline_->legibleRow) || room < weight * kLeastPitch;
}

double TimeLayout::widestGutter(const TimeOutline& outline, const QFont& base, double width) {
    return std::max(gutterFor(outline.rows, base, width), gutterFor(outline.groups, base, width));
}

std::vector<TimeLegendEntry> TimeLayout::legendEntries(const TimeSource& source) const {
    std::vector<TimeLegendEntry> entries = source.legend({!isFigure, isGrouped && ranges::none_of(bands_, &TimeBand::isOpen)});
    if (isGrouped) entries.insert(entries.begin(), TimeLegendEntry{outline_->groupedText});
    return entries;
}

double TimeLayout::placeLegend(const std::vector<TimeLegendEntry>& entries, double left, double right) {
    const QFontMetricsF metrics(smallFont);
    const double line = lineHeight + 3;
    QPointF at(left, 0);
    for (const TimeLegendEntry& entry : entries) {
        const double width =
            metrics.horizontalAdvance(entry.text) + 2 + (entry.look.fill.isValid() ? kSampleWidth + kSampleGap : 0);
        if (width > right - left) continue;
        if (at.x() + width > right) {
            if (at.y() + 2 * line > size.height() / 4) break;
            at = {left, at.y() + line};
        }
        legend.push_back({entry, QRectF(at, QSizeF(width, line))});
        at.rx() += width + 20;
    }
    const double height = at.y() + line + 5;
    for (LegendItem& item : legend) item.box.translate(0, size.height() - height);
    return height;
}

void TimeLayout::listBands(const TimeOptions& options) {
    const std::vector<TimeRow>& rows = outline_->rows;
    bandOfRow_.resize(rows.size());
    for (std::uint32_t i = 0; i < rows.size(); ++i) {
        if (!rows[i].isHead) continue;
        bandOfRow_[i] = bands_.size();
        bands_.push_back({i});
    }
    for (std::uint32_t i = 0; i < rows.size(); ++i) {
        if (rows[i].isHead) continue;
        const bool inGroup = isGrouped && !rows[i].isNote;
        const bool isOpen = !inGroup || options.openGroups.contains(rows[i].group);
        if (inGroup && (i == 0 || rows[i - 1].group != rows[i].group)) bands_.push_back({rows[i].group, true, isOpen});
        if (isOpen) bands_.push_back({i});
        bandOfRow_[i] = bands_.size() - 1;
    }
}

void TimeLayout::placeBands(const TimeOptions& options) {
    const bool anyOpen = ranges::any_of(bands_, &TimeBand::isOpen);
    // A band of one text line has the weight zero.
    const auto weightOfBand = [&](const TimeBand& band) {
        if (band.isGroup) return anyOpen ? 0.0 : 1.0;
        return outline_->rows[band.index].isNote ? 0.0 : weightOf(outline_->rows[band.index]);
    };
    const double line = lineHeight + 6;
    // A single head row, such as the critical path, keeps room for its labels.
    const bool hasSecondHead = bands_.size() > 1 && !bands_[1].isGroup && outline_->rows[bands_[1].index].isHead;
    const double soleHead = hasSecondHead ? 0 : std::min<double>(lineHeight + 2, plot.height() / 3.5);
    const auto fixedHeight = [&](const TimeBand& band) {
        if (!band.isGroup && outline_->rows[band.index].isChart) return std::max(2 * line, std::round(plot.height() / 3));
        if (!band.isGroup && outline_->rows[band.index].isHead)
            return std::clamp(std::round(std::max(plot.height() / 9, soleHead)), 6.0, line);
        return !band.isGroup && outline_->rows[band.index].isCurve ? std::max(line, std::min(3 * line, plot.height() / 7)) : line;
    };
    double weight = 0, heaviest = 1, fixed = 0;
    for (const TimeBand& band : bands_) {
        const double each = weightOfBand(band);
        weight += each;
        heaviest = std::max(heaviest, each);
        if (each == 0) fixed += fixedHeight(band);
    }
    const bool hasCharts = ranges::any_of(outline_->rows, [](const TimeRow& row) { return row.isChart && !row.isNote; });
    const double leastRow = hasCharts                       ? (options.isFigure ? 1.5 : 2.5) * lineHeight
                            : anyOpen || !options.mayGroup  ? line
                            : isGrouped || options.isFigure ? kLeastPitch
                                                            : 3;
    const double fitting =
        std::min(outline_->isSequence ? kMaxSequencePitch : kMaxPitch, (plot.height() - fixed) / std::max(1.0, weight));
    pitch = options.pitch > 0 ? options.pitch : std::max({fitting, kLeastPitch, leastRow / heaviest});
    const double spare = plot.height() - fixed - pitch * weight;
    scrollRange = std::max(0.0, std::round(-spare));
    scroll = std::clamp(options.scroll, 0.0, scrollRange);
    double y = plot.top() + std::max(0.0, spare / 2) - scroll;
    for (TimeBand& band : bands_) {
        band.top = std::round(y);
        y += weightOfBand(band) > 0 ? weightOfBand(band) * pitch : fixedHeight(band);
        band.height = std::round(y) - band.top;
    }
}

std::span<const TimeBand> TimeLayout::visibleBands() const {
    const auto first = ranges::upper_bound(bands_, plot.top(), {}, &TimeBand::bottom);
    return {first, std::ranges::lower_bound(first, bands_.end(), plot.bottom(), {}, &TimeBand::top)};
}

const TimeBand* TimeLayout::bandAt(double y) const {
    const auto band = ranges::upper_bound(bands_, y, {}, &TimeBand::bottom);
    return y < plot.top() || y >= plot.bottom() || band == bands_.end() || band->top > y ? nullptr : &*band;
}

std::uint32_t TimeLayout::laneCount(std::uint32_t row, TimeTrack track) const {
    if (track == TimeTrack::strip) return outline_->isSequence ? 0 : 1;
    return track == TimeTrack::thin ? outline_->rows[row].thinLanes : outline_->rows[row].lanes;
}

QRectF TimeLayout::laneBox(TimeLane first, std::uint32_t lanes) const {
    const TimeBand& band = bandOf(first.row);
    const TimeRow& row = outline_->rows[first.row];
    const auto across = [&](double top, double bottom) {
        return QRectF(plot.left(), std::round(top), plot.width(), std::round(bottom) - std::round(top));
    };
    if (band.isGroup || row.isNote) return across(band.top + 1, band.bottom() - 1);
    // The padding gives way before names in bars do.
    const double wanted = (lineHeight + 4) * (hasThin ? 1.45 : 1) * std::max(1u, row.lanes);
    double padding =
        std::max(std::min(4.0, std::round(band.height * 0.15)), std::min(band.height - wanted, pitch * (hasThin ? 0.2 : 0.42)));
    if (outline_->isSequence) padding = std::max(padding, band.height - kSequenceBarHeight);
    if (outline_->hasWideStrips) padding = std::max(padding, std::round(band.height * 0.28));
    const double inner = band.height - padding;
    double top = band.top + padding * (hasThin || outline_->hasWideStrips ? 0.3 : 0.5), height = inner;
    if (first.track == TimeTrack::strip) {
        top += inner + (padding >= 6 ? 1 : 0);
        return across(
            top, top + std::clamp(padding * (outline_->hasWideStrips ? 0.45 : 0.5), 1.0, outline_->hasWideStrips ? 7.0 : 3.0));
    }
    if (hasThin) {
        height = inner * (first.track == TimeTrack::thin ? 0.28 : 0.67);
        if (first.track == TimeTrack::main) top += inner - height;
    }
    const std::uint32_t count = std::max(1u, laneCount(first.row, first.track)), end = std::min(count, first.lane + lanes);
    const double lane = height / count, gap = end == count || lane < 4 ? 0 : lane < 24 ? 1 : 2;
    return across(top + first.lane * lane, top + end * lane - gap);
}

std::optional<TimeLane> TimeLayout::laneAt(double y) const {
    const TimeBand* band = bandAt(y);
    if (band == nullptr || band->isGroup) return std::nullopt;
    for (const TimeTrack track : {TimeTrack::main, TimeTrack::thin}) {
        const std::uint32_t count = laneCount(band->index, track);
        const QRectF box = laneBox({band->index, 0, track}, count);
        if (y >= box.top() && y < box.bottom() && count > 0)
            return TimeLane{band->index,
                            std::min(count - 1, static_cast<std::uint32_t>((y + 0.49 - box.top()) / box.height() * count)),
                            track};
    }
    return std::nullopt;
}

QRectF TimeLayout::boxOf(const TimeBar& bar, BarShape shape) const {
    if (bar.place.row >= bandOfRow_.size() || bar.end < scale.begin || bar.begin > scale.end) return {};
    QRectF box = laneBox(bar.place, bar.lanes);
    const double left = std::round(scale.x(std::max(bar.begin, scale.begin))),
                 right = std::round(scale.x(std::min(bar.end, scale.end)));
    if (shape == BarShape::triangle || shape == BarShape::cross) {
        const double side = outline_->rows[bar.place.row].isNote ? 10 : 7;
        const double bottom = outline_->rows[bar.place.row].isNote ? box.center().y() + side / 2 : box.bottom();
        return bottom - side < plot.top() || bottom > plot.bottom() ? QRectF() : QRectF(left - 5, bottom - side, 10, side);
    }
    if (bar.inlay != BarInlay::none) {
        const double edge = bar.inlay == BarInlay::inset ? std::round(box.height() / 4) : 0;
        return QRectF(left, box.top() + edge, right - left, box.height() - 2 * edge) & plot;
    }
    const double seam = right - left >= 4 && !outline_->isSequence && shape != BarShape::slim ? 1 : 0;
    box = QRectF(left, box.top(), std::max(1.0, right - left - seam), box.height());
    if (shape == BarShape::slim) {
        const double height = std::clamp(std::round(box.height() / 4), 1.0, 6.0);
        box = QRectF(left, std::round(box.center().y() - height / 2), box.width(), height);
    }
    return box & plot.adjusted(0, 0, 1, 0);
}

}  // namespace loom
