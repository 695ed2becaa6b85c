#include "core/features/schedulers/frameworks/dask_workers.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/schedule/terms_fit.h"

namespace loom {

DaskWorkers::DaskWorkers(const TaskGraph& graph, std::size_t nodes, double bandwidth)
    : ledger_(graph, nodes, bandwidth), assigned_(nodes), when_(graph.taskCount()) {}

void DaskWorkers::look(const View& view, std::span<const NodeId> paused) {
    view_ = &view;
    ledger_.look(view);
    live_.clear();
    for (const NodeId node : view.estimate.workers())
        if (isLive(node)) live_.push_back(node);
    members_ = live_;
    members_.insert(members_.end(), paused.begin(), paused.end());
    totalThreads_ = 0;
    for (const NodeId node : members_) totalThreads_ += threads(node);
    for (std::size_t n = 0; n < marks_.size(); ++n)
        if (isLive(NodeId(n)) == (marks_[n] == DaskStanding::away)) mark(NodeId(n));
}

void DaskWorkers::mark(NodeId node) {
    if (!marks_.empty()) marks_[node.index()] = judge(node, averageOccupancy());
}

DaskWorkers::Assigned::key_type DaskWorkers::keyOf(TaskId task) {
    if (view_->estimate.isPlain(task)) return {TaskId::none(), when_[task.index()]};
    if (!classes_) classes_.emplace(view_->estimate);
    return {classes_->smallestLike(task), when_[task.index()]};
}

void DaskWorkers::add(TaskId task, NodeId node) {
    when_[task.index()] = ++next_;
    assigned_[node.index()].emplace(keyOf(task), task);
    ledger_.charge(task, node);
    mark(node);
}

void DaskWorkers::remove(TaskId task, NodeId node) {
    if (assigned_[node.index()].erase(keyOf(task)) > 0) ledger_.discharge(task, node);
    mark(node);
}

void DaskWorkers::learn(TaskId task, NodeId node, double seconds) {
    ledger_.observe(view_->estimate.graph().kind(task), seconds);
    ledger_.store(task, node);
}

bool DaskWorkers::canRun(TaskId task, NodeId node) const {
    return view_->estimate.canRun(task, node) && (!view_->estimate.nearData(task).valid() || isNearData(*view_, task, node));
}

std::vector<TaskId> DaskWorkers::tasksFor(NodeId node, std::span<const NodeId> thieves) const {
    const Assigned& all = assigned(node);
    std::vector<TaskId> out;
    for (auto at = all.begin(), end = at; at != all.end(); at = end) {
        const TaskId smallest = at->first.first;
        end = all.upper_bound({smallest, next_});
        const auto runs = [&](NodeId thief) { return canRun(smallest, thief); };
        if (smallest.valid() && !thieves.empty() && ranges::none_of(thieves, runs)) continue;
        for (; at != end; ++at) out.push_back(at->second);
    }
    const auto earlier = [&](TaskId a, TaskId b) { return when_[a.index()] < when_[b.index()]; };
    if (!std::is_sorted(out.begin(), out.end(), earlier)) stableSort(out, earlier);
    return out;
}

double DaskWorkers::averageOccupancy() {
    double total = 0;
    if (marks_.empty())
        for (const NodeId node : members_) total += ledger_.occupancy(node);
    else
        total = ledger_.totalOccupancy();
    return totalThreads_ == 0 ? 0 : total / static_cast<double>(totalThreads_);
}

bool DaskWorkers::isIdle(NodeId node, double average) {
    return processing(node) < threads(node) || ledger_.occupancy(node) < static_cast<double>(threads(node)) * average / 2;
}

DaskStanding DaskWorkers::judge(NodeId node, double average) {
    if (!isLive(node)) return DaskStanding::away;
    if (isIdle(node, average)) return DaskStanding::idle;
    const auto p = static_cast<double>(processing(node));
    const auto n = static_cast<double>(threads(node));
    if (p <= n) return DaskStanding::busy;
    const double pending = ledger_.occupancy(node) * (p - n) / (p * n);
    return pending > 0.4 && pending > 1.9 * average ? DaskStanding::saturated : DaskStanding::busy;
}

std::vector<NodeId> DaskWorkers::idle() {
    std::vector<NodeId> out;
    const double average = averageOccupancy();
    for (const NodeId node : live_)
        if (standing(node, average) == DaskStanding::idle) out.push_back(node);
    return out;
}

NodeId DaskWorkers::best(TaskId task, const std::vector<NodeId>& pool) {
    NodeId best;
    std::pair<double, double> least;
    for (const NodeId node : pool) {
        if (!canRun(task, node)) continue;
        const std::pair<double, double> now = ledger_.objective(task, node);
        if (best.valid() && now >= least) continue;
        best = node;
        least = now;
    }
    return best;
}

}  // namespace loom
