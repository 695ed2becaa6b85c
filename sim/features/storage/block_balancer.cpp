#include "sim/features/storage/block_balancer.h"

#include <algorithm>
#include <cmath>

#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr std::size_t kMaxBlocksTried = 256;  // per node and move
constexpr std::size_t kMaxPartnersTried = 16;

}  // namespace

void BlockBalancer::balance(Context& context) {
    std::vector<NodeId> idle;
    double used = 0, room = 0;
    for (const NodeId node : layout_.dataNodes) {
        const DataNode& known = nodes_[node];
        if (!nodes_.isLive(node) || known.disks.empty()) continue;
        used += known.used;
        room += std::isfinite(known.capacity) ? known.capacity : 1;
        if (!transfers_.isBalancing(node)) idle.push_back(node);
    }
    if (idle.size() < 2) return;
    meanUse_ = used / room;
    stableSort(idle, std::ranges::greater(), [this](NodeId node) { return excessOf(node); });
    for (std::size_t from = 0; from + 1 < idle.size() && excessOf(idle[from]) > 0; ++from) {
        for (std::size_t tried = 0; tried < kMaxPartnersTried && from + tried + 1 < idle.size(); ++tried) {
            const auto to = idle.end() - 1 - static_cast<std::ptrdiff_t>(tried);
            if (!moveOne(idle[from], *to, context)) continue;
            idle.erase(to);
            break;
        }
    }
}

void BlockBalancer::continueMoves(Context& context) {
    for (const auto& [from, to] : std::exchange(moved_, {}))
        if (!moveOne(from, to, context)) agenda_.needsBalancing = true;
}

bool BlockBalancer::moveOne(NodeId from, NodeId to, Context& context) {
    const auto isOut = [this](NodeId node) {
        const double capacity = nodes_[node].capacity;
        return std::abs(excessOf(node)) > settings_.threshold * (std::isfinite(capacity) ? capacity : meanUse_);
    };
    if (!nodes_.namesServed() || !nodes_.isLive(from) || !nodes_.isLive(to) || excessOf(from) <= 0 || excessOf(to) >= 0)
        return false;
    if ((!isOut(from) && !isOut(to)) || !nodes_.reach().leads(from, to)) return false;
    std::span<const std::uint32_t> listed = copies_.listedOn(from);
    // Most blocks of the list may have left the node by now.
    if (!listed.empty() && copies_.find(listed[placing_.below(listed.size())], from) == nullptr) listed = copies_.blocksOn(from);
    const std::size_t start = listed.empty() ? 0 : placing_.below(listed.size());
    for (std::size_t i = 0; i < std::min(listed.size(), kMaxBlocksTried); ++i) {
        const std::uint32_t block = listed[(start + i) % listed.size()];
        const BlockReplica* copy = copies_.find(block, from);
        const double bytes = layout_.copyBytes(block);
        // A move must bring the two closer together, or blocks would go back and forth for ever.
        if (copy == nullptr || copy->gone || bytes <= 0 || bytes >= excessOf(from) - excessOf(to) || !blocks_.takes(to, block))
            continue;
        if (blocks_.state(layout_.fileOfBlock[block]) != FileState::readable || transfers_.ordersByBlock().contains(block))
            continue;
        places_.clear();
        for (const BlockReplica& each : copies_.of(block))
            if (nodes_.isCounted(each)) places_.push_back(layout_.placeOf[each.node.index()]);
        if (!placer_.mayMove(places_, layout_.placeOf[from.index()], layout_.placeOf[to.index()])) continue;
        const std::uint32_t order = transfers_.addOrder({block, to, from, copy->unit, true, false, false, false, context.now()});
        transfers_.order(order).flows.emplace_back(
            transfers_.addFlow({FlowCause::balance, order, block, from, to, copy->unit, DiskAccess::streamBoth}));
        transfers_.beginFlow(transfers_.order(order).flows.back(), Time::zero(), context);
        return true;
    }
    return false;
}

// The bytes that the node has more than the mean gives it.
double BlockBalancer::excessOf(NodeId node) const {
    const DataNode& known = nodes_[node];
    return known.used - (std::isfinite(known.capacity) ? meanUse_ * known.capacity : meanUse_);
}

}  // namespace loom
