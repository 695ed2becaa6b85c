#include "core/features/jobs/packing/pod_packing.h"

#include <map>
#include <numeric>
#include <optional>
#include <tuple>
#include <unordered_map>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/jobs/packing/packing_order.h"
#include "core/features/jobs/packing/spread_counts.h"

namespace loom {
namespace {

constexpr std::size_t kNodesCompared = 32;                          // for one pod, while spreading
constexpr std::size_t kMaxShuffles = 400, kShuffledPods = 200'000;  // in all shuffled attempts of one search

// What a search may use: no node of the lost zone, and the kept nodes at no cost.
struct PackingTerms {
    KindCounts kept;
    std::uint32_t lostZone = kNoPlace;
};

// Nodes that are being filled.
class OpenNodes {
public:
    OpenNodes(const PackingProblem& problem, const PackingOrder& order, const PackingTerms& terms)
        : problem_(problem),
          order_(order),
          terms_(terms),
          ofRule_(problem.rules),
          cursors_(problem.rules),
          inZone_(problem.zones),
          addedOfType_(problem.types),
          spread_(problem, terms.lostZone) {
        packing_.nodeOfPod.assign(problem.pods.size(), kNoPlace);
        packing_.counts.resize(problem.kinds.size());
    }

    [[nodiscard]] const PodPacking& packing() const { return packing_; }

    // Returns the node, or kNoPlace in the lost zone.
    std::uint32_t open(std::uint32_t k) {
        const PodNodeKind& kind = problem_.kinds[k];
        if (kind.zone == terms_.lostZone) return kNoPlace;
        const auto node = static_cast<std::uint32_t>(packing_.kindOfNode.size());
        packing_.kindOfNode.push_back(k);
        if (++packing_.counts[k] > problem_.listed[k]) ++addedOfType_[kind.type];
        spread_.open(kind, node);
        inZone_[kind.zone] += kind.isControlPlane ? 0 : 1;
        free_.insert(free_.end(), kind.room.begin(), kind.room.end());
        for (std::size_t rule = 0; rule < problem_.rules; ++rule)
            if (kind.admits[rule]) ofRule_[rule].push_back(node);
        return node;
    }

    [[nodiscard]] bool fits(const PodShape& pod, std::uint32_t node) const {
        for (std::size_t r = 0; r < problem_.resources; ++r)
            if (pod.request[r] > free_[node * problem_.resources + r]) return false;
        return allows(pod, problem_.kinds[packing_.kindOfNode[node]], node);
    }

    // kNoPlace takes the pod off its node.
    void move(std::uint32_t pod, std::uint32_t to) {
        const PodShape& shape = problem_.shapeOf(pod);
        for (const auto& [node, sign] : {std::pair(packing_.nodeOfPod[pod], -1), {to, 1}}) {
            if (node == kNoPlace) continue;
            for (std::size_t r = 0; r < problem_.resources; ++r) free_[node * problem_.resources + r] -= sign * shape.request[r];
            for (const std::uint32_t mark : shape.marks)
                if (const auto key = keyOf(mark, problem_.kinds[packing_.kindOfNode[node]], node)) marks_[*key] += sign;
            spread_.count(shape, problem_.kinds[packing_.kindOfNode[node]], node, sign);
        }
        packing_.nodeOfPod[pod] = to;
    }

    // First fit decreasing, of the pods that have no node yet.
    void fill() {
        const PodShape* last = nullptr;
        std::size_t at = 0;  // an equal pod has fitted on no earlier node
        for (const std::uint32_t pod : order_.pods) {
            if (packing_.nodeOfPod[pod] != kNoPlace) continue;
            const PodShape& shape = problem_.shapeOf(pod);
            const std::vector<std::uint32_t>& nodes = ofRule_[shape.rule];
            if (std::exchange(last, &shape) != &shape || !shape.spreadMarks.empty()) at = 0;
            while (at < nodes.size() && !fits(shape, nodes[at])) ++at;
            move(pod, at < nodes.size() ? nodes[at] : openFor(shape));
        }
    }

