// Where the texts of a scene stand. A text without room is left out whole.
#include <algorithm>
#include <cmath>

#include <QFontMetricsF>

#include "app/views/canvas/paint_helpers.h"
#include "app/views/timecanvas/time_scene.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr std::size_t kMaxNames = 500;  // the most bars whose names are measured
constexpr double kPlatePadding = 7, kFlagStem = 9, kFlagOverhang = 6;

double widthIn(const QFont& font, const QString& text) { return std::ceil(QFontMetricsF(font).horizontalAdvance(text)); }

// The shifts that put all flags side by side; all zero if that is impossible.
std::vector<double> flagShifts(const std::vector<QRectF>& flags, double width) {
    constexpr double kGap = 5;
    std::vector<std::size_t> order;
    for (std::size_t i = 0; i < flags.size(); ++i)
        if (!flags[i].isEmpty()) order.push_back(i);
    stableSort(order, {}, [&](std::size_t i) { return flags[i].center().x(); });
    std::vector<double> shifts(flags.size());
    double edge = kGap;
    for (const std::size_t i : order) {  // first push all flags to the left
        const double most = flags[i].width() / 2 - kFlagOverhang;
        shifts[i] = std::max(-most, edge - flags[i].left());
        if (shifts[i] > most) return std::vector<double>(flags.size());
        edge = flags[i].right() + shifts[i] + kGap;
    }
    edge = width - kGap;
    for (std::size_t n = order.size(); n-- > 0;) {  // then move them back towards their stems
        const std::size_t i = order[n];
        shifts[i] = std::max(shifts[i], std::min(0.0, edge - flags[i].right()));
        edge = flags[i].left() + shifts[i] - kGap;
    }
    return shifts;
}

// Whether a flag, once shifted, covers another or stands above the line of another.
bool areCrowded(const std::vector<QRectF>& flags, const std::vector<double>& shifts) {
    for (std::size_t i = 0; i < flags.size(); ++i)
        for (std::size_t j = 0; j < flags.size() && !flags[i].isEmpty(); ++j) {
            if (i == j || flags[j].isEmpty()) continue;
            const QRectF flag = flags[i].translated(shifts[i], 0);
            if (flag.intersects(flags[j].translated(shifts[j], 0)) || flag.contains(flags[j].center())) return true;
        }
    return false;
}

// The widest part of a bar between its inlays, which follow it in order of time.
QRectF widestStretchOf(const std::vector<TimeScene::PlacedBar>& bars, std::size_t bar) {
    const QRectF& whole = bars[bar].box;
    QRectF widest(whole.topLeft(), QSizeF(0, whole.height()));
    double left = whole.left();
    const auto endAt = [&](double right) {
        if (right - left > widest.width()) widest = {left, whole.top(), right - left, whole.height()};
    };
    for (std::size_t i = bar + 1; i < bars.size() && bars[i].bar.inlay != BarInlay::none; ++i) {
        endAt(bars[i].box.left());
        left = bars[i].box.right();
    }
    endAt(whole.right());
    return widest;
}

class LabelPlacer {
public:
    explicit LabelPlacer(TimeScene& scene) : scene_(scene), layout_(scene.layout) {}
    void placeHeadLabels();
    void placeCallouts();
    void placeNames();

private:
    bool placeNameInside(std::size_t bar, const QStringList& candidates);
    void placeNameOutside(std::size_t bar, const QString& name);
    void placeRemark(std::size_t bar, double nameEnd);
    bool placeCalloutAbove(const TimeCallout& callout, QPointF origin);
    // Reserves the first of the boxes that is free, moved into the picture; empty if none is.
    QRectF claim(std::initializer_list<QRectF> boxes);

    TimeScene& scene_;
    const TimeLayout& layout_;
    std::vector<QRectF> claimed_;
};

QRectF LabelPlacer::claim(std::initializer_list<QRectF> boxes) {
    for (QRectF box : boxes) {
        const double lastLeft = layout_.size.width() - 3 - box.width();
        if (lastLeft < 3 || box.top() < 0) continue;
        box.moveTopLeft({std::round(std::clamp(box.left(), 3.0, lastLeft)), std::round(box.top())});
        if (ranges::any_of(claimed_, [&](const QRectF& other) { return other.intersects(box); })) continue;
        claimed_.push_back(box.adjusted(-3, 0, 3, 0));
        return box;
    }
    return {};
}

