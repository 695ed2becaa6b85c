#include "sim/logic/coordinator/tables/backlog.h"

#include <algorithm>
#include <bit>
#include <tuple>

#include "core/base/ranges.h"

namespace loom {

namespace {

bool statesRuntimes(const TaskGraph& graph) {
    for (std::size_t t = 0; t < graph.taskCount(); ++t)
        if (!graph.runtimes(TaskId(t)).empty()) return true;
    return false;
}

}  // namespace

void Backlog::begin(const Estimator& estimate) {
    estimate_ = &estimate;
    const Platform& platform = estimate.platform();
    rows_.assign(platform.nodeCount(), Row{});
    for (std::size_t n = 0; n < rows_.size(); ++n) rows_[n].lanes = std::max(platform.lanes(NodeId(n)), 1u);
    groupNodes();
}

void Backlog::groupNodes() {
    const Platform& platform = estimate_->platform();
    const auto figures = [&](NodeId node) {
        const NodeInfo& info = platform.node(node);
        return std::tuple(info.speed, info.cores, info.memory);
    };
    std::vector<NodeId> nodes = estimate_->workers();
    std::stable_sort(nodes.begin(), nodes.end(), [&](NodeId a, NodeId b) { return figures(a) < figures(b); });
    const bool eachItsOwn = statesRuntimes(estimate_->graph());  // stated for every node
    groups_.clear();
    for (const NodeId node : nodes) {
        const NodeId last = groups_.empty() ? NodeId::none() : groups_.back().nodes.back();
        if (eachItsOwn || !last.valid() || figures(last) != figures(node) ||
            platform.node(last).rates != platform.node(node).rates ||
            platform.node(last).accelerators != platform.node(node).accelerators)
            groups_.emplace_back();
        Row& row = rows_[node.index()];
        row.group = static_cast<std::uint32_t>(groups_.size() - 1);
        row.place = static_cast<std::uint32_t>(groups_.back().nodes.size());
        groups_.back().nodes.push_back(node);
    }
    for (Group& group : groups_) group.least.assign(2 * std::bit_ceil(group.nodes.size()), Time::never());
}

void Backlog::comeUp(NodeId node, Time sum) {
    rows_[node.index()].up = true;
    set(node, sum);
}

void Backlog::goDown(NodeId node) {
    rows_[node.index()].up = false;
    set(node, Time::zero());
}

void Backlog::set(NodeId node, Time sum) {
    rows_[node.index()].sum = sum;
    renew(node);
}

void Backlog::renew(NodeId node) {
    const Row& row = rows_[node.index()];
    if (!estimate_->platform().computes(node)) return;  // such a node is in no group
    std::vector<Time>& least = groups_[row.group].least;
    std::size_t at = least.size() / 2 + row.place;
    least[at] = row.up ? queue(node) : Time::never();
    for (at /= 2; at > 0; at /= 2) {
        const Time both = std::min(least[2 * at], least[2 * at + 1]);
        if (least[at] == both) return;
        least[at] = both;
    }
}

bool Backlog::isFull() const {
    return ranges::any_of(rows_, [](const Row& row) { return row.sum.isNever(); });
}

Time Backlog::queue(NodeId node) const {
    const Row& row = rows_[node.index()];
    return row.lanes == 1 ? row.sum : Time::fromNanoseconds(row.sum.nanoseconds() / row.lanes);
}

NodeId Backlog::soonest(TaskId task) const {
    NodeId best;
    Time bestFinish = Time::never();
    for (const Group& group : groups_) {
        if (group.least[1].isNever()) continue;
        std::size_t at = 1;
        while (at < group.least.size() / 2) at = 2 * at + (group.least[2 * at + 1] < group.least[2 * at] ? 1 : 0);
        const NodeId node = group.nodes[at - group.least.size() / 2];
        const Time finish = group.least[1] + estimate_->computeTime(task, node);
        if (finish > bestFinish || finish.isNever() || (finish == bestFinish && best < node)) continue;
        best = node;
        bestFinish = finish;
    }
    return best;
}

}  // namespace loom
