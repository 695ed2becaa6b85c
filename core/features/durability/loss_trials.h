// Estimates the data lost to simultaneous node failures by Monte Carlo trials on placed blocks.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/base/progress.h"
#include "core/features/durability/loss_formula.h"
#include "core/features/durability/trial_estimate.h"

namespace loom {

struct TrialOptions {
    std::uint64_t seed = 1;
    std::uint64_t trials = 0;  // trials of each event, rounded up to a multiple of 64; 0: 10,000, fewer for many blocks
    std::uint64_t maxBlocks = 10'000'000;  // limit on the blocks that are placed
    const Progress* progress = nullptr;    // once it is cancelled the results mean nothing
};

// Whether there are more blocks than may be placed, and the rest would have mattered: chances then come out too low.
bool placesTooFew(const LossFormula& formula, const TrialOptions& options);

struct LossTrials {
    TrialEstimate chance, share;  // estimates of the fields of LossOdds
    std::uint64_t trials = 0;
    std::uint64_t blocks = 0;  // blocks that were placed
};

// Returns one result per event. The formula only determines how much work is needed.
std::vector<LossTrials> simulateLosses(const LossFormula& formula, std::span<const LossEvent> events,
                                       const TrialOptions& options);

// The chance of a loss for each number of dead nodes, none below parity + 1. However rare a loss is, the relative error is small:
// there every trial kills a block, and counts for less the more it kills (Karp and Luby's estimator of a union).
std::vector<TrialEstimate> simulateRareLosses(const LossFormula& formula, std::span<const std::uint32_t> deadNodes,
                                              const TrialOptions& options);

// Estimates LossFormula::unavailability by importance sampling.
TrialEstimate simulateUnavailability(const BlockPlacer& placer, double nodeDown, double rackDown, const TrialOptions& options);

}  // namespace loom
