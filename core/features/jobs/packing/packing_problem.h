// Pods and nodes as numbers: a vector bin packing with conflicts and several kinds of bins.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <type_traits>
#include <vector>

namespace loom {

// By resource. They are whole millicores, bytes and counts, so their sums are exact.
using PodAmounts = std::vector<double>;
inline constexpr std::size_t kPodCpu = 0, kPodMemory = 1, kPodSlots = 2, kCommonPodResources = 3;
inline constexpr std::uint32_t kNoPlace = UINT32_MAX;

// Sorted. Term t of anti-affinity gives the mark 2t to the pods that state it, and 2t + 1 to those that it selects. The two marks
// must not meet on two pods in one domain of the term.
using PodMarks = std::vector<std::uint32_t>;

// Pods that the scheduler cannot tell apart.
struct PodShape {
    PodAmounts request{};
    std::uint32_t rule = 0;  // stands for its selector, node affinity and tolerations
    PodMarks marks{};
    PodMarks spreadMarks{};  // the same for the terms of topology spread
    friend auto operator<=>(const PodShape&, const PodShape&) = default;
};

// Nodes that the scheduler cannot tell apart.
struct PodNodeKind {
    PodAmounts room{};                     // what its daemons leave of the allocatable resources
    PodMarks marks{};                      // of its daemons
    std::vector<bool> admits{};            // by rule
    std::vector<std::uint32_t> domains{};  // by topology; kNoPlace where it lacks the label
    std::uint32_t type = 0, zone = 0;
    bool isControlPlane = false;     // it stays in any case, and is not counted
    std::vector<bool> isInSpread{};  // by term: whether it counts for that topology spread
    friend auto operator<=>(const PodNodeKind&, const PodNodeKind&) = default;

    // Whether an empty node takes such a pod.
    [[nodiscard]] bool takes(const PodShape& pod) const {
        return admits[pod.rule] &&
               std::ranges::all_of(pod.spreadMarks, [&](std::uint32_t mark) { return mark % 2 == 1 || isInSpread[mark / 2]; }) &&
               std::ranges::equal(pod.request, room, [](double a, double b) { return a <= b; }) &&
               std::ranges::none_of(pod.marks, [&](std::uint32_t mark) { return std::ranges::binary_search(marks, mark ^ 1); });
    }
};

struct PodSpread {
    int maxSkew = 0;  // 0: the term is one of anti-affinity
    std::size_t minDomains = 1;
    bool honoursTaints = false;  // a lost node is tainted, so it then no longer counts
};

using KindCounts = std::vector<std::uint32_t>;  // nodes by kind

struct PackingProblem {
    struct Pod {
        std::uint32_t shape = 0, home = kNoPlace;  // `home` is an index of `nodes`
    };
    std::vector<Pod> pods{};  // some kind takes each
    std::vector<PodShape> shapes{};
    std::vector<PodNodeKind> kinds{};
    std::vector<std::uint32_t> nodes{};           // the kinds of today's usable nodes
    KindCounts listed{};                          // their numbers
    std::vector<bool> isAddable{};                // by kind
    std::vector<std::uint32_t> topologyOfTerm{};  // kNoPlace: each node is a domain
    std::vector<PodSpread> spreadOfTerm{};
    std::vector<std::uint32_t> mostAdded{};  // by type; empty: any number of nodes may be added
    std::size_t resources = kCommonPodResources, rules = 0, types = 0, zones = 0;

    [[nodiscard]] const PodShape& shapeOf(std::uint32_t pod) const { return shapes[pods[pod].shape]; }
    [[nodiscard]] bool spreadsOverHosts() const {
        for (std::size_t term = 0; term < spreadOfTerm.size(); ++term)
            if (spreadOfTerm[term].maxSkew > 0 && topologyOfTerm[term] == kNoPlace) return true;
        return false;
    }
    // Whether a lost node goes on counting for some topology spread, as one without pods.
    [[nodiscard]] bool countsLostNodes() const {
        return std::ranges::any_of(spreadOfTerm, [](const PodSpread& each) { return each.maxSkew > 0 && !each.honoursTaints; });
    }
    // The nodes of `counts` outside the control plane, and those of them that are not there today.
    [[nodiscard]] std::uint32_t workers(const KindCounts& counts) const {
        std::uint32_t sum = 0;
        for (std::size_t kind = 0; kind < kinds.size(); ++kind) sum += kinds[kind].isControlPlane ? 0 : counts[kind];
        return sum;
    }
    [[nodiscard]] std::uint32_t added(const KindCounts& counts) const {
        std::uint32_t sum = 0;
        for (std::size_t kind = 0; kind < kinds.size(); ++kind) sum += counts[kind] - std::min(counts[kind], listed[kind]);
        return sum;
    }
};

// Makes each element of `most` at least as large as that of `other`.
template <class Numbers>
void raiseEach(Numbers& most, const Numbers& other) {
    most.resize(other.size());
    for (std::size_t i = 0; i < other.size(); ++i) most[i] = std::max(most[i], other[i]);
}

// The place of a key in the order of first use.
template <class Key>
std::uint32_t numberIn(std::map<Key, std::uint32_t>& numbers, const std::type_identity_t<Key>& key) {
    return numbers.try_emplace(key, static_cast<std::uint32_t>(numbers.size())).first->second;
}

template <class Key>
std::vector<Key> keysByNumber(const std::map<Key, std::uint32_t>& numbers) {
    std::vector<Key> keys(numbers.size());
    for (const auto& [key, number] : numbers) keys[number] = key;
    return keys;
}

}  // namespace loom
