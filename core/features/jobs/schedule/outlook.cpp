#include "core/features/jobs/schedule/outlook.h"

#include <algorithm>
#include <utility>

#include "core/schedule/online/view_totals.h"
#include "core/schedule/part_capacity.h"

namespace loom {

Outlook::Outlook(const NodesLeft& now, const QueueNodes& partitions, const AlikeNodes& alike)
    : now_(&now), partitions_(&partitions), alike_(&alike), stocks_(now.view().nodes.size()) {}

void Outlook::begin(TaskId task, std::uint32_t width, bool gang, std::uint32_t freeCores, std::uint32_t freeInPool) {
    const TaskGraph& graph = now_->view().estimate.graph();
    gang_ = gang;
    memory_ = gang ? 0 : graph.memory(task);
    device_ = gang ? std::string_view() : graph.accelerator(task);
    parts_ = gang ? width : graph.terms(task).parts;
    partsPerNode_ = gang ? 1 : graph.terms(task).partsPerNode;
    width_ = width;
    if (std::exchange(task_, task) != task) anyCore_ = gang || canUseAnyCore();
    allUp_ = totalsOf(now_->view()).nodesDown == 0;
    room_ = 0;
    cores_ = freeCores;
    poolCores_ = freeInPool;
    isReserved_ = byNodes_ = false;
    deferred_.clear();
    ++looks_;
    if (!anyCore_) countByNodes();
}

bool Outlook::canUseAnyCore() const {
    if (!device_.empty() || partsPerNode_ > 1 || !partitions_->hasWholePool(task_)) return false;
    const Estimator& estimate = now_->view().estimate;
    for (NodeId node(0); node.index() < stocks_.size(); node = NodeId(alike_->end(task_, node))) {
        if (!estimate.platform().computes(node)) continue;
        if (coresOfPart(estimate, task_, node) > 1 || !estimate.canRun(task_, node)) return false;
        if (memory_ > 0 && estimate.platform().node(node).memory > 0) return false;
    }
    return true;
}

void Outlook::countByNodes() {
    if (std::exchange(byNodes_, true)) return;
    for (const NodeId node : partitions_->allowedAmong(task_, now_->open())) stockOf(node);
    for (const Change& change : deferred_) apply(change);
}

// A later count by nodes sees the job as running, and must add back what it has taken.
void Outlook::remember(const JobPlacement& placed) {
    if (byNodes_) return;
    for (const TaskPlacement& member : placed) deferred_.push_back({member.task, 1, member.nodes});
}

Outlook::Stock& Outlook::lookAt(NodeId node) {
    Stock& stock = stocks_[node.index()];
    const Estimator& estimate = now_->view().estimate;
    const NodeView& seen = (*now_)[node];
    if (stock.judged != task_) {
        Stock& last = stocks_[alike_->end(task_, node) - 1];  // keeps the answer for all alike nodes
        if (std::exchange(last.judged, task_) != task_)
            last.part = anyCore_ ? 1 : estimate.canRun(task_, node) ? coresOfPart(estimate, task_, node) : 0;
        stock.judged = task_;
        stock.part = last.part;
    }
    stock.looked = looks_;
    stock.cores = now_->open().contains(node) ? seen.freeCores : 0;
    stock.memory = seen.freeMemory;
    stock.devices = View::kUnlimited;
    if (!device_.empty())
        if (const auto device = deviceFor(estimate.graph(), estimate.platform(), task_, node);
            device && *device < seen.freeDevices.size())
            stock.devices = seen.freeDevices[*device];
    stock.room = stock.reserved = 0;
    recount(stock);
    return stock;
}

void Outlook::recount(Stock& stock) {
    std::int64_t room = stock.part == 0 ? 0 : std::min(stock.part == 1 ? stock.cores : stock.cores / stock.part, stock.devices);
    if (memory_ > 0) room = static_cast<std::int64_t>(std::min(static_cast<double>(room), stock.memory / memory_));
    if (partsPerNode_ > 1) room -= room % partsPerNode_;
    room_ -= stock.room;
    stock.room = static_cast<std::uint32_t>(std::max<std::int64_t>(room, 0));
    room_ += stock.room;
}

// A node that is not up finishes its work and takes no more, so its cores do not count.
std::int64_t Outlook::coresOf(const TaskPlacement& placed, std::uint32_t pool) const {
    const View& view = now_->view();
    auto coresOn = alike_->memoised(placed.task, [&](NodeId node) { return coresOfPart(view.estimate, placed.task, node); });
    std::int64_t cores = 0;
    for (const NodeParts& each : placed.nodes)
        if (view.nodes[each.node.index()].up && (pool == 0 || partitions_->poolOf(each.node) == pool))
            cores += std::int64_t{each.parts} * coresOn(each.node);
    return cores;
}

void Outlook::add(const JobPlacement& placed, int sign) {
    for (const TaskPlacement& member : placed) add(member, coresOf(member), sign);
}

void Outlook::add(const TaskPlacement& placed, std::int64_t cores, int sign) {
    if (!allUp_) cores = coresOf(placed);
    cores_ += sign * cores;
    isReserved_ = false;
    const std::uint32_t pool = partitions_->poolOf(task_), other = partitions_->poolOf(placed.task);
    if (pool != other && pool != 0 && other != 0) return;
    poolCores_ += sign * (pool == other || pool == 0 ? cores : coresOf(placed, pool));
    if (!byNodes_)
        deferred_.emplace_back() = {placed.task, sign, placed.nodes};
    else
        apply({placed.task, sign, placed.nodes});
}

void Outlook::apply(const Change& change) {
    const Estimator& estimate = now_->view().estimate;
    const TaskGraph& graph = estimate.graph();
    const std::uint32_t part = graph.terms(change.task).wholeNodes ? 0 : graph.cores(change.task);
    const double memory = graph.memory(change.task);
    const bool sameDevice = !device_.empty() && graph.accelerator(change.task) == device_;
    for (const NodeParts& each : change.nodes) {
        if (!now_->view().nodes[each.node.index()].up || !partitions_->allows(task_, each.node)) continue;
        Stock& stock = stockOf(each.node);
        const std::int64_t parts = change.sign * std::int64_t{each.parts};
        stock.cores += parts * (part > 0 ? part : estimate.platform().lanes(each.node));
        stock.memory += static_cast<double>(parts) * memory;
        if (sameDevice) stock.devices += parts;
        recount(stock);
    }
}

const std::vector<NodeId>& Outlook::reserve() {
    if (std::exchange(isReserved_, true)) return reserved_;
    countByNodes();
    for (const NodeId node : reserved_) stocks_[node.index()].reserved = 0;
    reserved_.clear();
    std::int64_t missing = parts_;
    for (std::size_t n = 0; n < stocks_.size() && missing > 0; ++n) {
        Stock& stock = stocks_[n];
        if (stock.looked != looks_ || stock.room == 0) continue;
        stock.reserved = static_cast<std::uint32_t>(std::min<std::int64_t>(stock.room, missing));
        missing -= stock.reserved;
        reserved_.emplace_back(n);
    }
    return reserved_;
}

std::uint32_t Outlook::spare(TaskId other, NodeId node) const {
    const Stock& stock = stocks_[node.index()];
    if (stock.looked != looks_ || stock.reserved == 0) return View::kUnlimited;
    const std::int64_t cores = stock.cores - std::int64_t{stock.reserved} * stock.part;
    if (cores <= 0) return 0;
    const Estimator& estimate = now_->view().estimate;
    const bool sameDevice = !device_.empty() && estimate.graph().accelerator(other) == device_;
    return partsIn(estimate, other, node, static_cast<std::uint32_t>(cores),
                   std::max(0.0, stock.memory - stock.reserved * memory_),
                   sameDevice ? static_cast<std::uint32_t>(stock.devices - stock.reserved) : View::kUnlimited);
}

}  // namespace loom