    // Each pod goes where most is free of what it needs. Unlike first fit, this mixes pods that need different resources.
    void spread() {
        for (const std::uint32_t pod : order_.pods) {
            const PodShape& shape = problem_.shapeOf(pod);
            const std::vector<std::uint32_t>& nodes = ofRule_[shape.rule];
            std::size_t best = nodes.size(), fitting = 0;
            double most = -1;
            std::size_t& at = cursors_[shape.rule];
            for (std::size_t seen = 0; seen < nodes.size() && (seen < kNodesCompared || fitting == 0); ++seen, ++at) {
                if (at >= nodes.size()) at = 0;
                if (!fits(shape, nodes[at])) continue;
                ++fitting;
                const double score = order_.product(shape.request, &free_[nodes[at] * problem_.resources]);
                if (score > most) std::tie(most, best) = std::pair(score, at);
            }
            if (fitting <= 1) at = best;  // room is scarce, so the next pod tries the same node first
            move(pod, fitting > 0 ? nodes[best] : openFor(shape));
        }
    }

    // Finds other nodes for the pods of the sorted `lost` ones, and then puts them back. Returns the pods that found none.
    PodIndices tryWithout(const std::vector<std::uint32_t>& lost, const std::vector<PodIndices>& podsOfNode) {
        PodIndices pods, stranded;
        for (const std::uint32_t node : lost) {
            for (const std::uint32_t pod : podsOfNode[node]) move(pods.emplace_back(pod), kNoPlace);
            spread_.close(problem_.kinds[packing_.kindOfNode[node]], node);
        }
        for (const std::uint32_t pod : pods) {
            const PodShape& shape = problem_.shapeOf(pod);
            const std::vector<std::uint32_t>& nodes = ofRule_[shape.rule];
            // The spare nodes come last.
            const auto found = std::find_if(nodes.rbegin(), nodes.rend(), [&](auto node) {
                return !std::ranges::binary_search(lost, node) && fits(shape, node);
            });
            move(pod, found != nodes.rend() ? *found : openFor(shape));
            if (packing_.nodeOfPod[pod] == kNoPlace) stranded.push_back(pod);
        }
        for (const std::uint32_t node : lost) spread_.open(problem_.kinds[packing_.kindOfNode[node]], node);
        for (const std::uint32_t node : lost)
            for (const std::uint32_t pod : podsOfNode[node]) move(pod, node);
        return stranded;
    }

private:
    // A mark in the domain of a node. None if the node lacks the term's label, which frees it of the term.
    [[nodiscard]] std::optional<std::uint64_t> keyOf(std::uint32_t mark, const PodNodeKind& kind, std::uint32_t node) const {
        const std::uint32_t topology = problem_.topologyOfTerm[mark / 2],
                            domain = topology == kNoPlace ? node : kind.domains[topology];
        return domain == kNoPlace ? std::nullopt : std::optional(std::uint64_t{mark} << 32 | domain);
    }

    [[nodiscard]] bool allows(const PodShape& pod, const PodNodeKind& kind, std::uint32_t node) const {
        return kind.admits[pod.rule] && spread_.allows(pod, kind, node) && ranges::none_of(pod.marks, [&](std::uint32_t mark) {
                   const std::optional<std::uint64_t> key = keyOf(mark ^ 1, kind, node);
                   const auto found = key ? marks_.find(*key) : marks_.end();
                   return (found != marks_.end() && found->second > 0) || std::ranges::binary_search(kind.marks, mark ^ 1);
               });
    }

    // How well a kind of node suits as the next one to open. The least wins, and the earlier fields decide first.
    struct OpeningRank {
        bool isNew = false;         // the cluster does not have this node yet
        bool idlesDevices = false;  // it has devices that the pod does not use
        double negatedShare = 0;    // of the whole demand, which one node of its type holds
        std::uint32_t nodesInZone = 0;
        bool isExtra = false;  // it is not among the nodes that must be kept
        std::uint32_t kind = 0;
        auto operator<=>(const OpeningRank&) const = default;
    };

