#include "sim/features/dataflow/map_outputs.h"

#include "core/base/ranges.h"

namespace loom {

void LogExtract::add(std::uint32_t position, double bytes) {
    positions_.push_back(position);
    sums_.push_back(sums_.back() + bytes);
}

std::span<const std::uint32_t> LogExtract::between(std::uint32_t first, std::uint32_t end) const {
    const auto from = ranges::lower_bound(positions_, first);
    return {from, std::lower_bound(from, positions_.end(), end)};
}

OutputSum LogExtract::sum(std::uint32_t first, std::uint32_t end) const {
    const std::span<const std::uint32_t> part = between(first, end);
    if (part.empty()) return {};
    const auto before = static_cast<std::size_t>(part.data() - positions_.data());
    return {static_cast<std::uint32_t>(part.size()), sums_[before + part.size()] - sums_[before]};
}

void MapOutputs::add(std::uint32_t map, NodeId node, double bytes) {
    Row& row = rows_[map];
    Holder& holder = holders_[node];
    if (!row.firstNode.valid()) {
        row.firstNode = node;
        row.position = logged();
        holder.entries.add(row.position, bytes);
        log_.push_back(map);
        sums_.push_back(sums_.back() + bytes);
    }
    row.node = node;
    row.bytes = bytes;
    row.there = true;
    holder.maps.insert(map);
    holder.bytes += bytes;
    bytes_ += bytes;
    --missing_;
}

void MapOutputs::remove(std::uint32_t map) {
    Row& row = rows_[map];
    Holder& holder = holders_[row.node];
    row.there = false;
    outdated_.insert(row.position);
    holder.maps.erase(map);
    ++missing_;
    holder.bytes = holder.maps.empty() ? 0 : std::max(0.0, holder.bytes - row.bytes);
    bytes_ = missing_ == maps() ? 0 : std::max(0.0, bytes_ - row.bytes);
}

double MapOutputs::bytesOn(NodeId node) const {
    const auto found = holders_.find(node);
    return found == holders_.end() ? 0 : found->second.bytes;
}

std::vector<std::uint32_t> MapOutputs::on(NodeId node) const {
    const auto found = holders_.find(node);
    if (found == holders_.end()) return {};
    return {found->second.maps.begin(), found->second.maps.end()};
}

}  // namespace loom
