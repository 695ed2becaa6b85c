#include "sim/world/flow/single_bottleneck.h"

#include <algorithm>

#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr std::size_t kFewest = 12;      // flows: below, solving from nothing costs as much
constexpr std::uint32_t kRest = 32;

}  // namespace

SingleBottleneck::SingleBottleneck(FlowTable& flows, FlowGroups& groups)
    : flows_(flows), groups_(groups), leases_(flows.resources()), owners_(flows.resources()) {}

bool SingleBottleneck::holdsAll(std::uint32_t resource, std::span<const std::uint32_t> waiting) const {
    for (const std::uint32_t row : waiting) {
        const auto uses = flows_.sharedUses(row);
        if (ranges::none_of(uses, [&](const FlowUse& use) { return use.resource == resource; })) return false;
    }
    return flows_.users(resource).size() == groups_.held(resource).size() + waiting.size();
}

bool SingleBottleneck::follow(std::uint32_t owner, std::span<const std::uint32_t> waiting, Time now) {
    if (owner == kNoHolder || groups_.held(owner).size() < kFewest || !holdsAll(owner, waiting)) return false;
    if (owners_[owner].rest > 0) {
        --owners_[owner].rest;
        return false;
    }
    if (flows_.resource(owner).lessee != owner && !lease(owner)) return giveUp(owner);
    for (std::size_t w = 0; w < waiting.size(); ++w) {
        if (cover(waiting[w], owner)) continue;
        for (std::size_t done = 0; done < w; ++done) uncover(waiting[done]);
        return giveUp(owner);
    }
    const double level = flows_.gauge(owner).level(flows_.gauge(owner).capacity, leases_[owner].weight.value());
    for (const std::uint32_t row : waiting) lowerLimit(row, owner);
    if (level >= owners_[owner].limit * kSure) survey(owner, waiting);
    if (level >= owners_[owner].limit * kSure) {
        for (const std::uint32_t row : waiting) uncover(row);
        return giveUp(owner);
    }
    for (const std::uint32_t row : waiting) groups_.join(row, owner, now);
    groups_.setLevel(owner, level, now);
    return true;
}

bool SingleBottleneck::giveUp(std::uint32_t owner) {
    release(owner);
    owners_[owner].rest = kRest;
    return false;
}

bool SingleBottleneck::lease(std::uint32_t owner) {
    owners_[owner] = Owner{};
    const double level = groups_.level(owner);
    const std::vector<FlowGroups::Held>& held = groups_.held(owner);
    for (std::size_t h = 0; h < held.size(); ++h) {
        if (cover(held[h].row, owner)) {
            for (const FlowUse& use : flows_.sharedUses(held[h].row))
                flows_.resource(use.resource).load -= flows_.gauge(use.resource).taken(use, level);
            continue;
        }
        while (h-- > 0) giveBack(held[h].row, level);
        return false;
    }
    return true;
}

// Whole or not at all.
bool SingleBottleneck::cover(std::uint32_t row, std::uint32_t owner) {
    for (const FlowUse& use : flows_.sharedUses(row)) {
        const FlowTable::Resource& used = flows_.resource(use.resource);
        if ((used.lessee != kNoHolder && used.lessee != owner) || (use.resource != owner && used.holds)) return false;
    }
    for (const FlowUse& use : flows_.sharedUses(row)) {
        Lease& lease = leases_[use.resource];
        flows_.resource(use.resource).lessee = owner;
        lease.weight += use.weight;
        ++lease.flows;
        ++coveredUses_;
    }
    return true;
}

void SingleBottleneck::drop(const FlowUse& use) {
    Lease& lease = leases_[use.resource];
    lease.weight -= use.weight;
    --coveredUses_;
    if (--lease.flows == 0) flows_.resource(use.resource).lessee = kNoHolder;
}

void SingleBottleneck::uncover(std::uint32_t row) {
    for (const FlowUse& use : flows_.sharedUses(row)) drop(use);
}

void SingleBottleneck::giveBack(std::uint32_t row, double level) {
    uncover(row);
    for (const FlowUse& use : flows_.sharedUses(row)) flows_.resource(use.resource).load += flows_.gauge(use.resource).taken(use, level);
}

void SingleBottleneck::lowerLimit(std::uint32_t row, std::uint32_t owner) {
    double& limit = owners_[owner].limit;
    limit = std::min(limit, flows_[row].ownLevel);
    for (const FlowUse& use : flows_.sharedUses(row)) {
        if (use.resource == owner) continue;
        const Gauge& gauge = flows_.gauge(use.resource);
        limit = std::min(limit, gauge.level(gauge.capacity - flows_.resource(use.resource).load, leases_[use.resource].weight.value()));
    }
}

void SingleBottleneck::survey(std::uint32_t owner, std::span<const std::uint32_t> waiting) {
    owners_[owner].limit = kUnbounded;
    for (const FlowGroups::Held& held : groups_.held(owner)) lowerLimit(held.row, owner);
    for (const std::uint32_t row : waiting) lowerLimit(row, owner);
}

void SingleBottleneck::endLease(std::uint32_t owner) {
    for (const FlowGroups::Held& held : groups_.held(owner)) giveBack(held.row, groups_.level(owner));
}

}  // namespace loom