    std::uint32_t openFor(const PodShape& pod) {
        std::optional<OpeningRank> best;
        for (std::uint32_t k = 0; k < problem_.kinds.size(); ++k) {
            const PodNodeKind& kind = problem_.kinds[k];
            const bool isExtra = packing_.counts[k] >= terms_.kept[k],
                       isNew = isExtra && packing_.counts[k] >= problem_.listed[k];
            const bool isUsedUp = !problem_.mostAdded.empty() && addedOfType_[kind.type] >= problem_.mostAdded[kind.type];
            if ((isNew && (!problem_.isAddable[k] || isUsedUp)) || kind.zone == terms_.lostZone || !kind.takes(pod) ||
                !allows(pod, kind, static_cast<std::uint32_t>(packing_.kindOfNode.size())))
                continue;
            bool idlesDevices = false;
            double share = 1;
            for (std::size_t r = 0; r < problem_.resources; ++r) {
                if (r >= kCommonPodResources && pod.request[r] == 0)
                    idlesDevices = idlesDevices || kind.room[r] > 0;
                else if (order_.demand[r] > 0)
                    share = std::min(share, order_.roomOfType[kind.type][r] / order_.demand[r]);
            }
            const OpeningRank rank{isNew, idlesDevices, -share * order_.liking[kind.type], inZone_[kind.zone], isExtra, k};
            if (!best || rank < *best) best = rank;
        }
        return best ? open(best->kind) : kNoPlace;
    }

    const PackingProblem& problem_;
    const PackingOrder& order_;
    const PackingTerms& terms_;
    PodPacking packing_;
    std::vector<double> free_;  // [node * resources + resource]
    std::vector<std::vector<std::uint32_t>> ofRule_;
    std::vector<std::size_t> cursors_;  // by rule: where spreading goes on
    std::vector<std::uint32_t> inZone_, addedOfType_;
    SpreadCounts spread_;
    std::unordered_map<std::uint64_t, int> marks_;
};

// The nodes that have pods, the fullest first.
std::vector<std::uint32_t> nodesByLoad(const PodPacking& packing, const PackingOrder& order) {
    std::map<std::uint32_t, double> loads;
    for (std::uint32_t pod = 0; pod < packing.nodeOfPod.size(); ++pod)
        if (packing.nodeOfPod[pod] != kNoPlace) loads[packing.nodeOfPod[pod]] += order.sizes[pod];
    std::vector<std::uint32_t> nodes;
    nodes.reserve(loads.size());
    for (const auto& [node, load] : loads) nodes.push_back(node);
    stableSort(nodes, {}, [&](std::uint32_t node) { return -loads[node]; });
    return nodes;
}

// Keeps the best of several attempts.
class PackingSearch {
public:
    PackingSearch(const PackingProblem& problem, const PackingOrder& plain, PackingTerms terms)
        : problem_(problem), plain_(plain), terms_(std::move(terms)) {
        attempt(plain_, std::nullopt);
        OpenNodes today(problem_, plain_, terms_);
        std::vector<std::uint32_t> homes;
        homes.reserve(problem_.nodes.size());
        for (const std::uint32_t kind : problem_.nodes) homes.push_back(today.open(kind));
        for (const std::uint32_t pod : plain_.pods)
            if (const std::uint32_t home = problem_.pods[pod].home; home != kNoPlace && homes[home] != kNoPlace)
                if (today.fits(problem_.shapeOf(pod), homes[home])) today.move(pod, homes[home]);
        today.fill();
        if (today.packing().kindOfNode.size() == homes.size() || !problem_.spreadsOverHosts()) offer(today.packing());
    }

    [[nodiscard]] const PodPacking& best() const { return best_; }

    // Where the number of nodes is limited, other orders may find a place for the last pods. If none does, the fewest are
    // usually left over when the small ones come first.
    void placeAll(const Progress& progress) {
        if (problem_.mostAdded.empty()) return;
        const std::size_t orders = exceedsRoom() ? 0 : 1 + shuffles() / 4;
        for (std::size_t shuffle = 0; shuffle < orders && unplaced() > 0 && !progress.cancelled(); ++shuffle)
            for (const bool spreads : {true, false})
                attempt(PackingOrder(problem_, shuffle), spreads ? std::optional(workers()) : std::nullopt);
        if (unplaced() == 0) return;
        PackingOrder rising = plain_;
        stableSort(rising.pods, {}, [&](std::uint32_t pod) { return rising.sizes[pod]; });
        attempt(rising, std::nullopt);
    }

