#include "core/features/durability/loss_formula.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <set>

#include "core/base/ranges.h"
#include "core/model/laws/numerics.h"
#include "core/model/laws/tails.h"

namespace loom {

namespace {

using PlacerPolicy = BlockPlacer::Policy;

constexpr double kNegligibleOdds = 1e-30;
constexpr int kMaxDeadCountedByRack = 300;  // beyond, the number of deadly groups hardly varies about its mean

// Multiplies two polynomials and drops the terms above the degree of `a`.
std::vector<double> truncatedProduct(const std::vector<double>& a, const std::vector<double>& b) {
    std::vector<double> product(a.size());
    for (std::size_t i = 0; i < a.size(); ++i)
        for (std::size_t j = 0; i + j < a.size(); ++j) product[i + j] += a[i] * b[j];
    return product;
}

double lastCoefficientOfPower(std::vector<double> base, int exponent) {
    std::vector<double> power(base.size());
    power[0] = 1;
    for (; exponent > 0; exponent /= 2) {
        if (exponent % 2 == 1) power = truncatedProduct(power, base);
        base = truncatedProduct(base, base);
    }
    return power.back();
}

}  // namespace

LossFormula::LossFormula(const BlockPlacer& placer, double blocks)
    : placer_(&placer),
      blocks_(blocks),
      nodes_(static_cast<int>(placer.nodeCount())),
      racks_(static_cast<int>(placer.rackCount())),
      rackSize_(nodesIn(1)),
      units_(static_cast<int>(placer.redundancy().units())),
      fatal_(static_cast<int>(placer.redundancy().parity) + 1),
      groups_(laws::binomial(nodes_, fatal_)) {
    if (placer.policy() == PlacerPolicy::copysets) {
        std::set<BlockPlacer::Nodes> different;
        for (BlockPlacer::Nodes members : placer.copysets()) {
            std::ranges::sort(members);
            different.insert(std::move(members));
        }
        groups_ = static_cast<double>(different.size());
    } else if (placer.policy() == PlacerPolicy::window) {
        groups_ = std::min(groups_, nodes_ * laws::binomial(static_cast<int>(placer.window()), fatal_ - 1));
    } else if (onTwoRacks()) {
        groups_ = racks_ * (racks_ - 1.0) * rackSize_ * (units_ == 3 ? laws::binomial(rackSize_, 2) : rackSize_ / 2.0);
    }
    for (const auto& [pattern, chance] : rackPatterns()) tabulate(pattern, chance);
}

int LossFormula::nodesIn(int racks) const { return static_cast<int>(std::lround(static_cast<double>(racks) * nodes_ / racks_)); }

bool LossFormula::onTwoRacks() const {
    return placer_->policy() == PlacerPolicy::rack && racks_ > 1 && (units_ == 2 || (units_ == 3 && rackSize_ > 1));
}

// Places one replica on one rack and two on another, then each further replica on any node of a rack with room.
LossFormula::RackPatterns LossFormula::patternsByRack() const {
    RackPatterns patterns{{{1, 2}, 1}};
    const int size = (nodes_ + racks_ - 1) / racks_, most = std::min(size, static_cast<int>(placer_->maxPerRack()));
    for (int placed = 3; placed < units_; ++placed) {
        RackPatterns grown;
        for (const auto& [pattern, chance] : patterns) {
            const double inNewRacks = (racks_ - static_cast<double>(pattern.size())) * size;
            double open = inNewRacks;
            for (const int units : pattern) open += units < most ? size - units : 0;
            for (std::size_t rack = 0; rack <= pattern.size(); ++rack) {
                RackPattern next = pattern;
                if (rack == pattern.size()) next.push_back(0);
                const double nodes = rack == pattern.size() ? inNewRacks : next[rack] < most ? size - next[rack] : 0;
                ++next[rack];
                std::ranges::sort(next);
                if (nodes > 0) grown[next] += chance * nodes / open;
            }
        }
        patterns = std::move(grown);
    }
    return patterns;
}

// With window placement, a pattern counts the window's nodes instead of units, and the first unit outweighs all of them.
LossFormula::RackPatterns LossFormula::rackPatterns() const {
    RackPatterns patterns;
    const auto add = [&](const std::map<std::uint32_t, int>& byRack, double chance) {
        RackPattern pattern;
        for (const auto& rack : byRack) pattern.push_back(rack.second);
        std::ranges::sort(pattern);
        patterns[pattern] += chance;
    };
    if (placer_->policy() == PlacerPolicy::copysets) {
        for (const BlockPlacer::Nodes& members : placer_->copysets()) {
            std::map<std::uint32_t, int> byRack;
            for (const std::uint32_t node : members) ++byRack[placer_->rackOf(node)];
            add(byRack, 1 / static_cast<double>(placer_->copysets().size()));
        }
    } else if (placer_->policy() == PlacerPolicy::window) {
        const auto window = static_cast<int>(placer_->window());
        std::map<std::uint32_t, int> byRack;
        for (int step = 1; step <= window; ++step) ++byRack[placer_->rackOf(step)];
        for (int first = 0; first < nodes_; ++first) {
            const std::uint32_t own = placer_->rackOf(first), leaving = placer_->rackOf((first + 1) % nodes_);
            byRack[own] += window + 1;
            add(byRack, 1.0 / nodes_);
            byRack[own] -= window + 1;
            --byRack[leaving];
            ++byRack[placer_->rackOf((first + 1 + window) % nodes_)];
            ranges::erase_if(byRack, [](const auto& rack) { return rack.second == 0; });
        }
    } else if (placer_->policy() == PlacerPolicy::rack && units_ > 2 && racks_ > 1 && rackSize_ > 1) {
        return patternsByRack();
    } else if (placer_->policy() != PlacerPolicy::random) {
        std::map<std::uint32_t, int> byRack;
        for (int unit = 0; unit < units_; ++unit) ++byRack[unit % racks_];
        add(byRack, 1);
    }
    return patterns;
}

void LossFormula::tabulate(const RackPattern& pattern, double chance) {
    // Counts the combinations, keyed by how many of the pattern's racks are chosen and by their total count.
    std::map<std::pair<int, int>, double> ways{{{0, 0}, 1}};
    for (auto equal = pattern.begin(); equal != pattern.end();) {
        const auto end = std::upper_bound(equal, pattern.end(), *equal);
        const auto count = static_cast<int>(end - equal);
        std::map<std::pair<int, int>, double> more;
        for (int taken = 0; taken <= count; ++taken) {
            const double choices = laws::binomial(count, taken);
            for (const auto& [key, before] : ways) more[{key.first + taken, key.second + taken * *equal}] += before * choices;
        }
        ways = std::move(more);
        equal = end;
    }
    const auto racks = static_cast<int>(pattern.size()), window = static_cast<int>(placer_->window());
    for (const auto& [key, count] : ways) {
        const auto [dead, sum] = key;
        std::vector<double>& units = deadUnits_[{racks, dead}];
        units.resize(units_ + 1);
        const double weight = chance * count / laws::binomial(racks, dead);
        if (placer_->policy() != PlacerPolicy::window) {
            units[sum] += weight;
            continue;
        }
        for (int others = 0; others < units_; ++others)
            units[sum / (window + 1) + others] += weight * laws::hypergeometric(window, sum % (window + 1), units_ - 1, others);
    }
}

std::vector<double> LossFormula::unitsInRacks(int deadRacks) const {
    std::vector<double> chances(units_ + 1);
    if (deadRacks == 0 || placer_->policy() == PlacerPolicy::random) {
        for (int dead = 0; dead <= units_; ++dead) chances[dead] = laws::hypergeometric(nodes_, nodesIn(deadRacks), units_, dead);
        return chances;
    }
    for (const auto& [key, units] : deadUnits_) {
        const double weight = laws::hypergeometric(racks_, deadRacks, key.first, key.second);
        for (int dead = 0; dead <= units_; ++dead) chances[dead] += weight * units[dead];
    }
    return chances;
}

// A rack with d dead nodes of D adds C(d, 2) (D - d) deadly groups, or d (D - d) / 2 of two replicas, whatever the other racks
// have. So the chance that no block is on any of them is a coefficient of a power of one rack's polynomial.
double LossFormula::chanceOnTwoRacks(int deadRacks, int deadNodes, double share) const {
    const int liveRacks = racks_ - deadRacks, allDead = deadRacks * rackSize_ + deadNodes;
    const double exponent = -blocks_ * std::log1p(-share) / share / groups_;
    const auto spared = [&](int dead) {
        return std::exp(-exponent * (units_ == 3 ? laws::binomial(dead, 2) : dead / 2.0) * (allDead - dead));
    };
    std::vector<double> any = laws::binomialChances(rackSize_, deadNodes / (static_cast<double>(liveRacks) * rackSize_));
    any.resize(deadNodes + 1);
    std::vector<double> harmless = any;
    for (int dead = 0; dead <= deadNodes; ++dead) harmless[dead] *= spared(dead);
    const double inDeadRacks = deadRacks == 0 ? 1 : std::pow(spared(rackSize_), deadRacks);
    return 1 - inDeadRacks * lastCoefficientOfPower(harmless, liveRacks) / lastCoefficientOfPower(any, liveRacks);
}

// The probability that the dead nodes are in as many racks as a block with one unit a rack must lose.
double LossFormula::chanceOfEnoughRacks(int deadRacks, int deadNodes) const {
    const int needed = fatal_ - deadRacks, live = nodes_ - nodesIn(deadRacks);
    if (needed <= 0) return 1;
    std::vector<double> hit(needed + 1);
    hit[0] = 1;
    for (int dead = 0; dead < deadNodes && hit[needed] < 1 - 1e-12; ++dead)
        for (int racks = needed - 1; racks >= 0; --racks) {
            const double moved = hit[racks] * std::clamp((live - nodesIn(racks)) / static_cast<double>(live - dead), 0.0, 1.0);
            hit[racks + 1] += moved;
            hit[racks] -= moved;
        }
    return hit[needed];
}

LossOdds LossFormula::oddsOfCounts(int deadRacks, int deadNodes) const {
    const int live = nodes_ - nodesIn(deadRacks);
    const std::vector<double> inRacks = unitsInRacks(deadRacks);
    double share = 0;
    for (int gone = 0; gone <= units_; ++gone)
        for (int more = std::max(0, fatal_ - gone); more <= units_ - gone && inRacks[gone] > 0; ++more)
            share += inRacks[gone] * laws::hypergeometric(live, deadNodes, std::min(live, units_ - gone), more);
    if (share <= 0) return {};
    if (share >= 1 - 1e-12) return {1, 1};

    const double independent = laws::anyOf(share, blocks_);
    const auto inUse = [&](double perBlock) { return groups_ * laws::anyOf(std::min(1.0, perBlock / groups_), blocks_); };
    // With the minimum number of dead nodes at most one group is hit, so the groups' probabilities add up.
    const bool oneGroup = deadRacks == 0 && deadNodes == fatal_;
    const auto anyGroup = [&](double each, double groups, bool distinct) {
        return distinct ? each * groups : laws::anyOf(each, groups);
    };
    double chance = independent;
    if (placer_->policy() == PlacerPolicy::copysets) {
        chance = anyGroup(share, inUse(1), oneGroup && fatal_ == units_);
    } else if (placer_->policy() == PlacerPolicy::window) {
        const double subsets = laws::binomial(units_, fatal_);
        const double each = deadRacks == 0 ? laws::hypergeometric(nodes_, deadNodes, fatal_, fatal_) : share / subsets;
        chance = anyGroup(each, inUse(subsets), oneGroup);
    } else if (onTwoRacks()) {
        // A very small chance would be lost in rounding, and is that of independent blocks.
        if (independent > 1e-8 && deadNodes <= kMaxDeadCountedByRack && deadNodes < (racks_ - deadRacks) * rackSize_)
            chance = chanceOnTwoRacks(deadRacks, deadNodes, share);
    } else if (placer_->policy() == PlacerPolicy::spread && racks_ >= units_) {
        const double possible = std::max(share, chanceOfEnoughRacks(deadRacks, deadNodes));
        chance = possible * laws::anyOf(share / possible, blocks_);
    }
    return {std::max(share, std::min(chance, independent)), share};
}

LossOdds LossFormula::odds(const LossEvent& event) const {
    const int racks = std::min(racks_, static_cast<int>(event.racks)), live = nodes_ - nodesIn(racks);
    const int nodes = std::min(live, static_cast<int>(event.nodes));
    if (event.others == 0) return oddsOfCounts(racks, nodes);
    const std::vector<double> chances = laws::binomialChances(live - nodes, event.others);
    LossOdds sum;
    for (int more = 0; more <= live - nodes; ++more) {
        if (chances[more] < kNegligibleOdds) continue;
        const LossOdds odds = oddsOfCounts(racks, nodes + more);
        sum.chance += chances[more] * odds.chance;
        sum.share += chances[more] * odds.share;
    }
    return {std::min(1.0, sum.chance), std::min(1.0, sum.share)};
}

double LossFormula::unavailability(double nodeDown, double rackDown) const {
    std::vector<double> enoughMore(units_ + 1);  // by units in dead racks
    for (int gone = 0; gone <= units_; ++gone) {
        const std::vector<double> more = laws::binomialChances(units_ - gone, nodeDown);
        enoughMore[gone] = std::accumulate(more.begin() + std::max(0, fatal_ - gone), more.end(), 0.0);
    }
    const std::vector<double> racksDown = laws::binomialChances(racks_, rackDown);
    double share = 0;
    for (int racks = 0; racks <= racks_; ++racks) {
        if (racksDown[racks] < kNegligibleOdds) continue;
        const std::vector<double> inRacks = unitsInRacks(racks);
        share += racksDown[racks] * std::inner_product(inRacks.begin(), inRacks.end(), enoughMore.begin(), 0.0);
    }
    return std::min(1.0, share);
}

double LossFormula::saturatingBlocks() const {
    constexpr double kTimesEach = 10;
    if (nodes_ == units_) return 1;
    if (placer_->policy() == PlacerPolicy::copysets) return kTimesEach * static_cast<double>(placer_->copysets().size());
    // These placements use some groups far less often than others.
    if ((placer_->policy() == PlacerPolicy::window && fatal_ < units_) || (placer_->policy() == PlacerPolicy::rack && units_ > 3))
        return std::numeric_limits<double>::infinity();
    return std::ceil(kTimesEach * groups_ / laws::binomial(units_, fatal_));
}

}  // namespace loom
