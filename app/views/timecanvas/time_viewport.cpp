#include "app/views/timecanvas/time_viewport.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <utility>

#include <QLocale>

#include "app/views/canvas/pixels.h"
#include "app/views/canvas/time_range.h"
#include "app/views/timecanvas/time_plot.h"
#include "core/base/ranges.h"

namespace loom {

void TimeViewport::refresh() {
    // A different number of rows resets the open groups and the row height.
    if (const auto rows = ranges::count(source_->outline().rows, false, &TimeRow::isNote);
        std::exchange(knownRows_, rows) != rows)
        options_ = {.showsAxis = options_.showsAxis, .showsLegend = options_.showsLegend, .leastGutter = options_.leastGutter};
    dropScene();
}

void TimeViewport::setSource(const TimeSource* source) {
    source_ = source;
    dropScene();
}

void TimeViewport::dropScene() {
    scene_.reset();
    canvas_.update();
}

void TimeViewport::setAxisShown(bool shown) {
    options_.showsAxis = shown;
    dropScene();
}

void TimeViewport::setPaneGutter(double gutter, double usualTime) {
    options_.usualTime = usualTime;
    options_.leastGutter = gutter;
    options_.showsLegend = false;
    dropScene();
}

void TimeViewport::toggleGroup(std::uint32_t group) {
    assert(group < source_->outline().groups.size());
    if (options_.openGroups.erase(group) == 0) options_.openGroups.insert(group);
    dropScene();
}

void TimeViewport::revealRow(std::uint32_t row) {
    assert(row < source_->outline().rows.size());
    if (const TimeBand band = layoutFor(canvas_.size()).bandOf(row); band.isGroup) toggleGroup(band.index);
    const TimeLayout now = layoutFor(canvas_.size());
    const TimeBand& band = now.bandOf(row);
    scrollBy(std::min(band.top - now.plot.top(), std::max(0.0, band.bottom() - now.plot.bottom())));
}

void TimeViewport::scrollBy(double pixels) {
    if (pixels == 0) return;
    options_.scroll = layoutFor(canvas_.size()).scroll + std::round(pixels);
    dropScene();
}

void TimeViewport::scaleRows(double factor) {
    const TimeLayout before = layoutFor(canvas_.size());
    options_.pitch = std::clamp(before.pitch * factor, 2.0, 120.0);
    options_.scroll = std::round(before.scroll * options_.pitch / before.pitch);
    dropScene();
}

void TimeViewport::zoomAt(QPointF position, double factor) {
    if (!state()->run() || heldRange_) return;
    const TimeScale scale = layoutFor(canvas_.size()).scale;
    state()->setRange(scale.begin, scale.end);
    zoomRange(*state(), 1 / factor, scale.time(std::clamp(position.x(), scale.left, scale.right)));
}

void TimeViewport::pan(QPointF pixels) {
    scrollBy(-pixels.y());
    if (pixels.x() == 0 || heldRange_) return;
    const TimeScale scale = layoutFor(canvas_.size()).scale;
    if (scale.begin > Time::zero() || scale.end < axisEnd(*state())) panRange(*state(), -pixels.x() / (scale.right - scale.left));
}

void TimeViewport::centreOn(Time time) {
    const TimeInterval range = shownRange();
    if (range.end > range.begin) panRange(*state(), (time - range.begin).seconds() / (range.end - range.begin).seconds() - 0.5);
}

void TimeViewport::fit() {
    options_.pitch = 0;
    options_.openGroups.clear();
    dropScene();
    state()->fitRange();
}

void TimeViewport::setFigureOptions(const FigureOptions& options) {
    for (const QString& group : options["open-groups"].split(',', Qt::SkipEmptyParts)) options_.openGroups.insert(group.toUInt());
    options_.mayGroup = options["rows"] != "all";
    if (const double pitch = options["row-height"].toDouble(); pitch >= 2 && pitch <= 120) options_.pitch = pitch;
    options_.scroll = options["scroll"].toInt();
    dropScene();
}

void TimeViewport::toggleGrouping() {
    options_.mayGroup = !options_.mayGroup;
    options_.pitch = 0;
    dropScene();
}

void TimeViewport::hold() {
    heldRange_ = shownRange();
    options_.heldAxis = scene().layout.axis.top();
}

void TimeViewport::release() {
    heldRange_.reset();
    options_.heldAxis = 0;
    dropScene();
}

void TimeViewport::paintPlot(QPainter& painter) {
    const TimeScene& shown = scene();
    if (!source_->outline().isSequence) return TimePlotPainter(painter, shown, state()->cursor()).paintPlot(raster_);
    if (std::exchange(plotIsStale_, false)) {
        if (const QSize pixels = canvas_.size() * shown.ratio; plot_.size() != pixels)
            plot_ = QImage(pixels, QImage::Format_RGB32);
        plot_.setDevicePixelRatio(shown.ratio);
        QPainter cached(&plot_);
        TimePlotPainter(cached, shown, state()->cursor()).paintPlot(raster_);
    }
    paintFrame(painter, canvas_.rect(), plot_, Theme::instance().colors().panel);
}

FigureOptions TimeViewport::figureOptions() const {
    FigureOptions options;
    QStringList groups;
    for (const std::uint32_t group : options_.openGroups) groups << QString::number(group);
    if (!groups.isEmpty()) options["open-groups"] = groups.join(',');
    if (!options_.mayGroup) options["rows"] = "all";
    if (options_.pitch > 0) options["row-height"] = QString::number(options_.pitch, 'g', QLocale::FloatingPointShortest);
    if (options_.scroll > 0) options["scroll"] = QString::number(qRound(options_.scroll));
    return options;
}

TimeInterval TimeViewport::shownRange() const {
    if (heldRange_) return *heldRange_;
    if (!state()->isFitted()) return {state()->rangeBegin(), state()->rangeEnd()};
    return {Time::zero(),
            std::max(axisEnd(*state()),
                     alignedCanvas_ && alignedWith_->state()->run() ? axisEnd(*alignedWith_->state()) : Time::zero())};
}

TimeLayout TimeViewport::layoutFor(QSizeF area, bool isFigure) const {
    TimeOptions options = options_;
    options.isFigure = isFigure;
    options.hasBookmarks = !isFigure && !state()->bookmarks().empty();
    constexpr double kNarrow = 400;  // in a narrower canvas the gutter is only as wide as the names
    if (area.width() < kNarrow && options.showsLegend) options.leastGutter = 0;
    if (alignedCanvas_ && !alignedWith_->source_->outline().rows.empty())
        options.leastGutter =
            std::max({options.leastGutter, TimeLayout::widestGutter(source_->outline(), canvas_.font(), area.width()),
                      TimeLayout::widestGutter(alignedWith_->source_->outline(), canvas_.font(), area.width())});
    return {*source_, options, shownRange(), area, canvas_.font()};
}

const TimeScene& TimeViewport::scene() const {
    if (!scene_ || scene_->layout.size != canvas_.size() || scene_->ratio != canvas_.devicePixelRatioF()) {
        scene_ = std::make_unique<TimeScene>(*source_, layoutFor(canvas_.size()), canvas_.devicePixelRatioF());
        plotIsStale_ = true;
    }
    return *scene_;
}

std::optional<std::uint32_t> TimeViewport::rowOf(const Selection& thing) const {
    const std::vector<TimeRow>& rows = source_->outline().rows;
    const auto found = thing.empty() ? rows.end() : ranges::find(rows, thing, &TimeRow::thing);
    if (found == rows.end()) return std::nullopt;
    return static_cast<std::uint32_t>(found - rows.begin());
}

Time TimeViewport::timeAt(double x) const {
    const TimeScale& scale = scene().layout.scale;
    return x >= scale.right ? scale.end : scale.time(std::max(x, scale.left));
}

// The roundest time within two pixels.
Time TimeViewport::roundTimeAt(double x) const {
    const double pixel = std::max(1.0, scene().layout.scale.nanosecondsPerPixel());
    const auto step = static_cast<std::int64_t>(std::pow(10, std::floor(std::log10(4 * pixel))));
    return Time::fromNanoseconds((timeAt(x) + Time::fromNanoseconds(step / 2)).nanoseconds() / step * step);
}

const TimeMark* TimeViewport::markAt(QPointF position) const {
    const TimeLayout& now = scene().layout;
    for (const auto& [mark, flag] : scene().marks) {
        const bool isOnLine = std::abs(now.scale.x(mark.at) - position.x()) <= kGripReach && position.y() < now.plot.bottom();
        if (flag.contains(position) || (isOnLine && !mark.text.isEmpty())) return &mark;
    }
    return nullptr;
}

std::optional<TimeScale> TimeViewport::minimapScale() const {
    const TimeLayout& now = scene().layout;
    const Time end = axisEnd(*state());
    if (now.minimap.isEmpty() || (now.scale.begin <= Time::zero() && now.scale.end >= end)) return std::nullopt;
    return TimeScale{Time::zero(), end, now.minimap.left(), now.minimap.right()};
}

std::vector<TimeViewport::BookmarkTag> TimeViewport::bookmarkTags() const {
    const TimeLayout& now = scene().layout;
    const std::vector<Bookmark>& all = state()->bookmarks();
    std::vector<BookmarkTag> tags;
    for (std::size_t i = 0; i < all.size() && !now.axis.isEmpty(); ++i) {
        if (!now.shows(all[i].at)) continue;
        const double left = std::round(now.scale.x(all[i].at)) - kPennantWidth / 2;
        const double limit =
            std::min<double>(canvas_.width(), i + 1 < all.size() ? now.scale.x(all[i + 1].at) - kPennantWidth : canvas_.width());
        const double named = kPennantWidth + std::ceil(QFontMetricsF(now.smallFont).horizontalAdvance(all[i].name)) + 8;
        const bool isNamed = now.isRoomy && !all[i].name.isEmpty() && left + named < limit;
        tags.push_back(
            {all[i], QRectF(left, now.axis.top() - now.lineHeight, isNamed ? named : kPennantWidth, now.lineHeight), isNamed});
    }
    return tags;
}

std::optional<Bookmark> TimeViewport::bookmarkAt(QPointF position) const {
    for (const BookmarkTag& tag : bookmarkTags())
        if (tag.box.adjusted(-2, 0, 2, 2).contains(position)) return tag.bookmark;
    return std::nullopt;
}

}  // namespace loom
