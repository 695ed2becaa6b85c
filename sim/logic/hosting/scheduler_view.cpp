#include "sim/logic/hosting/scheduler_view.h"

#include <algorithm>
#include <utility>

#include "core/base/function.h"
#include "core/base/ranges.h"

namespace loom {

SchedulerView::SchedulerView(const TaskGraph& graph, std::size_t nodes, Truth truth, Time delay, bool byReports, bool wantsNews)
    : truth_(std::move(truth)),
      delay_(delay),
      late_(byReports || delay > Time::zero()),
      wantsNews_(wantsNews),
      nodes_(nodes),
      lists_(nodes),
      open_(nodes),
      ready_(graph.taskCount()),
      heard_(late_ ? graph.taskCount() : 0),
      isChanged_(nodes) {
    if (byReports) unreported_.emplace(graph, nodes);
    for (std::size_t n = 0; n < nodes; ++n) {
        nodeChanged(NodeId(n));
        if (delay_ == Time::zero()) continue;
        // The scheduler has not heard of any node yet.
        NodeView unknown = truth_(NodeId(n));
        unknown.up = false;
        show(NodeId(n), unknown);
    }
}

void SchedulerView::show(NodeId node, const NodeView& view) {
    totals_.remove(nodes_[node.index()]);
    totals_.add(view);
    NodeView& shown = nodes_[node.index()] = view;
    open_.set(node, view.up && view.freeCores > 0);
    if (view.freeDevices.empty() && view.apart.empty()) return;
    Lists& lists = lists_[node.index()];
    lists.devices.assign(view.freeDevices.begin(), view.freeDevices.end());
    lists.apart.assign(view.apart.begin(), view.apart.end());
    shown.freeDevices = lists.devices;
    shown.apart = lists.apart;
}

void SchedulerView::nodeChanged(NodeId node) {
    if (!late_) return show(node, truth_(node));
    if (unreported_) return show(node, unreported_->change(node, truth_(node)));
    if (!isChanged_.contains(node)) changed_.push_back(node);
    isChanged_.set(node, true);
}

void SchedulerView::addReadyLate(TaskId task, Time now) {
    heard_[task.index()] = false;
    if (!unreported_)
        lateNotices_.push_back({now + delay_, task, {}});
    else if (unreported_->isKnownReady(task))
        reportedReady_.push_back(task);
}

void SchedulerView::showReady(TaskId task) {
    heard_[task.index()] = true;
    ready_.add(task);
}

void SchedulerView::dropReady(const Function<bool(TaskId)>& stale) {
    ready_.keepOnly(std::not_fn(stale));
    ranges::erase_if(lateNotices_, [&](const LateNotice& notice) { return notice.ready.valid() && stale(notice.ready); });
    ranges::erase_if(reportedReady_, stale);
    if (unreported_) unreported_->forgetReady(stale);
}

void SchedulerView::tell(const TaskNews& news, Time now) {
    if (unreported_) return unreported_->add(news);
    if (!wantsNews_) return;
    if (late_)
        lateNotices_.push_back({now + delay_, TaskId::none(), news});
    else
        news_.push_back(news);
}

void SchedulerView::refuse(const Placement& placement) {
    if (wantsNews_) news_.push_back({TaskNews::What::refused, placement.task, placement.node});
}

void SchedulerView::publish(Time now) {
    for (const NodeId node : changed_) {
        isChanged_.set(node, false);
        const NodeView view = truth_(node);
        lateNodes_.push_back({now + delay_,
                              node,
                              view,
                              {{view.freeDevices.begin(), view.freeDevices.end()}, {view.apart.begin(), view.apart.end()}}});
    }
    changed_.clear();
}

void SchedulerView::catchUp(Time now) {
    for (; !lateNodes_.empty() && lateNodes_.front().at <= now; lateNodes_.pop_front()) {
        LateNode& late = lateNodes_.front();
        late.view.freeDevices = late.lists.devices;
        late.view.apart = late.lists.apart;
        show(late.node, late.view);
    }
    for (; !lateNotices_.empty() && lateNotices_.front().at <= now; lateNotices_.pop_front()) {
        const LateNotice& notice = lateNotices_.front();
        if (notice.ready.valid())
            showReady(notice.ready);
        else
            news_.push_back(notice.news);
    }
    for (const NodeReport& report : reports_) {
        unreported_->hear(report, reportedReady_);
        if (wantsNews_) news_.insert(news_.end(), report.news.begin(), report.news.end());
        nodeChanged(report.node);
    }
    reports_.clear();
    std::sort(reportedReady_.begin(), reportedReady_.end());
    for (const TaskId task : reportedReady_) showReady(task);
    reportedReady_.clear();
}

}  // namespace loom
