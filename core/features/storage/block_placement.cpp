#include "core/features/storage/block_placement.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <string>
#include <utility>

#include "core/base/function.h"
#include "core/base/param_defs.h"
#include "core/base/ranges.h"
#include "core/base/shuffle.h"

namespace loom {

namespace {

constexpr std::uint64_t kMaxCopysetPlaces = 20'000'000;  // nodes x permutations

bool holdsUnit(std::span<const std::uint32_t> holders, std::uint32_t node) {
    return ranges::find(holders, node) != holders.end();
}

// Draws uniformly among the numbers below `count` that fit, or returns kNoNode. Falls back to a full scan if a few draws fail.
template <class Fits>
std::uint32_t drawFitting(std::size_t count, RandomStream& random, const Fits& fits) {
    for (std::size_t draw = 0; draw < std::min<std::size_t>(count, 32); ++draw)
        if (const auto drawn = static_cast<std::uint32_t>(random.below(count)); fits(drawn)) return drawn;
    BlockPlacer::Nodes fitting;
    for (std::uint32_t each = 0; each < count; ++each)
        if (fits(each)) fitting.push_back(each);
    return fitting.empty() ? BlockPlacer::kNoNode : fitting[random.below(fitting.size())];
}

}  // namespace

const std::vector<RegistryEntry>& blockPlacementRegistry() {
    // In the order of BlockPlacer::Policy.
    static const std::vector<RegistryEntry> table{
        {"rack",
         "One replica at the writer, two in one other rack, further ones anywhere; erasure-coded units are placed as by spread",
         "Apache Hadoop, BlockPlacementPolicyDefault",
         {}},
        {"spread", "On as many racks as possible, evenly", "Apache Hadoop, BlockPlacementPolicyRackFaultTolerant", {}},
        {"random", "On any nodes, whatever their racks", "", {}},
        {"window",
         "The first replica anywhere, the others among the nodes that follow it",
         "Cidon et al., Copysets, USENIX ATC 2013",
         {integerParam("size", "11", 1, 1000, "nodes after the first replica's that may take the others")}},
        {"copysets",
         "All replicas in one of a few fixed groups of nodes",
         "Cidon et al., Copysets, USENIX ATC 2013",
         {integerParam("scatter", "10", 1, 1000, "scatter width: the nodes with which one node shares blocks"),
          booleanParam("racks", true, "the nodes of a group are in different racks")}}};
    return table;
}

// The choice of one more node for a block.
struct BlockPlacer::Choice {
    std::span<const std::uint32_t> holders;
    const Usable* usable = nullptr;
    RandomStream* random = nullptr;

