// The ranks of a collective as its algorithms see them: which are near each other, and what a message between them costs.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/base/id.h"
#include "core/model/platform/message_cost.h"

namespace loom {

// What the library adds to the network's costs.
struct CollectiveCosts {
    double gamma = 0;             // s for each byte that a rank reduces
    double start = 0;             // s, once for each rank: the launch of NCCL's kernel
    double overhead = 0;          // s, of every message: o at the sender and at the receiver together
    double switchEfficiency = 1;  // the share of the link bandwidth that an in-switch reduction reaches
};

// The slowdown when every rank sends one message at once, relative to the slowest message alone. 1 means no contention.
struct Contention {
    double halves = 1;  // each rank sends to its counterpart in the other half
    double ring = 1;    // each rank sends to the next
    double lanes = 1;   // each rank sends to its counterpart in the next domain
};

// Ranks are numbered from 0. A domain is a set of near ranks; domains are numbered in the order of their first ranks.
// Immutable; it refers to nothing, and is made in O(p log p).
class CollectiveGroup {
public:
    // A group of one domain. `ranks` must be positive.
    explicit CollectiveGroup(std::uint32_t ranks, MessageCost cost = {});
    // Domains of `perDomain` consecutive ranks, of which the last may be smaller; each rank has a port of its own.
    CollectiveGroup(std::uint32_t ranks, std::uint32_t perDomain, MessageCost inside, MessageCost between);
    // Rank r is on nodes[r]. Domains are the nodes if ranks share any, else the nodes' groups: servers or racks.
    CollectiveGroup(const Platform& platform, std::span<const NodeId> nodes, const NetworkFactors& factors = {});

    [[nodiscard]] std::uint32_t size() const { return static_cast<std::uint32_t>(domainOf_.size()); }
    [[nodiscard]] std::uint32_t domains() const { return static_cast<std::uint32_t>(firsts_.size() - 1); }
    [[nodiscard]] std::uint32_t domainOf(std::uint32_t rank) const { return domainOf_[rank]; }
    // The rank's index in ranksOf() of its domain.
    [[nodiscard]] std::uint32_t placeOf(std::uint32_t rank) const { return placeOf_[rank]; }
    // The domain's ranks in ascending order.
    [[nodiscard]] std::span<const std::uint32_t> ranksOf(std::uint32_t domain) const {
        return std::span(byDomain_).subspan(firsts_[domain], firsts_[domain + 1] - firsts_[domain]);
    }
    [[nodiscard]] std::uint32_t widest() const { return widest_; }  // ranks of the largest domain
    [[nodiscard]] std::uint32_t narrowest() const { return narrowest_; }
    [[nodiscard]] bool isEven() const { return widest_ == narrowest_; }
    // Whether the group is even, and its ranks either fill the domains in order or are dealt out round-robin.
    [[nodiscard]] bool isRegular() const { return regular_; }

    // The largest alpha and beta in a sample of pairs: within a domain, between domains, and overall. Zero if there is no such
    // pair.
    [[nodiscard]] MessageCost inside() const { return inside_; }
    [[nodiscard]] MessageCost between() const { return between_; }
    [[nodiscard]] MessageCost dearest() const;
    // Whether all pairs of the sample cost the same.
    [[nodiscard]] bool isUniform() const { return uniform_; }
    [[nodiscard]] const Contention& contention() const { return contention_; }

private:
    void arrange();
    void measure(const Platform& platform, std::span<const NodeId> nodes, const NetworkFactors& factors);

    std::vector<std::uint32_t> domainOf_, placeOf_, byDomain_, firsts_;
    std::uint32_t widest_ = 0, narrowest_ = 0;
    MessageCost inside_, between_;
    bool uniform_ = true, regular_ = true;
    Contention contention_;
};

}  // namespace loom
