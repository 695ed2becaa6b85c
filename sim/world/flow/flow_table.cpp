#include "sim/world/flow/flow_table.h"

#include <algorithm>
#include <bit>
#include <cmath>

#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr std::size_t kLeastRoom = 8;  // a path through a star and back needs 6
constexpr double kMost = 1e200;        // an infinite capacity, kept out of differences and products
constexpr double kMaxPenalty = 1e9;   // and its inverse the least: beyond, a flow's weight is lost among others'
constexpr double kSame = 1 - 1e-12;    // what differs by less differs by rounding

Gauge gaugeOf(double capacity) {
    if (capacity <= 0) return {};
    const double units = std::ldexp(1.0, 55 - std::clamp(std::ilogb(capacity), -900, 900));
    return {units, static_cast<std::int64_t>(capacity * units)};
}

}  // namespace

FlowTable::FlowTable(std::vector<Capacity> capacities)
    : capacities_(std::move(capacities)), resources_(capacities_.size()), freeBlocks_(32), seen_(capacities_.size()) {
    for (std::size_t r = 0; r < capacities_.size(); ++r) setCapacity(r, capacities_[r].amount);
    anyFatpipe_ = ranges::any_of(capacities_, [](const Capacity& c) { return c.sharing == Sharing::fatpipe; });
}

// Blocks are powers of two. A row keeps its block for the flows that come after, unless one of them needs more.
void FlowTable::reserve(FlowRow& row, std::size_t uses) {
    if (row.room > 0) freeBlocks_[std::bit_width(row.room) - 1u].push_back(row.firstUse);
    const std::size_t room = std::bit_ceil(std::max(uses, kLeastRoom));
    std::vector<std::uint32_t>& free = freeBlocks_[std::bit_width(room) - 1u];
    row.room = static_cast<std::uint32_t>(room);
    if (!free.empty()) {
        row.firstUse = free.back();
        free.pop_back();
        return;
    }
    row.firstUse = static_cast<std::uint32_t>(pool_.size());
    pool_.resize(pool_.size() + room);
}

std::uint32_t FlowTable::add(const FlowSpec& spec, Time now, bool weighted) {
    if (freeRows_.empty()) {
        freeRows_.push_back(static_cast<std::uint32_t>(rows_.size()));
        rows_.emplace_back();
    }
    const std::uint32_t index = freeRows_.back();
    freeRows_.pop_back();
    if (spec.id.index() >= rowOf_.size()) rowOf_.resize(std::max(spec.id.index() + 1, 2 * rowOf_.size()), 0);
    rowOf_[spec.id.index()] = index;

    FlowRow& row = rows_[index];
    if (spec.uses.size() > row.room) reserve(row, spec.uses.size());
    row.id = spec.id;
    row.penalty = weighted ? std::clamp(spec.penalty, 1 / kMaxPenalty, kMaxPenalty) : 1;
    row.bound = spec.bound;
    row.left = spec.work * row.penalty;
    row.since = now;
    row.holder = kNoHolder;
    FlowUse* const uses = pool_.data() + row.firstUse;
    std::uint32_t count = 0;
    ++added_;
    for (const Use use : spec.uses) {
        Seen& seen = seen_[use.resource.index()];
        if (seen.flow == added_) seen.share += use.share;
        else if (use.share > 0) seen = Seen{added_, use.share, count++};
        else continue;
        uses[seen.at] = FlowUse{seen.share / row.penalty, use.resource.value, 0};
    }
    row.shared = row.uses = count;
    if (anyFatpipe_) {
        const auto isShared = [&](const FlowUse& use) { return capacities_[use.resource].sharing == Sharing::shared; };
        row.shared = static_cast<std::uint32_t>(std::stable_partition(uses, uses + row.uses, isShared) - uses);
    }
    findOwnLevel(index);
    return index;
}

void FlowTable::findOwnLevel(std::uint32_t index) {
    FlowRow& row = rows_[index];
    row.fatpipe = ResourceId::none();
    row.ownLevel = row.bound * row.penalty;
    const FlowUse* const uses = pool_.data() + row.firstUse;
    for (std::size_t u = row.shared; u < row.uses; ++u) {
        const double level = capacities_[uses[u].resource].amount / uses[u].weight;
        if (level >= row.ownLevel) continue;
        row.ownLevel = level;
        row.fatpipe = ResourceId(uses[u].resource);
    }
    if (row.ownLevel == kUnbounded) return;
    for (std::size_t u = 0; u < row.shared; ++u) {
        if (uses[u].weight * row.ownLevel < capacities_[uses[u].resource].amount * kSame) continue;
        row.ownLevel = kUnbounded;
        return;
    }
}

void FlowTable::setCapacity(std::size_t resource, double amount) {
    capacities_[resource].amount = std::min(amount, kMost);
    resources_[resource].gauge = gaugeOf(capacities_[resource].amount);
}

void FlowTable::remove(std::uint32_t row) { freeRows_.push_back(row); }

void FlowTable::link(std::uint32_t index) {
    for (std::uint32_t u = rows_[index].firstUse, end = u + rows_[index].uses; u < end; ++u) {
        std::vector<User>& users = resources_[pool_[u].resource].users;
        pool_[u].position = static_cast<std::uint32_t>(users.size());
        users.emplace_back() = User{index, u};
    }
}

void FlowTable::unlink(std::uint32_t index) {
    for (const FlowUse use : uses(index)) {
        std::vector<User>& users = resources_[use.resource].users;
        const User last = users.back();
        users[use.position] = last;
        pool_[last.use].position = use.position;
        users.pop_back();
    }
}

}  // namespace loom
