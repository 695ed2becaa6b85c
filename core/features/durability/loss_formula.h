// Computes the data lost to simultaneous node failures, by combinatorics.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "core/features/storage/block_placement.h"

namespace loom {

// Whole racks and further nodes, all drawn at random, that lose their disks before anything is repaired.
struct LossEvent {
    std::uint32_t racks = 0;
    std::uint32_t nodes = 0;
    double others = 0;  // chance that each of the remaining nodes dies, too
    friend bool operator==(const LossEvent&, const LossEvent&) = default;
};

struct LossOdds {
    double chance = 0;  // probability that some block is lost
    double share = 0;   // share of the blocks that are lost, on average over all such events
    [[nodiscard]] double shareWhenLost() const { return chance > 0 ? share / chance : 0; }
};

// Shares are exact for racks of one size. Chances are exact for `random`, and for two or three replicas by `rack` on racks of one
// size; elsewhere groups of nodes count as independent, as in Cidon et al., Copysets, USENIX ATC 2013. The placer must outlive
// the formula.
class LossFormula {
public:
    // Each block lies on redundancy().units() nodes. The placer must have at least that many.
    LossFormula(const BlockPlacer& placer, double blocks);

    [[nodiscard]] LossOdds odds(const LossEvent& event) const;
    // The share of the blocks that cannot be read while each node and each rack is away with its own chance.
    [[nodiscard]] double unavailability(double nodeDown, double rackDown) const;
    // With so many blocks, all but e^-10 of the deadly groups of nodes that the policy allows are in use. May be infinite.
    [[nodiscard]] double saturatingBlocks() const;
    [[nodiscard]] const BlockPlacer& placer() const { return *placer_; }
    [[nodiscard]] double blocks() const { return blocks_; }

private:
    using RackPattern = std::vector<int>;  // units by rack, ascending
    using RackPatterns = std::map<RackPattern, double>;

    [[nodiscard]] RackPatterns patternsByRack() const;
    [[nodiscard]] RackPatterns rackPatterns() const;
    void tabulate(const RackPattern& pattern, double chance);
    // Element k is the probability that k units of a block are in the dead racks.
    [[nodiscard]] std::vector<double> unitsInRacks(int deadRacks) const;
    [[nodiscard]] LossOdds oddsOfCounts(int deadRacks, int deadNodes) const;
    [[nodiscard]] double chanceOnTwoRacks(int deadRacks, int deadNodes, double share) const;
    [[nodiscard]] double chanceOfEnoughRacks(int deadRacks, int deadNodes) const;
    [[nodiscard]] bool onTwoRacks() const;
    [[nodiscard]] int nodesIn(int racks) const;

    const BlockPlacer* placer_;
    double blocks_;
    int nodes_, racks_, rackSize_, units_;
    int fatal_;          // dead units that lose a block
    double groups_ = 0;  // different copysets, or sets of `fatal_` nodes that the policy allows
    // By the racks that a block is on and how many of them are dead: the chances of its dead units, times that of so many racks.
    std::map<std::pair<int, int>, std::vector<double>> deadUnits_;
};

}  // namespace loom
