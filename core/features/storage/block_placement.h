// Which nodes get the replicas of a block, or the units of a coded one. Pure decisions: the caller keeps the blocks and the
// streams.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"
#include "core/base/rng.h"
#include "core/base/spec.h"

namespace loom {

// A block is kept as data + parity units on as many nodes, and any `data` of them give it back. Three replicas are {1, 2}.
struct Redundancy {
    static constexpr std::uint32_t kMaxUnits = 64;

    std::uint32_t data = 1;
    std::uint32_t parity = 2;
    [[nodiscard]] std::uint32_t units() const { return data + parity; }
    [[nodiscard]] bool coded() const { return data > 1; }
    friend bool operator==(const Redundancy&, const Redundancy&) = default;
};

// rack, spread, random, window[size=11], copysets[scatter=10].
const std::vector<RegistryEntry>& blockPlacementRegistry();

// Nodes are numbered from 0 by the caller. Immutable, shared by any number of threads.
class BlockPlacer {
public:
    enum class Policy : std::uint8_t { rack, spread, random, window, copysets };
    using Nodes = std::vector<std::uint32_t>;
    // Whether a node may take a unit: not down, stale or full. If empty, all nodes may.
    using Usable = Function<bool(std::uint32_t node)>;
    static constexpr std::uint32_t kNoNode = 0xFFFFFFFFu;

    // `rackOfNode` has a number for each node, the same for those of one rack. `seed` makes the copysets.
    static Result<BlockPlacer> make(const Spec& policy, Redundancy redundancy, const Nodes& rackOfNode, std::uint64_t seed);

    // The nodes of a new block, in the order of the write pipeline; fewer than its units where too few are usable. The first is
    // `writer` if that is usable; kNoNode: a client outside.
    void place(std::uint32_t writer, const Usable& usable, RandomStream& random, Nodes& holders) const;
    // One more node for a block that is on `holders`, or on its way there; kNoNode: none is usable. Where the policy's own choice
    // is not usable, another node is taken: a replica in the wrong place is better than none.
    [[nodiscard]] std::uint32_t replacement(std::span<const std::uint32_t> holders, const Usable& usable,
                                            RandomStream& random) const;
    // Chooses the holder that deletes an excess replica: the one with the least free space among those that the policy can spare.
    // `holders` must not be empty.
    [[nodiscard]] std::uint32_t surplus(std::span<const std::uint32_t> holders,
                                        const Function<double(std::uint32_t node)>& freeSpace) const;
    // Whether a balancer may move the unit on `from` to `to` without making the placement worse.
    [[nodiscard]] bool mayMove(std::span<const std::uint32_t> holders, std::uint32_t from, std::uint32_t to) const;

    // With erasure coding, the policy `rack` becomes `spread`.
    [[nodiscard]] Policy policy() const { return policy_; }
    [[nodiscard]] Redundancy redundancy() const { return redundancy_; }
    [[nodiscard]] std::uint32_t nodeCount() const { return static_cast<std::uint32_t>(rackOf_.size()); }
    [[nodiscard]] std::uint32_t rackCount() const { return static_cast<std::uint32_t>(racks_.size()); }
    // Racks are numbered from 0 in the order of their first nodes.
    [[nodiscard]] std::uint32_t rackOf(std::uint32_t node) const { return rackOf_[node]; }
    [[nodiscard]] const Nodes& nodesOf(std::uint32_t rack) const { return racks_[rack]; }
    [[nodiscard]] std::uint32_t maxPerRack() const { return maxPerRack_; }  // units of one block, under `rack`
    [[nodiscard]] std::uint32_t window() const { return window_; }
    [[nodiscard]] const std::vector<Nodes>& copysets() const { return copysets_; }

private:
    struct Choice;

    BlockPlacer() = default;
    void makeCopysets(std::uint32_t permutations, bool acrossRacks);
    [[nodiscard]] std::uint32_t next(const Choice& choice, bool newBlock) const;
    [[nodiscard]] std::uint32_t nextByRack(const Choice& choice, bool newBlock) const;
    [[nodiscard]] std::uint32_t nextSpread(const Choice& choice) const;
    [[nodiscard]] std::uint32_t nextInWindow(const Choice& choice, bool newBlock) const;
    [[nodiscard]] std::uint32_t nextInCopyset(const Choice& choice) const;
    [[nodiscard]] std::uint32_t inRack(std::span<const std::uint32_t> holders, std::uint32_t rack) const;
    [[nodiscard]] std::uint32_t windowStart(std::span<const std::uint32_t> holders) const;
    // How badly `holders` violate the policy; 0 if they satisfy it.
    [[nodiscard]] std::uint32_t misfit(std::span<const std::uint32_t> holders) const;

    Policy policy_ = Policy::rack;
    Redundancy redundancy_;
    std::uint64_t seed_ = 0;
    Nodes rackOf_;
    std::vector<Nodes> racks_;
    std::uint32_t maxPerRack_ = 0;
    std::uint32_t window_ = 0;
    std::vector<Nodes> copysets_;
    std::vector<Nodes> copysetsOf_;  // by node
};

}  // namespace loom