void LabelPlacer::placeHeadLabels() {
    const double height = layout_.lineHeight + kPlatePadding;
    const double lower = layout_.plot.top() - height - 1, upper = lower - height - 1;
    const double flagTop = layout_.isRoomy ? lower - kFlagStem : lower;
    const auto plate = [&](double middle, double top, const QString& text) {
        const double width = widthIn(layout_.boldFont, text) + 18;
        return QRectF(middle - width / 2, top, width, height);
    };
    if (const std::optional<TimeEnds>& ends = scene_.source.outline().ends) {
        const double thin = layout_.scale.x(ends->thin), main = layout_.scale.x(ends->main);
        const auto beside = [&](double x, const QString& text, const QFont& font, bool isLater) {
            const double width = widthIn(font, text) + 2;
            const QRectF above(x - width + 4, upper + 5, width, height - 5), left(x - width - 7, lower, width, height);
            if (isLater) return claim({above, left});
            const double free = scene_.differenceLabel.isEmpty() ? x : std::min(x, scene_.differenceLabel.left());
            return claim({left.translated(free - x, 0), above});
        };
        if (layout_.shows(ends->thin) && layout_.shows(ends->main) && !ends->difference.isEmpty()) {
            QRectF box = plate((thin + main) / 2, lower, ends->difference);
            if (box.width() + 6 > std::abs(main - thin)) box.moveRight(std::min(thin, main) - 5);
            scene_.differenceLabel = claim({box});
        }
        if (layout_.shows(ends->main)) scene_.mainEndLabel = beside(main, ends->mainText, layout_.boldFont, main >= thin);
        if (layout_.shows(ends->thin)) scene_.thinEndLabel = beside(thin, ends->thinText, layout_.font, main < thin);
    }
    for (const TimeMark& mark : scene_.source.marks(layout_.scale)) scene_.marks.push_back({mark, {}});
    std::vector<QRectF> flags;
    std::vector<double> shifts;
    const auto measureFlags = [&] {
        flags.clear();
        for (const auto& [mark, flag] : scene_.marks)
            flags.push_back(mark.text.isEmpty() ? QRectF() : plate(layout_.scale.x(mark.at), flagTop, mark.text));
        shifts = flagShifts(flags, layout_.size.width());
    };
    measureFlags();
    if (areCrowded(flags, shifts)) {
        for (auto& [mark, flag] : scene_.marks)
            if (!mark.brief.isEmpty()) mark.text = mark.brief;
        measureFlags();
    }
    for (std::size_t i = 0; i < flags.size(); ++i) {
        if (flags[i].isEmpty()) continue;
        const QRectF flag = flags[i], raised = flag.translated(0, upper - flagTop);
        const QPointF aside(flag.width() / 2 - kFlagOverhang, 0);
        scene_.marks[i].flag = claim({flag.translated(shifts[i], 0), flag, flag.translated(-aside), flag.translated(aside),
                                      raised, raised.translated(-aside), raised.translated(aside)});
    }
    for (const TimeRegion& region : scene_.source.outline().regions) {
        const Time begin = std::max(region.begin, layout_.scale.begin), end = std::min(region.end, layout_.scale.end);
        const QRectF box = plate((layout_.scale.x(begin) + layout_.scale.x(end)) / 2, flagTop, region.text);
        scene_.regionLabels.push_back(
            begin > end ? QRectF() : claim({box, box.translated(-box.width() / 2, 0), box.translated(box.width() / 2, 0)}));
    }
}

void LabelPlacer::placeCallouts() {
    if (!layout_.isRoomy) return;
    for (const TimeCallout& callout : scene_.source.callouts(layout_.scale)) {
        const double middle = layout_.laneBox({callout.row}, layout_.laneCount(callout.row, TimeTrack::main)).center().y();
        if (middle < layout_.plot.top() || middle > layout_.plot.bottom()) continue;
        const double x = layout_.scale.x(callout.at);
        const double full = std::max(widthIn(layout_.boldFont, callout.title), widthIn(layout_.font, callout.text));
        const bool isBrief = layout_.bandOf(callout.row).height < 2 * layout_.lineHeight + 14 || full > layout_.plot.width() / 2;
        QRectF box(x + 10, 0, (isBrief ? widthIn(layout_.boldFont, callout.brief) : full) + 20,
                   (isBrief ? 1 : 2) * layout_.lineHeight + 10);
        box.moveTop(std::max(layout_.plot.top(), std::min(middle - box.height() / 2, layout_.plot.bottom() - box.height())));
        if (box.right() > layout_.plot.right()) box.moveRight(layout_.plot.right() - 4);
        const auto isFree = [&](double at) { return scene_.source.isDown(callout.row, layout_.scale.time(at)); };
        const bool hidesBars = layout_.bandOf(callout.row).isGroup || !isFree(box.left()) || !isFree(box.right());
        if ((hidesBars && placeCalloutAbove(callout, {x, middle})) || box.left() < layout_.plot.left()) continue;
        if (box = claim({box}); !box.isEmpty()) scene_.callouts.push_back({callout, box, isBrief, box});
    }
}

// Places the callout as one line beside the flag of its moment, a line higher, or at the right edge.
bool LabelPlacer::placeCalloutAbove(const TimeCallout& callout, QPointF origin) {
    const double height = layout_.lineHeight + kPlatePadding, width = widthIn(layout_.boldFont, callout.brief) + 20;
    QRectF flag(origin.x(), layout_.plot.top() - height - 1 - kFlagStem, 0, height);
    for (const TimeScene::PlacedMark& placed : scene_.marks)
        if (placed.mark.at == callout.at && !placed.flag.isEmpty()) flag = placed.flag;
    const QRectF right(flag.right() + 5, flag.top(), width, height), left(flag.left() - 5 - width, flag.top(), width, height);
    const QPointF up(0, layout_.plot.top() - 2 * height - 2 - flag.top());
    const QRectF corner(layout_.plot.right() - width, flag.top(), width, height);
    const QRectF box = claim({right, left, right.translated(up), left.translated(up), corner});
    if (!box.isEmpty()) scene_.callouts.push_back({callout, box, true, QRectF(origin, QSizeF(1, 1))});
    return !box.isEmpty();
}