    // Bisects the number of nodes over which the pods are spread, to one percent, and then shuffles. It ends early with
    // `enough` workers.
    void improve(std::uint32_t enough, const Progress& progress) {
        if (unplaced() > 0 && !problem_.mostAdded.empty()) return;
        for (std::uint32_t low = enough; low + workers() / 100 < workers() && !progress.cancelled();) {
            const std::uint32_t middle = (low + workers() - 1) / 2;
            attempt(plain_, middle);
            if (workers() > middle) low = middle + 1;
        }
        for (std::size_t shuffle = 1; shuffle <= shuffles() && !progress.cancelled(); ++shuffle) {
            if (workers() <= enough && unplaced() == 0) return;
            attempt(PackingOrder(problem_, shuffle),
                    shuffle % 2 == 0 && workers() > 0 ? std::optional(workers() - 1) : std::nullopt);
        }
    }

private:
    [[nodiscard]] std::uint32_t workers() const { return problem_.workers(best_.counts); }
    [[nodiscard]] std::ptrdiff_t unplaced() const { return ranges::count(best_.nodeOfPod, kNoPlace); }
    [[nodiscard]] std::size_t shuffles() const {
        return std::min(kMaxShuffles, kShuffledPods / std::max<std::size_t>(1, problem_.pods.size()));
    }

    // Whether the pods request more than the nodes in use have. All that can take one of the rest are in use.
    [[nodiscard]] bool exceedsRoom() const {
        PodAmounts lack = plain_.demand;
        for (const std::uint32_t kind : best_.kindOfNode)
            for (std::size_t r = 0; r < lack.size(); ++r) lack[r] -= problem_.kinds[kind].room[r];
        return std::ranges::max(lack) > 0;
    }

    // Fills nodes one by one, or spreads the pods over so many of the best packing's workers, of which added ones go first.
    void attempt(const PackingOrder& order, std::optional<std::uint32_t> spreadOver) {
        std::vector<std::uint32_t> opened;
        for (const std::uint32_t kind : problem_.nodes)
            if (problem_.kinds[kind].isControlPlane) opened.push_back(kind);
        if (spreadOver) {
            std::vector<std::pair<bool, std::uint32_t>> kinds;  // with whether the node is added
            KindCounts seen(problem_.kinds.size());
            for (const std::uint32_t node : nodesByLoad(best_, plain_))
                if (const std::uint32_t kind = best_.kindOfNode[node]; !problem_.kinds[kind].isControlPlane)
                    kinds.emplace_back(++seen[kind] > std::max(problem_.listed[kind], terms_.kept[kind]), kind);
            stableSort(kinds, {}, [](const auto& each) { return each.first; });
            for (std::uint32_t i = 0; i < *spreadOver; ++i) opened.push_back(kinds[i].second);
        }
        // A spread over hosts counts every node, so it holds only if all were there from the beginning.
        for (;;) {
            OpenNodes nodes(problem_, order, terms_);
            for (const std::uint32_t kind : opened) nodes.open(kind);
            spreadOver ? nodes.spread() : nodes.fill();
            if (nodes.packing().kindOfNode.size() == opened.size() || !problem_.spreadsOverHosts()) return offer(nodes.packing());
            opened = nodes.packing().kindOfNode;
        }
    }

    // Drops the empty nodes.
    void offer(const PodPacking& made) {
        PodPacking packing{{}, made.nodeOfPod, KindCounts(problem_.kinds.size())};
        std::vector<std::uint32_t> numbers(made.kindOfNode.size(), kNoPlace);
        for (std::uint32_t& node : packing.nodeOfPod) {
            if (node == kNoPlace) continue;
            if (numbers[node] == kNoPlace) {
                numbers[node] = static_cast<std::uint32_t>(packing.kindOfNode.size());
                ++packing.counts[packing.kindOfNode.emplace_back(made.kindOfNode[node])];
            }
            node = numbers[node];
        }
        if (best_.counts.empty() || costOf(packing) < costOf(best_)) best_ = std::move(packing);
    }

    // Packings are compared by their pods without a place, then by the nodes to add, the nodes in all, and the nodes in use.
    [[nodiscard]] std::tuple<std::ptrdiff_t, std::uint32_t, std::uint32_t, std::uint32_t> costOf(
        const PodPacking& packing) const {
        KindCounts all = terms_.kept;
        raiseEach(all, packing.counts);
        return {ranges::count(packing.nodeOfPod, kNoPlace), problem_.added(all), problem_.workers(all),
                problem_.workers(packing.counts)};
    }

