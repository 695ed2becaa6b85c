#include "core/features/ranks/collectives/collective_group.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <string_view>

#include "core/model/platform/platform.h"

namespace loom {

namespace {

MessageCost dearerOf(MessageCost a, MessageCost b) { return {std::max(a.alpha, b.alpha), std::max(a.beta, b.beta)}; }

// Allows for rounding, since the same latencies may have been added in another order.
bool costsAlike(MessageCost a, MessageCost b) {
    const auto alike = [](double x, double y) { return x == y || std::abs(x - y) <= 1e-9 * std::min(x, y); };
    return alike(a.alpha, b.alpha) && alike(a.beta, b.beta);
}

// Numbers keys in the order in which they first appear.
template <class KeyOf>
std::vector<std::uint32_t> numberedBy(std::span<const NodeId> nodes, KeyOf keyOf) {
    std::map<decltype(keyOf(NodeId{})), std::uint32_t> numbers;
    std::vector<std::uint32_t> numbered;
    numbered.reserve(nodes.size());
    for (const NodeId node : nodes)
        numbered.push_back(numbers.emplace(keyOf(node), static_cast<std::uint32_t>(numbers.size())).first->second);
    return numbered;
}

// The busiest link's time in s/B, where each occurrence of a link in the list carries one byte.
double busiestLinkBeta(const Platform& platform, std::vector<LinkId>& links) {
    std::sort(links.begin(), links.end());
    double beta = 0;
    for (auto run = links.begin(); run != links.end();) {
        const auto end = std::upper_bound(run, links.end(), *run);
        const LinkInfo& link = platform.link(*run);
        if (link.sharing == Sharing::shared) beta = std::max(beta, static_cast<double>(end - run) / link.bandwidth);
        run = end;
    }
    return beta;
}

}  // namespace

CollectiveGroup::CollectiveGroup(std::uint32_t ranks, MessageCost cost) : CollectiveGroup(ranks, ranks, cost, {}) {}

CollectiveGroup::CollectiveGroup(std::uint32_t ranks, std::uint32_t perDomain, MessageCost inside, MessageCost between) {
    for (std::uint32_t rank = 0; rank < ranks; ++rank) domainOf_.push_back(rank / perDomain);
    arrange();
    if (widest_ > 1) inside_ = inside;
    if (domains() > 1) between_ = between;
    uniform_ = widest_ == 1 || domains() == 1 || costsAlike(inside, between);
}

CollectiveGroup::CollectiveGroup(const Platform& platform, std::span<const NodeId> nodes, const NetworkFactors& factors)
    : domainOf_(numberedBy(nodes, [](NodeId node) { return node.value; })) {
    const bool oneOnEachNode = domainOf_.back() + std::size_t{1} == nodes.size();
    if (oneOnEachNode) domainOf_ = numberedBy(nodes, [&](NodeId node) { return std::string_view(platform.node(node).group); });
    arrange();
    measure(platform, nodes, factors);
}

MessageCost CollectiveGroup::dearest() const { return dearerOf(inside_, between_); }

void CollectiveGroup::arrange() {
    firsts_.assign(std::size_t{*std::max_element(domainOf_.begin(), domainOf_.end())} + 2, 0);
    placeOf_.reserve(size());
    for (const std::uint32_t domain : domainOf_) placeOf_.push_back(firsts_[domain + 1]++);
    widest_ = *std::max_element(firsts_.begin(), firsts_.end());
    narrowest_ = *std::min_element(firsts_.begin() + 1, firsts_.end());
    std::partial_sum(firsts_.begin(), firsts_.end(), firsts_.begin());
    byDomain_.resize(size());
    bool filled = isEven(), dealt = isEven();
    for (std::uint32_t rank = 0; rank < size(); ++rank) {
        byDomain_[firsts_[domainOf_[rank]] + placeOf_[rank]] = rank;
        filled = filled && domainOf_[rank] == rank / widest_;
        dealt = dealt && domainOf_[rank] == rank % domains();
    }
    regular_ = filled || dealt;
}

// The sample is the pairs of four patterns in which each rank sends one message.
void CollectiveGroup::measure(const Platform& platform, std::span<const NodeId> nodes, const NetworkFactors& factors) {
    if (size() == 1) return;
    const MessageCost first = messageCost(platform, nodes[0], nodes[1], factors);
    std::vector<LinkId> links;
    const auto contentionOf = [&](const auto& peerOf) {
        links.clear();
        double alone = 0;
        for (std::uint32_t rank = 0; rank < size(); ++rank) {
            const std::uint32_t peer = peerOf(rank);
            if (peer == rank) continue;
            const MessageCost cost = messageCost(platform, nodes[rank], nodes[peer], factors);
            MessageCost& level = domainOf_[rank] == domainOf_[peer] ? inside_ : between_;
            level = dearerOf(level, cost);
            uniform_ = uniform_ && costsAlike(cost, first);
            alone = std::max(alone, cost.beta);
            if (nodes[rank] != nodes[peer]) platform.route(nodes[rank], nodes[peer], links);
        }
        const double together = busiestLinkBeta(platform, links) / factors.bandwidthFactor;
        return alone > 0 && together > alone * (1 + 1e-9) ? together / alone : 1.0;
    };
    contention_.halves = contentionOf([&](std::uint32_t rank) { return (rank + size() / 2) % size(); });
    contention_.ring = contentionOf([&](std::uint32_t rank) { return (rank + 1) % size(); });
    if (domains() == 1) return;
    contention_.lanes = contentionOf([&](std::uint32_t rank) {
        return placeOf_[rank] < narrowest_ ? ranksOf((domainOf_[rank] + 1) % domains())[placeOf_[rank]] : rank;
    });
    contentionOf([&](std::uint32_t rank) {
        const std::span<const std::uint32_t> own = ranksOf(domainOf_[rank]);
        return own[(placeOf_[rank] + 1) % own.size()];
    });
}

}  // namespace loom
