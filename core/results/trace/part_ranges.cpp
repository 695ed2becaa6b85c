#include "core/results/trace/part_ranges.h"

#include <algorithm>
#include <cassert>

#include "core/base/ranges.h"

namespace loom {

namespace {
std::uint64_t laneOrder(std::uint32_t node, std::uint32_t lane) { return std::uint64_t{node} << 32U | lane; }
}  // namespace

void PartRanges::add(std::uint32_t bar, std::span<const HeldLanes> parts) {
    assert(!parts.empty() && std::size_t{bar} + 1 >= first_.size());
    const auto order = [](const HeldLanes& part) { return laneOrder(part.node.value, part.lane); };
    std::vector<HeldLanes> sorted;
    if (!std::ranges::is_sorted(parts, {}, order)) {
        sorted.assign(parts.begin(), parts.end());
        std::ranges::sort(sorted, {}, order);
        parts = sorted;
    }
    first_.resize(std::size_t{bar} + 1, static_cast<std::uint32_t>(ranges_.size()));
    for (auto part = parts.begin(); part != parts.end();) {
        PartRange range{part->node.value, part->node.value, part->lane, part->lanes};
        for (; part != parts.end() && *part == HeldLanes{NodeId(range.endNode), range.lane, range.lanes}; ++part) ++range.endNode;
        ranges_.push_back(range);
    }
    first_.push_back(static_cast<std::uint32_t>(ranges_.size()));
}

std::optional<HeldLanes> PartRanges::partAt(std::uint32_t bar, NodeId node, std::uint32_t lane) const {
    const std::span<const PartRange> ranges = of(bar);
    const auto after = ranges::upper_bound(ranges, laneOrder(node.value, lane), {},
                                           [](const PartRange& range) { return laneOrder(range.firstNode, range.lane); });
    if (after == ranges.begin()) return std::nullopt;
    const PartRange& range = *std::prev(after);
    if (node.value >= range.endNode || lane < range.lane || lane - range.lane >= range.lanes) return std::nullopt;
    return HeldLanes{node, range.lane, range.lanes};
}

}  // namespace loom
