// How likely it is that data is lost, by formula and by simulation. resources/manual/explanations/durability.md is the manual.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/features/durability/durability_question.h"

namespace loom {

enum class DataLossCause : std::uint8_t {
    nodes,     // too many nodes fail independently within one repair
    rack,      // a rack fails, and further nodes while it is repaired
    twoRacks,  // a second rack fails while the first is repaired
    powerCut,
    burst,
};

// Rates are in losses per second.
struct CauseOfLoss {
    DataLossCause cause = DataLossCause::nodes;
    double rate = 0;
    double shareWhenLost = 0;  // mean share of the blocks that a loss takes
    std::optional<TrialEstimate> triedRate = {};
};

struct EventOutcome {
    LossEvent event;
    LossOdds odds;
    std::optional<LossTrials> tried = {};
};

// Times are in s. The simulated (`tried`) results are absent if the question asks for no simulation.
struct DurabilityAnswer {
    DataLayout layout;
    double space = 0;        // bytes on disk per byte of user data
    double nodeBytes = 0;    // data stored on one node
    double repairBytes = 0;  // bytes read to rebuild one node's data
    double repairTime = 0;   // detection included

    // The risk of the whole cluster, by all causes.
    std::vector<CauseOfLoss> causes;  // the likeliest first
    double meanTimeToLoss = 0;
    double chance = 0;  // probability of any loss within the period
    double shareWhenLost = 0;
    std::optional<TrialEstimate> triedMeanTimeToLoss, triedChance;
    bool triedTooFewBlocks = false;  // see placesTooFew()

    // The risk of one block or stripe from independent node failures, as vendors quote it.
    double blockMeanTimeToLoss = 0;
    double blockChance = 0;
    laws::RebuildWindows blockWindows;

    double nodeDown = 0;
    double unavailability = 0;  // share of the blocks that cannot be read, on average
    std::optional<TrialEstimate> triedUnavailability;

    std::vector<EventOutcome> events;
};

// -log10 of a chance: 0.001 is three nines of durability.
double ninesOf(double chance);

// Refuses a layout that the cluster cannot hold.
Result<BlockPlacer> placerOfLayout(const DurabilityQuestion& question, const DataLayout& layout);
// Fails like placerOfLayout(), and also when cancelled.
Result<DurabilityAnswer> assessLayout(const DurabilityQuestion& question, const DataLayout& layout,
                                      const Progress* progress = nullptr);

// The index of the layout least likely to lose data; ties go to the least space. `answers` must not be empty.
std::size_t safestLayout(std::span<const DurabilityAnswer> answers);

}  // namespace loom
