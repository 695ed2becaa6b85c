// Nodes that fail one by one and are repaired: the time until too many are dead at once.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/durability/loss_trials.h"
#include "core/model/laws/reliability.h"

namespace loom {

// A birth-death chain over the number of dead nodes, in which each further death loses data with the chance that the placement
// gives it. For a cluster of one block's nodes it is the chain of laws::meanTimeToDataLoss. Exponential times, in s. The formula
// must outlive the chain.
class FailureChain {
public:
    FailureChain(const LossFormula& formula, double meanTimeToFailure, double repairTime, laws::Repair repair);

    [[nodiscard]] double meanTimeToLoss() const { return solve(chances_); }
    // Trials on placed blocks estimate how often dead nodes lose data. Failures and repairs are then drawn in regenerative
    // cycles, with failures made likelier than they are and weighted down.
    [[nodiscard]] TrialEstimate simulateMeanTimeToLoss(const TrialOptions& options) const;

private:
    using Chances = std::vector<double>;  // probability of a loss, by the number of dead nodes
    struct Walk {
        double time = 0, loss = 0, survival = 1;
    };

    [[nodiscard]] double failures(std::size_t dead) const;  // failures per second
    [[nodiscard]] double repairs(std::size_t dead) const;
    [[nodiscard]] double solve(const Chances& chances) const;
    [[nodiscard]] Chances between(const std::vector<std::uint32_t>& levels, const std::vector<TrialEstimate>& tried) const;
    // Takes at least one step, until `to` nodes are dead or data is lost for sure.
    [[nodiscard]] Walk walk(const Chances& chances, std::size_t from, std::size_t to, bool biased, RandomStream& random,
                            std::uint64_t& steps) const;
    [[nodiscard]] TrialEstimate simulateCycles(const Chances& chances, const TrialOptions& options) const;

    const LossFormula* formula_;
    double failureRate_, repairRate_;
    laws::Repair repair_;
    Chances chances_;  // ends where a loss is certain or the state is too rare to matter
};

}  // namespace loom