void LabelPlacer::placeNames() {
    const TimeOutline& outline = scene_.source.outline();
    const bool roomAbove = outline.isSequence && layout_.pitch >= 25 + 1.4 * layout_.lineHeight;
    std::size_t measured = 0;
    for (std::size_t i = 0; i < scene_.bars.size() && measured < kMaxNames; ++i) {
        const auto& [bar, box] = scene_.bars[i];
        const BarShape shape = scene_.looks[bar.look].shape;
        if (shape == BarShape::slim || bar.place.track != TimeTrack::main || bar.inlay != BarInlay::none) continue;
        const bool mayBeInside = box.width() >= 16 && box.height() >= layout_.lineHeight - 3;
        const bool mayBeOutside = shape == BarShape::triangle ? outline.rows[bar.place.row].isNote
                                                              : roomAbove && (box.width() >= 6 || scene_.bars.size() < 100);
        if (!mayBeInside && !mayBeOutside) continue;
        ++measured;
        const QStringList candidates = scene_.source.namesOf(bar);
        if (candidates.isEmpty() || (mayBeInside && placeNameInside(i, candidates))) continue;
        if (mayBeOutside) placeNameOutside(i, candidates.back());
    }
}

bool LabelPlacer::placeNameInside(std::size_t bar, const QStringList& candidates) {
    // The part above has the name; here it would hide the checkpoints, which follow their bar.
    if (scene_.bars[bar].bar.joinsAbove && layout_.hasThin && bar + 1 < scene_.bars.size() &&
        scene_.looks[scene_.bars[bar + 1].bar.look].shape == BarShape::triangle)
        return false;
    const QRectF room = widestStretchOf(scene_.bars, bar);
    const bool isSequence = scene_.source.outline().isSequence;
    for (const QString& name : candidates) {
        if (!mayFit(name, 0.8 * layout_.lineHeight, room.width())) continue;
        for (const QFont* font : {isSequence ? &layout_.boldFont : &layout_.largeFont, &layout_.font, &layout_.smallFont}) {
            if (font == &layout_.font && room.height() < layout_.lineHeight + 2) continue;
            if (font == &layout_.largeFont && room.height() < 2.2 * layout_.lineHeight) continue;
            QRectF box(0, 0, widthIn(*font, name) + 2, std::min(room.height(), QFontMetricsF(*font).height()));
            if (box.width() + (isSequence || font == &layout_.largeFont || scene_.bars[bar].bar.doubleEdge ? 12 : 2) >
                room.width())
                continue;
            box.moveCenter(room.center());
            if (isSequence) box.moveLeft(room.left() + 8);
            if (ranges::none_of(scene_.callouts,
                                [&](const TimeScene::PlacedCallout& callout) { return callout.box.intersects(box); }))
                scene_.names.push_back({bar, name, box, font, true});
            placeRemark(bar, box.right());
            return true;
        }
    }
    return false;
}

void LabelPlacer::placeRemark(std::size_t bar, double nameEnd) {
    const std::optional<BarRemark> remark = scene_.source.remarkOn(scene_.bars[bar].bar);
    if (!remark) return;
    const QRectF& room = scene_.bars[bar].box;
    const QRectF box(std::max(nameEnd + 12, layout_.scale.x(remark->from)), room.top() + 1,
                     widthIn(layout_.font, remark->text) + 2, room.height() - 2);
    if (box.right() + 2 <= room.right()) scene_.names.push_back({bar, remark->text, box, &layout_.font, true});
}

// The name goes beside an instant, or above a bar.
void LabelPlacer::placeNameOutside(std::size_t bar, const QString& name) {
    const QRectF& room = scene_.bars[bar].box;
    const bool isInstant = scene_.looks[scene_.bars[bar].bar.look].shape == BarShape::triangle;
    const QFont* font = isInstant ? &layout_.smallFont : &layout_.boldFont;
    QRectF box(room.right() + 3, room.center().y() - layout_.lineHeight / 2, widthIn(*font, name) + 2, layout_.lineHeight);
    if (!isInstant) box.moveBottomRight({std::max(room.right(), layout_.plot.left() + box.width()), room.top() - 1});
    if (isInstant &&
        (box.right() > layout_.plot.right() || (bar + 1 < scene_.bars.size() && scene_.bars[bar + 1].box.intersects(box))))
        return;
    if (box = claim({box}); !box.isEmpty()) scene_.names.push_back({bar, name, box, font, false});
}

}  // namespace

void placeTimeLabels(TimeScene& scene) {
    LabelPlacer placer(scene);
    placer.placeHeadLabels();
    placer.placeCallouts();
    placer.placeNames();
}

}  // namespace loom
