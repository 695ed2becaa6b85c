#include "app/views/timecanvas/time_pointer.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <utility>

#include "app/common/picture/fault_request.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/canvas/fault_menu.h"
#include "app/views/timecanvas/time_canvas.h"
#include "app/views/timecanvas/time_scene.h"
#include "core/base/ranges.h"

namespace loom {

std::optional<TimeArrow> TimePointer::uncoveredArrowAt(QPointF position) const {
    const std::optional<TimeBar> bar = view_.scene().barAt(position);
    return bar && view_.scene().looks[bar->look].shape != BarShape::slim ? std::nullopt : view_.scene().arrowAt(position);
}

Selection TimePointer::at(QPointF position) const {
    if (const std::optional<TimeArrow> arrow = uncoveredArrowAt(position)) return arrow->thing;
    if (const std::optional<TimeBar> bar = view_.scene().barAt(position)) return view_.source().thingOf(*bar);
    const TimeBand* band = view_.scene().layout.bandAt(position.y());
    return band == nullptr || band->isGroup ? Selection() : view_.source().outline().rows[band->index].thing;
}

QString TimePointer::tipAt(QPointF position, const QStringList& totals) const {
    const TimeOutline& outline = view_.source().outline();
    const QChar newline = QLatin1Char('\n');
    if (outline.rows.empty()) return {};
    if (const std::optional<Bookmark> bookmark = view_.bookmarkAt(position))
        return labelled(momentText(bookmark->at), bookmark->name);
    if (gripAt(position) == Grip::minimap) return tr("The whole run. Drag to move the visible part.");
    if (view_.scene().layout.axis.contains(position))
        return (totals + QStringList(tr("Drag to move through time. Shift-drag marks an interval and shows its totals.")))
            .join(newline);
    // The symbol of an instant has priority over the line of the failure that caused it.
    if (const std::optional<TimeBar> bar = view_.scene().barAt(position); bar && bar->begin == bar->end)
        return view_.source().describe(*bar);
    if (const TimeMark* mark = view_.markAt(position))
        return gripAt(position) == Grip::mark ? mark->text + newline + tr("Drag to move it.") : mark->text;
    for (const TimeScene::PlacedCallout& placed : view_.scene().callouts)
        if (placed.box.contains(position)) return placed.callout.title + newline + placed.callout.text;
    if (const std::optional<TimeArrow> arrow = uncoveredArrowAt(position)) return view_.source().describe(*arrow);
    if (const std::optional<TimeBar> bar = view_.scene().barAt(position)) return view_.source().describe(*bar);
    const TimeBand* band = view_.scene().layout.bandAt(position.y());
    if (band == nullptr) return {};
    if (!band->isGroup && (outline.rows[band->index].isCurve || outline.rows[band->index].isChart))
        return view_.source().describeCurve(band->index, view_.timeAt(position.x()));
    if (!band->isGroup)
        return outline.rows[band->index].thing.empty() ? outline.rows[band->index].name : canvas_.describe(at(position));
    const Time time = view_.timeAt(position.x());
    GroupLoad load;
    const TimeScale column{time, view_.timeAt(position.x() + 2) + Time::fromNanoseconds(1)};
    view_.source().load(band->index, column, {&load, 1});
    QStringList lines{labelled(outline.groups[band->index].name, outline.groups[band->index].detail),
                      tr("%1 busy at %2").arg(percentText(100 * static_cast<double>(load.busy), 0), momentText(time))};
    for (const TimeLayer& layer : view_.source().layers(band->index, column, 1))
        if (layer.shares.front() > 0)
            lines << labelled(layer.name, percentText(100 * static_cast<double>(layer.shares.front()), 0));
    return lines.join(newline);
}

// The target is the row's node with the bar's task, a group's rack or node, or the subject of a bar in a note row.
FaultRequest TimePointer::faultTargetAt(QPointF position) const {
    const TimeBand* band = view_.scene().layout.bandAt(position.y());
    const TimeOutline& outline = view_.source().outline();
    if (band == nullptr) return {};
    if (!band->isGroup && outline.rows[band->index].isNote) return faultTargetOf(state_, at(position));
    const TimeRow& row = band->isGroup ? *ranges::find(outline.rows, band->index, &TimeRow::group) : outline.rows[band->index];
    FaultRequest target = faultTargetOf(state_, row.thing);
    target.task = at(position).task();
    if (!band->isGroup || !target.node.valid()) return target;
    for (const FaultRequest::Reach reach : {FaultRequest::Reach::rack, FaultRequest::Reach::node}) {
        target.reach = reach;
        const std::string name = nameInReach(*state_.run()->scenario->platform, target.node, reach);
        if (state_.nameOf(name) == outline.groups[band->index].name) return target;
    }
    return {};
}

// The time under the pointer, or the cursor's time on a row's name and on the cursor's line.
Time TimePointer::faultTimeAt(QPointF position) const {
    const TimeLayout& now = view_.scene().layout;
    const bool atCursor = position.x() < now.plot.left() || std::abs(position.x() - now.scale.x(state_.cursor())) <= 4;
    return atCursor ? state_.cursor() : view_.roundTimeAt(position.x());
}

TimePointer::Grip TimePointer::gripAt(QPointF position) const {
    const TimeLayout& now = view_.scene().layout;
    if (view_.source().outline().rows.empty() || view_.bookmarkAt(position)) return Grip::none;
    if (now.minimap.contains(position) && view_.minimapScale()) return Grip::minimap;
    if (const TimeMark* mark = view_.markAt(position); marksMovable_ && mark != nullptr && mark->handle) return Grip::mark;
    if (position.x() < now.plot.left() - TimeViewport::kGripReach) return Grip::none;
    const bool isOnCursor = std::abs(now.scale.x(state_.cursor()) - position.x()) < TimeViewport::kGripReach;
    return isOnCursor || position.y() >= now.plot.bottom() ? Grip::cursor : Grip::none;
}

bool TimePointer::pressed(const CanvasPointer& pointer) {
    grip_ = pointer.modifiers.testFlag(Qt::ShiftModifier) && state_.run() ? Grip::interval : gripAt(pointer.position);
    if (grip_ == Grip::mark) {
        grippedMark_ = *view_.markAt(pointer.position);
    } else if (pointer.position.y() >= view_.scene().layout.plot.bottom()) {
        dragMoved(pointer);
    }
    return grip_ != Grip::none;
}

void TimePointer::dragMoved(const CanvasPointer& pointer) {
    const double x = pointer.position.x();
    switch (grip_) {
        case Grip::none:
            return;
        case Grip::cursor:
            return state_.setCursor(view_.timeAt(x));
        case Grip::minimap:
            if (const std::optional<TimeScale> whole = view_.minimapScale())
                view_.centreOn(whole->time(std::clamp(x, whole->left, whole->right)));
            return;
        case Grip::interval: {
            const Time from = view_.roundTimeAt(pointer.origin.x()), to = view_.roundTimeAt(x);
            return state_.setInterval(from == to ? std::nullopt
                                                 : std::optional(TimeInterval{std::min(from, to), std::max(from, to)}));
        }
        case Grip::mark: {
            view_.hold();
            const Time to = view_.roundTimeAt(view_.scene().layout.scale.x(grippedMark_.at) + x - pointer.origin.x());
            canvas_.update();
            if (std::exchange(draggedTo_, to).value_or(grippedMark_.at) != to)
                emit canvas_.markMoved(grippedMark_.handle.value_or(0), to, false);
        }
    }
}

void TimePointer::dragEnded(bool cancelled) {
    assert(grip_ == Grip::mark || !draggedTo_);
    if (grip_ == Grip::interval && cancelled) state_.setInterval(std::nullopt);
    if (grip_ != Grip::mark) return;
    const Time to = std::exchange(draggedTo_, std::nullopt).value_or(grippedMark_.at);
    view_.release();
    emit canvas_.markMoved(grippedMark_.handle.value_or(0), cancelled ? grippedMark_.at : to, true);
}

}  // namespace loom
