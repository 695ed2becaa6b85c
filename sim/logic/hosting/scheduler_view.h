// What an online scheduler is shown of nodes and tasks: at once, a fixed delay later, or as reports of the nodes arrive.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "core/schedule/online/view_totals.h"
#include "core/schedule/scheduler.h"
#include "sim/logic/booking/lane_run.h"
#include "sim/logic/hosting/ready_line.h"
#include "sim/logic/hosting/unreported.h"

namespace loom {

class SchedulerView {
public:
    using Truth = Function<NodeView(NodeId)>;  // a node as it is now

    // `byReports` excludes a delay. The graph must outlive the view.
    SchedulerView(const TaskGraph& graph, std::size_t nodes, Truth truth, Time delay, bool byReports, bool wantsNews);

    [[nodiscard]] bool isLate() const { return late_; }

    // These functions report events to the view.
    void nodeChanged(NodeId node);
    // A faster nodeChanged(), for when the view is not delayed and only cores change.
    void coresChanged(NodeId node, bool up, std::uint32_t freeCores, std::uint32_t queued) {
        NodeView& view = nodes_[node.index()];
        totals_.remove(view);
        view.up = up;
        view.freeCores = freeCores;
        view.queued = queued;
        totals_.add(view);
        open_.set(node, up && freeCores > 0);
    }
    // The same for the nodes of a wide task, which have not gone up or down and have no queues.
    template <class FreeCoresOf>
    void coresChanged(Slots taskSlots, FreeCoresOf freeCoresOf) {
        std::uint64_t total = totals_.freeCores;
        for (const LaneRun& run : taskSlots) {
            NodeView& view = nodes_[run.node.index()];
            const std::uint32_t freeCores = freeCoresOf(run.node), before = std::exchange(view.freeCores, freeCores);
            if (!view.up) continue;
            total = total + freeCores - before;
            open_.set(run.node, freeCores > 0);
        }
        totals_.freeCores = total;
    }
    void addReady(TaskId task, Time now) { late_ ? addReadyLate(task, now) : ready_.add(task); }
    void dropReady(const Function<bool(TaskId)>& stale);
    void tell(const TaskNews& news, Time now);
    void refuse(const Placement& placement);

    // With a delay: nodes that changed are shown as they are now once it has passed.
    [[nodiscard]] bool hasChanges() const { return !changed_.empty(); }
    void publish(Time now);
    // Only for a view that is updated by reports.
    std::vector<NodeReport> takeReports() { return unreported_->takeReports(); }
    void hear(const NodeReport& report) { reports_.push_back(report); }
    // If the view is delayed, call this before the scheduler is asked.
    void catchUp(Time now);

    // What the scheduler sees.
    [[nodiscard]] std::span<const NodeView> nodes() const { return nodes_; }
    [[nodiscard]] const NodeSet& open() const { return open_; }
    [[nodiscard]] const ViewTotals& totals() const { return totals_; }
    [[nodiscard]] ReadyLine& ready() { return ready_; }
    [[nodiscard]] std::vector<TaskNews>& news() { return news_; }
    // Includes the tasks that the scheduler has not heard of yet.
    [[nodiscard]] std::size_t readyCount() const {
        return ready_.tasks().size() + (unreported_ ? unreported_->unknownReady() : 0);
    }
    // The task must be ready.
    [[nodiscard]] bool knowsReady(TaskId task) const { return !late_ || heard_[task.index()]; }

private:
    // What the spans of a NodeView show.
    struct Lists {
        std::vector<std::uint32_t> devices;
        std::vector<std::string_view> apart;
    };
    struct LateNode {
        Time at;
        NodeId node;
        NodeView view;
        Lists lists;
    };
    struct LateNotice {
        Time at;
        TaskId ready;  // none() if the entry is news
        TaskNews news;
    };
    void show(NodeId node, const NodeView& view);
    void addReadyLate(TaskId task, Time now);
    void showReady(TaskId task);

    Truth truth_;
    Time delay_;
    bool late_;
    bool wantsNews_;
    std::vector<NodeView> nodes_;
    std::vector<Lists> lists_;  // by node
    NodeSet open_;
    ViewTotals totals_;
    ReadyLine ready_;
    std::vector<TaskNews> news_;  // news since the scheduler was last asked
    std::vector<bool> heard_;     // by task, where the view is late

    std::vector<NodeId> changed_;  // nodes changed since publish()
    NodeSet isChanged_;
    std::deque<LateNode> lateNodes_;      // by time
    std::deque<LateNotice> lateNotices_;  // by time

    std::optional<Unreported> unreported_;
    std::vector<NodeReport> reports_;    // reports received since catchUp()
    std::vector<TaskId> reportedReady_;  // since catchUp()
};

}  // namespace loom
