// What an online scheduler is shown of nodes and tasks, now or later, and what becomes of its answers.
#include <algorithm>
#include <utility>

#include "sim/coordinator/coordinator.h"

namespace loom {

// What has reached the scheduler by now, in the order it happened.
void Coordinator::hearLate(Time now) {
    for (; !lagged_.empty() && lagged_.front().at <= now; lagged_.pop_front())
        show(lagged_.front().node, lagged_.front().view, lagged_.front().devices, lagged_.front().apart);
    for (; !lateWords_.empty() && lateWords_.front().at <= now; lateWords_.pop_front()) {
        const LateWord& word = lateWords_.front();
        if (!word.ready.valid()) {
            news_.push_back(word.news);
            continue;
        }
        heard_[word.ready.index()] = true;
        ready_.add(word.ready);
    }
}

void Coordinator::askScheduler(Context& context) {
    hearLate(context.now());
    changed_ = false;
    if (committed_ == tasks_.size() || !hostUp_) return;
    if (!queues_ && !tells_ && ready_.empty()) return;
    if (!queues_ && bookings_.isShared() && bookings_.allowance(self_) == 0) return;  // it is asked when others leave something
    // A placement refused for want of room may find it elsewhere once the scheduler sees what the others took.
    while (askOnce(context) && !queues_ && !ready_.empty() && options_.viewDelay == Time::zero()) continue;
    planWake(context);
}

// True when some placements took effect and others were refused.
bool Coordinator::askOnce(Context& context) {
    placements_.clear();
    if (options_.log != nullptr) options_.log->moment(context.now());
    scheduler_.react(View{estimate_, context.now(), ready_.tasks(), views_, &data_, options_.seed, &open_, options_.progress, news_}, placements_,
                     options_.log);
    news_.clear();
    if (Progress::cancelled(options_.progress)) return false;  // the run ends before anything is placed
    if (const Error* error = scheduler_.failure()) {
        fail(error->text());
        return false;
    }
    std::size_t placed = 0;
    for (const Placement& placement : placements_) {
        const bool grouped = isGrouped(placement.task);
        if (grouped && row(placement.task).stage == Stage::placed && !queues_) continue;  // it came with another of its group
        Reason refused = check(placement);
        if (refused == Reason::none && grouped && !queues_) refused = placeGroup(placement, context);
        if (refused != Reason::none) {
            note(context, RecordKind::placementRefused, placement.task.value, placement.node.value,
                 static_cast<std::uint32_t>(refused));
            if (tells_) news_.push_back({TaskNews::What::refused, placement.task, placement.node});  // an answer, not late
            continue;
        }
        if (grouped && !queues_) {
            ++placed;
            continue;
        }
        if (row(placement.task).stage == Stage::placed) {
            move(placement.task, placement.node, context);
            continue;
        }
        ++placed;
        if (queues_) enqueue(placement.task, placement.node, context);
        else place(placement.task, seat_, context);
    }
    const auto isReady = [this](TaskId task) { return row(task).stage == Stage::ready; };
    if (grouped_) ready_.keepOnly(isReady);
    else ready_.remove(placements_, placed, isReady);
    return placed > 0 && placed < placements_.size();
}

// What nodes are used for reaches the scheduler by a timer where its view lags, else at once (useChanged).
void Coordinator::publishViews(Context& context) {
    for (const NodeId node : viewChanges_) {
        nodes_[node.index()].viewChanged = false;
        const std::span<const std::uint32_t> devices = holdings_.freeDevices(node);
        const std::span<const std::string_view> apart = holdings_.groupsOn(node);
        lagged_.push_back(LaggedView{context.now() + options_.viewDelay, node, viewOf(node), {devices.begin(), devices.end()}, {apart.begin(), apart.end()}});
    }
    viewChanges_.clear();
    context.request(Timer{kViewTimer, options_.viewDelay});
}

void Coordinator::show(NodeId node, const NodeView& view, std::span<const std::uint32_t> devices, std::span<const std::string_view> apart) {
    views_[node.index()] = view;
    if (!shownApart_.empty()) {
        shownApart_[node.index()].assign(apart.begin(), apart.end());
        views_[node.index()].apart = shownApart_[node.index()];
    }
    if (!devices.empty()) {
        std::vector<std::uint32_t>& shown = shownDevices_[node.index()];
        shown.assign(devices.begin(), devices.end());
        views_[node.index()].freeDevices = shown;
    }
    open_.set(node, view.up && view.freeCores > 0);
}

// A static plan is never looked at again, so nobody sees the views.
void Coordinator::useChanged(NodeId node) {
    if (static_) return;
    if (options_.viewDelay == Time::zero()) {
        if (holdings_.limited(node) || lined_) return show(node, viewOf(node), holdings_.freeDevices(node), holdings_.groupsOn(node));
        NodeView& view = views_[node.index()];
        view.up = nodes_[node.index()].up;
        view.freeCores = bookings_.freeLanes(node);
        view.queued = queues_ ? static_cast<std::uint32_t>(waiting_.waiting(node).size()) : 0;
        return open_.set(node, view.up && view.freeCores > 0);
    }
    if (!std::exchange(nodes_[node.index()].viewChanged, true)) viewChanges_.push_back(node);
}

NodeView Coordinator::viewOf(NodeId node) const {
    NodeView view{nodes_[node.index()].up, bookings_.freeLanes(node), holdings_.freeMemory(node)};
    if (queues_) view.queued = static_cast<std::uint32_t>(waiting_.waiting(node).size());
    if (lined_) {
        const std::size_t limit = queueLimit();
        view.freeCores = 0;
        for (std::uint32_t lane = 0; lane < lanes_.laneCount(node); ++lane)
            view.freeCores += static_cast<std::uint32_t>(limit - std::min(limit, lanes_.length(node, lane)));
    }
    return view;
}

}  // namespace loom