    const PackingProblem& problem_;
    const PackingOrder& plain_;
    PackingTerms terms_;
    PodPacking best_;
};

// As in a real cluster, only the pods of the lost node or zone move.
NodeReserve reserveByMoving(const PackingProblem& problem, const PodPacking& packing, bool losesZone) {
    const PackingOrder order(problem, 0);
    PackingTerms terms{packing.counts};
    OpenNodes nodes(problem, order, terms);
    for (const std::uint32_t kind : packing.kindOfNode) nodes.open(kind);
    // The control plane counts for topology spread, even without pods.
    for (const std::uint32_t kind : problem.nodes)
        if (problem.kinds[kind].isControlPlane && nodes.packing().counts[kind] < problem.listed[kind]) nodes.open(kind);
    std::vector<PodIndices> podsOfNode(packing.kindOfNode.size());
    for (const std::uint32_t pod : order.pods) {
        nodes.move(pod, packing.nodeOfPod[pod]);
        if (packing.nodeOfPod[pod] != kNoPlace) podsOfNode[packing.nodeOfPod[pod]].push_back(pod);
    }
    PodIndices worst;
    const auto lose = [&](const std::vector<std::uint32_t>& lost) {
        if (PodIndices stranded = nodes.tryWithout(lost, podsOfNode); stranded.size() > worst.size()) worst = std::move(stranded);
    };
    for (const std::uint32_t node : losesZone ? std::vector<std::uint32_t>() : nodesByLoad(packing, order)) lose({node});
    for (terms.lostZone = 0; losesZone && terms.lostZone < problem.zones; ++terms.lostZone) {
        std::vector<std::uint32_t> lost;
        podsOfNode.resize(nodes.packing().kindOfNode.size());
        for (std::uint32_t node = 0; node < podsOfNode.size(); ++node)
            if (problem.kinds[nodes.packing().kindOfNode[node]].zone == terms.lostZone) lost.push_back(node);
        lose(lost);
    }
    return {nodes.packing().counts, worst};
}

}  // namespace

PodPacking packPods(const PackingProblem& problem, const Progress& progress) {
    const PackingOrder order(problem, 0);
    PackingSearch search(problem, order, {KindCounts(problem.kinds.size())});
    search.placeAll(progress);
    search.improve(leastWorkers(problem, search.best()), progress);
    return search.best();
}

PodPacking placePods(const PackingProblem& problem, const Progress& progress) {
    const PackingOrder order(problem, 0);
    PackingSearch search(problem, order, {KindCounts(problem.kinds.size())});
    search.placeAll(progress);
    return search.best();
}

NodeReserve reserveForNodeLoss(const PackingProblem& problem, const PodPacking& packing) {
    return reserveByMoving(problem, packing, false);
}

// All pods are packed anew without each zone in turn, unless a topology spread then depends on where they were.
NodeReserve reserveForZoneLoss(const PackingProblem& problem, const PodPacking& packing, const Progress& progress) {
    if (problem.countsLostNodes()) return reserveByMoving(problem, packing, true);
    PackingProblem placed = problem;
    placed.pods.clear();
    PodIndices pods;
    for (std::uint32_t pod = 0; pod < problem.pods.size(); ++pod)
        if (packing.nodeOfPod[pod] != kNoPlace) placed.pods.push_back(problem.pods[pods.emplace_back(pod)]);
    const PackingOrder order(placed, 0);
    NodeReserve reserve{packing.counts, {}};
    for (std::uint32_t zone = 0; zone < problem.zones && !progress.cancelled(); ++zone) {
        PackingSearch search(placed, order, {reserve.counts, zone});
        search.improve(problem.workers(packing.counts), progress);
        raiseEach(reserve.counts, search.best().counts);
        PodIndices stranded;
        for (std::uint32_t pod = 0; pod < pods.size(); ++pod)
            if (search.best().nodeOfPod[pod] == kNoPlace) stranded.push_back(pods[pod]);
        if (stranded.size() > reserve.stranded.size()) reserve.stranded = std::move(stranded);
    }
    return reserve;
}

}  // namespace loom
