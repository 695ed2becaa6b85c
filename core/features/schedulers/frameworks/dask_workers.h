// Dask's view of its workers: who is alive, who has too little to do, who has too much, and who would start a task first.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "core/features/schedulers/frameworks/dask_ledger.h"
#include "core/schedule/online/request_classes.h"

namespace loom {

enum class DaskStanding : std::uint8_t { away, idle, busy, saturated };

class DaskWorkers {
public:
    using Assigned = std::map<std::pair<TaskId, std::uint64_t>, TaskId>;  // by the smallest task of the request class, then by when

    DaskWorkers(const TaskGraph& graph, std::size_t nodes, double bandwidth);

    // Before every use in an instant, or whenever the view has changed. `paused` workers are not up, but count and may be robbed.
    void look(const View& view, std::span<const NodeId> paused = {});
    void add(TaskId task, NodeId node);
    void remove(TaskId task, NodeId node);
    // From now on a worker keeps its standing until a task comes to it or leaves it, as in distributed, or until mark(). Else the
    // standing is judged whenever it is asked for. The ledger must get news.
    void keepMarks() { marks_.resize(assigned_.size()); }
    [[nodiscard]] bool keepsMarks() const { return !marks_.empty(); }
    void mark(NodeId node);
    // News of an attempt that committed.
    void learn(TaskId task, NodeId node, double seconds);

    [[nodiscard]] const std::vector<NodeId>& live() const { return live_; }
    [[nodiscard]] bool isLive(NodeId node) const { return view_->nodes[node.index()].up; }
    // The live ones, then the paused ones.
    [[nodiscard]] const std::vector<NodeId>& members() const { return members_; }
    [[nodiscard]] std::size_t totalThreads() const { return totalThreads_; }  // of the members
    [[nodiscard]] std::size_t threads(NodeId node) const { return view_->estimate.platform().lanes(node); }
    [[nodiscard]] std::size_t processing(NodeId node) const { return assigned_[node.index()].size(); }
    // Tasks assigned to the node, first assigned first.
    [[nodiscard]] std::vector<TaskId> tasksOf(NodeId node) const { return tasksFor(node, {}); }
    // The same without the request classes that none of `thieves` can run, unless `thieves` is empty.
    [[nodiscard]] std::vector<TaskId> tasksFor(NodeId node, std::span<const NodeId> thieves) const;
    [[nodiscard]] const Assigned& assigned(NodeId node) const { return assigned_[node.index()]; }
    [[nodiscard]] const TaskGraph& graph() const { return view_->estimate.graph(); }
    [[nodiscard]] DaskLedger& ledger() { return ledger_; }

    // s of work a thread has on average.
    [[nodiscard]] double averageOccupancy();
    [[nodiscard]] bool isIdle(NodeId node, double average);
    [[nodiscard]] DaskStanding standing(NodeId node, double average) { return marks_.empty() ? judge(node, average) : marks_[node.index()]; }
    // Live workers that are idle, lowest first.
    [[nodiscard]] std::vector<NodeId> idle();
    // Of `pool` the one of smallest objective that can run the task, ties to the first; none() if none can.
    [[nodiscard]] NodeId best(TaskId task, const std::vector<NodeId>& pool);

private:
    [[nodiscard]] DaskStanding judge(NodeId node, double average);
    [[nodiscard]] bool canRun(TaskId task, NodeId node) const;
    [[nodiscard]] Assigned::key_type keyOf(TaskId task);

    const View* view_ = nullptr;
    DaskLedger ledger_;
    std::vector<NodeId> live_, members_;
    std::size_t totalThreads_ = 0;
    std::optional<RequestClasses> classes_;  // made for the first task that is not plain
    std::vector<Assigned> assigned_;         // by node
    std::vector<std::uint64_t> when_;        // by task
    std::uint64_t next_ = 0;
    std::vector<DaskStanding> marks_;  // by node; empty: none are kept
};

}  // namespace loom
