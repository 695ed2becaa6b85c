// Divides items between two sides at the least total cost, as a minimum s-t cut.
#pragma once

#include <cstdint>
#include <vector>

namespace loom {

// Costs are whole numbers, so the result is exact. Their sum must fit the type.
class MinimumCut {
public:
    explicit MinimumCut(std::uint32_t items) : arcsOf_(items + 2), source_(items), sink_(items + 1) {}

    void addItemCost(std::uint32_t item, std::int64_t ifLocal, std::int64_t ifRemote);
    // The costs of separating two items.
    void addPairCost(std::uint32_t first, std::uint32_t second, std::int64_t ifFirstLocal, std::int64_t ifFirstRemote);
    // Returns the least total cost. Call it once.
    std::int64_t solve();
    // After solve(). Of several best divisions, this is the one with the fewest remote items.
    [[nodiscard]] bool isRemote(std::uint32_t item) const { return level_[item] >= 0; }

private:
    struct Arc {
        std::uint32_t to;
        std::int64_t residual;
    };
    bool findLevels();
    std::int64_t augment(std::uint32_t from, std::int64_t limit);

    std::vector<Arc> arcs_;                           // arcs 2k and 2k + 1 are each other's reverse
    std::vector<std::vector<std::uint32_t>> arcsOf_;  // by vertex
    std::vector<std::int32_t> level_;                 // by vertex: its distance from the source, or -1
    std::vector<std::uint32_t> nextArc_;              // by vertex: the first of its arcs that may still lead to the sink
    std::uint32_t source_, sink_;                     // the remote side and the local side
};

}  // namespace loom