    [[nodiscard]] bool open(std::uint32_t node) const { return !holdsUnit(holders, node) && (!*usable || (*usable)(node)); }
    template <class Fits>
    [[nodiscard]] std::uint32_t any(std::uint32_t nodes, const Fits& fits) const {
        return drawFitting(nodes, *random, [&](std::uint32_t node) { return fits(node) && open(node); });
    }
    [[nodiscard]] std::uint32_t among(const Nodes& nodes) const {
        const std::uint32_t place = drawFitting(nodes.size(), *random, [&](std::uint32_t at) { return open(nodes[at]); });
        return place == kNoNode ? kNoNode : nodes[place];
    }
};

Result<BlockPlacer> BlockPlacer::make(const Spec& policy, Redundancy redundancy, const Nodes& rackOfNode, std::uint64_t seed) {
    const Result<const RegistryEntry*> entry = findEntry(blockPlacementRegistry(), policy.name, Message("placement"));
    if (!entry) return entry.error();
    const Result<Params> params = checkParams(policy, **entry);
    if (!params) return params.error();
    if (rackOfNode.empty()) return failure("there is no node to keep blocks on");
    if (redundancy.data == 0 || std::uint64_t{redundancy.data} + redundancy.parity > Redundancy::kMaxUnits)
        return failure("a block has 1 to %1 replicas or units", {Redundancy::kMaxUnits});

    BlockPlacer placer;
    placer.policy_ = static_cast<Policy>(*entry - blockPlacementRegistry().data());
    if (placer.policy_ == Policy::rack && redundancy.coded()) placer.policy_ = Policy::spread;
    placer.redundancy_ = redundancy;
    placer.seed_ = seed;
    std::map<std::uint32_t, std::uint32_t> numbers;
    for (const std::uint32_t given : rackOfNode) {
        const auto [rack, isNew] = numbers.try_emplace(given, placer.rackCount());
        if (isNew) placer.racks_.emplace_back();
        placer.racks_[rack->second].push_back(placer.nodeCount());
        placer.rackOf_.push_back(rack->second);
    }

    // Hadoop's getMaxNodesPerRack.
    const std::uint32_t units = std::min(redundancy.units(), placer.nodeCount());
    const std::uint32_t most = (units - 1) / placer.rackCount() + 2;
    placer.maxPerRack_ = placer.rackCount() == 1 || units == 1 ? units : most - (most == units ? 1 : 0);

    if (placer.policy_ == Policy::window) {
        const auto size = static_cast<std::uint32_t>(params->integer("size"));
        if (size + 1 < redundancy.units())
            return failure("a window of %1 nodes is too small for %2 replicas or units: size must be at least %3",
                           {size, redundancy.units(), redundancy.units() - 1});
        placer.window_ = std::min(size, placer.nodeCount() - 1);
    } else if (placer.policy_ == Policy::copysets) {
        // Each permutation gives a node units - 1 more partners.
        const auto scatter = static_cast<std::uint32_t>(params->integer("scatter"));
        const std::uint32_t permutations = units == 1 ? 1 : (scatter + units - 2) / (units - 1);
        if (std::uint64_t{permutations} * placer.nodeCount() > kMaxCopysetPlaces)
            return failure("a scatter width of %1 makes too many copysets of so many nodes", {scatter});
        placer.makeCopysets(permutations, params->boolean("racks"));
    }
    return placer;
}

// Deals the nodes to the sets round-robin, rack by rack, so that nodes of one rack end up in different sets.
void BlockPlacer::makeCopysets(std::uint32_t permutations, bool acrossRacks) {
    const std::uint32_t nodes = nodeCount(), units = std::min(redundancy_.units(), nodes), sets = (nodes + units - 1) / units;
    copysetsOf_.resize(nodes);
    for (std::uint32_t permutation = 0; permutation < permutations; ++permutation) {
        RandomStream random(seed_, Purpose::copysets, permutation);
        Nodes line, order(rackCount());
        std::iota(order.begin(), order.end(), 0U);
        randomShuffle(order, random);
        for (const std::uint32_t rack : order) {
            Nodes members = racks_[rack];
            randomShuffle(members, random);
            line.insert(line.end(), members.begin(), members.end());
        }
        if (!acrossRacks) randomShuffle(line, random);
        for (std::uint32_t set = 0; set < sets; ++set) {
            Nodes members;
            for (std::uint32_t at = set; at < nodes; at += sets) members.push_back(line[at]);
            // Where the nodes do not divide evenly, a short set borrows from the others.
            const Usable all;
            while (members.size() < units) members.push_back(nextSpread({members, &all, &random}));
            for (const std::uint32_t member : members)
                copysetsOf_[member].push_back(static_cast<std::uint32_t>(copysets_.size()));
            copysets_.push_back(std::move(members));
        }
    }
}

void BlockPlacer::place(std::uint32_t writer, const Usable& usable, RandomStream& random, Nodes& holders) const {
    holders.clear();
    if (writer < nodeCount()) {
        const Choice first{holders, &usable, &random};
        // As Hadoop's chooseLocalStorage: the writer's rack comes next.
        const std::uint32_t near = policy_ == Policy::rack && !first.open(writer) ? first.among(racks_[rackOf_[writer]]) : writer;
        if (near != kNoNode && first.open(near)) holders.push_back(near);
    }
    while (holders.size() < redundancy_.units()) {
        const std::uint32_t node = next({holders, &usable, &random}, true);
        if (node == kNoNode) return;
        holders.push_back(node);
    }
}

std::uint32_t BlockPlacer::replacement(std::span<const std::uint32_t> holders, const Usable& usable, RandomStream& random) const {
    return next({holders, &usable, &random}, false);
}

std::uint32_t BlockPlacer::next(const Choice& choice, bool newBlock) const {
    std::uint32_t node = kNoNode;
    if (!choice.holders.empty()) {
        if (policy_ == Policy::rack) node = nextByRack(choice, newBlock);
        if (policy_ == Policy::spread) node = nextSpread(choice);
        if (policy_ == Policy::window) node = nextInWindow(choice, newBlock);
        if (policy_ == Policy::copysets) node = nextInCopyset(choice);
    }
    return node != kNoNode ? node : choice.any(nodeCount(), [](std::uint32_t) { return true; });
}

std::uint32_t BlockPlacer::inRack(std::span<const std::uint32_t> holders, std::uint32_t rack) const {
    std::uint32_t count = 0;
    for (const std::uint32_t node : holders) count += rackOf_[node] == rack ? 1 : 0;
    return count;
}

// Hadoop's chooseTargetInOrder. A third replica that is made later joins the first, which is the source of the copying.
std::uint32_t BlockPlacer::nextByRack(const Choice& choice, bool newBlock) const {
    if (rackCount() == 1) return kNoNode;
    const std::uint32_t first = rackOf_[choice.holders.front()], last = rackOf_[choice.holders.back()];
    std::uint32_t node = kNoNode;
    if (inRack(choice.holders, first) == choice.holders.size()) {
        node = choice.any(nodeCount(), [&](std::uint32_t each) { return rackOf_[each] != first; });
    } else if (choice.holders.size() == 2) {
        node = choice.among(racks_[newBlock ? last : first]);
        if (node == kNoNode) node = choice.among(racks_[newBlock ? first : last]);
    }
    if (node != kNoNode) return node;
    return choice.any(nodeCount(), [&](std::uint32_t each) { return inRack(choice.holders, rackOf_[each]) < maxPerRack_; });
}

std::uint32_t BlockPlacer::nextSpread(const Choice& choice) const {
    const auto held = static_cast<std::uint32_t>(choice.holders.size());
    for (std::uint32_t most = held / rackCount(); most <= held; ++most) {
        const std::uint32_t node =
            choice.any(nodeCount(), [&](std::uint32_t each) { return inRack(choice.holders, rackOf_[each]) <= most; });
        if (node != kNoNode) return node;
    }
    return kNoNode;
}

// The holder from which all are reached soonest, going round the ring.
std::uint32_t BlockPlacer::windowStart(std::span<const std::uint32_t> holders) const {
    const auto reach = [&](std::uint32_t start) {
        std::uint32_t farthest = 0;
        for (const std::uint32_t node : holders) farthest = std::max(farthest, (node + nodeCount() - start) % nodeCount());
        return farthest;
    };
    return *std::ranges::min_element(holders, {}, reach);
}

std::uint32_t BlockPlacer::nextInWindow(const Choice& choice, bool newBlock) const {
    const std::uint32_t start = newBlock ? choice.holders.front() : windowStart(choice.holders);
    const auto nodeAt = [&](std::uint32_t step) { return (start + 1 + step) % nodeCount(); };
    const std::uint32_t step = drawFitting(window_, *choice.random, [&](std::uint32_t at) { return choice.open(nodeAt(at)); });
    if (step != kNoNode) return nodeAt(step);
    for (std::uint32_t beyond = window_; beyond < nodeCount(); ++beyond)
        if (choice.open(nodeAt(beyond))) return nodeAt(beyond);
    return kNoNode;
}

std::uint32_t BlockPlacer::nextInCopyset(const Choice& choice) const {
    const Nodes& sets = copysetsOf_[choice.holders.front()];
    const std::uint32_t whole = drawFitting(sets.size(), *choice.random, [&](std::uint32_t at) {
        std::size_t held = 0;
        for (const std::uint32_t node : copysets_[sets[at]]) {
            if (holdsUnit(choice.holders, node))
                ++held;
            else if (!choice.open(node))
                return false;
        }
        return held == choice.holders.size() && held < copysets_[sets[at]].size();
    });
    if (whole != kNoNode) return choice.among(copysets_[sets[whole]]);
    // The set has lost a node. All blocks with these holders get the same replacement, which adds one copyset instead of one per
    // block.
    std::uint64_t key = 0;
    for (const std::uint32_t node : choice.holders) key += RandomStream(seed_, Purpose::copysets, ~std::uint64_t{node}).next();
    RandomStream same(seed_, Purpose::copysets, key);
    return nextSpread({choice.holders, choice.usable, &same});
}

std::uint32_t BlockPlacer::misfit(std::span<const std::uint32_t> holders) const {
    if (holders.size() < 2 || policy_ == Policy::random) return 0;
    const auto held = static_cast<std::uint32_t>(holders.size());
    if (policy_ == Policy::rack) return rackCount() > 1 && inRack(holders, rackOf_[holders.front()]) == held ? 1 : 0;
    std::uint32_t count = 0;
    if (policy_ == Policy::spread) {
        for (const std::uint32_t node : holders) count += inRack(holders, rackOf_[node]) - 1;
    } else if (policy_ == Policy::window) {
        const std::uint32_t start = windowStart(holders);
        for (const std::uint32_t node : holders) count += (node + nodeCount() - start) % nodeCount() > window_ ? 1 : 0;
    } else {
        count = held;
        for (const std::uint32_t node : holders)
            for (const std::uint32_t set : copysetsOf_[node]) {
                const auto outside = [&](std::uint32_t each) { return !holdsUnit(copysets_[set], each); };
                count = std::min(count, static_cast<std::uint32_t>(ranges::count_if(holders, outside)));
            }
    }
    return count;
}

std::uint32_t BlockPlacer::surplus(std::span<const std::uint32_t> holders,
                                   const Function<double(std::uint32_t)>& freeSpace) const {
    return *std::ranges::min_element(holders, {}, [&](std::uint32_t node) {
        Nodes rest(holders.begin(), holders.end());
        std::erase(rest, node);
        return std::pair(misfit(rest), freeSpace(node));
    });
}

bool BlockPlacer::mayMove(std::span<const std::uint32_t> holders, std::uint32_t from, std::uint32_t to) const {
    if (holdsUnit(holders, to) || !holdsUnit(holders, from)) return false;
    // Hadoop's isMovable: the block stays on as many racks.
    if (policy_ == Policy::rack)
        return rackOf_[from] == rackOf_[to] || inRack(holders, rackOf_[from]) > 1 || inRack(holders, rackOf_[to]) == 0;
    Nodes moved(holders.begin(), holders.end());
    std::ranges::replace(moved, from, to);
    return misfit(moved) <= misfit(holders);
}

}  // namespace loom
