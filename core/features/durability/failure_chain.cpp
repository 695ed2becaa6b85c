#include "core/features/durability/failure_chain.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace loom {

namespace {

constexpr double kSureLoss = 1 - 1e-9;

// The probability that the `dead`-th node failure loses data, given that none was lost before.
double lossByDeath(const std::vector<double>& chances, std::size_t dead) {
    return chances[dead - 1] >= 1 ? 1 : (chances[dead] - chances[dead - 1]) / (1 - chances[dead - 1]);
}

}  // namespace

FailureChain::FailureChain(const LossFormula& formula, double meanTimeToFailure, double repairTime, laws::Repair repair)
    : formula_(&formula), failureRate_(1 / meanTimeToFailure), repairRate_(1 / repairTime), repair_(repair), chances_{0} {
    // Both are logarithms: the frequency of this many dead nodes, and the largest contribution of any count to the losses.
    double often = 0, greatest = -std::numeric_limits<double>::infinity();
    for (std::uint32_t dead = 1; dead <= formula.placer().nodeCount(); ++dead) {
        chances_.push_back(std::max(chances_.back(), formula.odds({0, dead}).chance));
        often += std::log((formula.placer().nodeCount() - dead + 1) * failureRate_ / repairs(dead));
        greatest = std::max(greatest, often + std::log(chances_.back()));
        if (chances_.back() > kSureLoss || often < greatest - 25) break;
    }
}

double FailureChain::failures(std::size_t dead) const {
    return dead + 1 < chances_.size() ? static_cast<double>(formula_->placer().nodeCount() - dead) * failureRate_ : 0;
}

double FailureChain::repairs(std::size_t dead) const {
    return static_cast<double>(repair_ == laws::Repair::parallel ? dead : std::min<std::size_t>(dead, 1)) * repairRate_;
}

// Solves from the most dead nodes down, avoiding subtraction. Each level has the time until one node fewer is dead or data is
// lost, and the probability of the latter.
double FailureChain::solve(const Chances& chances) const {
    double time = 0, loss = 1;
    for (std::size_t dead = chances.size(); dead-- > 0;) {
        const double lossNext = dead + 1 < chances.size() ? lossByDeath(chances, dead + 1) : 0;
        const double onward = failures(dead) * (1 - lossNext), losing = failures(dead) * lossNext + onward * loss;
        time = (1 + onward * time) / (repairs(dead) + losing);
        loss = losing / (repairs(dead) + losing);
    }
    return time;
}

// Interpolates linearly between logarithms.
FailureChain::Chances FailureChain::between(const std::vector<std::uint32_t>& levels,
                                            const std::vector<TrialEstimate>& tried) const {
    Chances chances(chances_.size());
    for (std::size_t level = 0; level < levels.size(); ++level) {
        const std::uint32_t high = levels[level], low = level == 0 ? high - 1 : levels[level - 1];
        for (std::uint32_t dead = low + 1; dead <= high; ++dead) {
            double chance = tried[level].value;
            if (dead < high)
                chance *= std::pow(tried[level - 1].value / chance, std::log(1.0 * high / dead) / std::log(1.0 * high / low));
            chances[dead] = std::clamp(chance, chances[dead - 1], 1.0);
        }
    }
    if (chances_.back() > kSureLoss) chances.back() = 1;
    return chances;
}

FailureChain::Walk FailureChain::walk(const Chances& chances, std::size_t from, std::size_t to, bool biased, RandomStream& random,
                                      std::uint64_t& steps) const {
    Walk walk;
    std::size_t dead = from;
    do {
        const double rate = failures(dead) + repairs(dead), up = failures(dead) / rate;
        const double tried = biased && chances[dead] == 0 ? std::max(up, std::min(0.9, 1 - up)) : up;
        walk.time +=
            walk.survival * (-(1 / rate) * std::log(random.uniform()));  // the faster logarithm: no fingerprint depends on it
        if (random.uniform() < tried) {
            const double loss = lossByDeath(chances, ++dead);
            walk.loss += walk.survival * up / tried * loss;
            walk.survival *= up / tried * (1 - loss);
        } else {
            --dead;
            walk.survival *= (1 - up) / (1 - tried);
        }
        ++steps;
    } while (dead != to && walk.survival > 0);
    return walk;
}

// Cycles begin and end with the usual number of dead nodes. The time is that to get there, and then that of a cycle over the
// chance that one loses data.
TrialEstimate FailureChain::simulateCycles(const Chances& chances, const TrialOptions& options) const {
    constexpr double kCycles = 100'000;
    constexpr std::uint64_t kMaxSteps = 20'000'000;
    std::size_t usual = 0;
    while (failures(usual) > repairs(usual + 1) && chances[usual + 1] < 1) ++usual;
    RandomStream random(options.seed, Purpose::durability, ~std::uint64_t{0});
    TrialMean approach, arrival, length, loss;
    for (std::uint64_t steps = 0; loss.count() < kCycles && steps < kMaxSteps && !Progress::cancelled(options.progress);) {
        const Walk first = usual == 0 ? Walk{} : walk(chances, 0, usual, false, random, steps);
        approach.add(first.time);
        arrival.add(first.survival);
        length.add(walk(chances, usual, usual, false, random, steps).time);
        loss.add(walk(chances, usual, usual, true, random, steps).loss);
    }
    const double cycles = length.mean() / loss.mean(), rest = arrival.mean() > 0 ? arrival.mean() * cycles : 0;
    const double ofCycles =
        rest > 0 ? rest * std::hypot(length.error() / length.mean(), loss.error() / loss.mean(), arrival.error() / arrival.mean())
                 : 0;
    return TrialEstimate::normal(approach.mean() + rest, std::hypot(approach.error(), ofCycles));
}

TrialEstimate FailureChain::simulateMeanTimeToLoss(const TrialOptions& options) const {
    const auto top = static_cast<std::uint32_t>(chances_.size() - 1);
    std::vector<std::uint32_t> levels{formula_->placer().redundancy().parity + 1};
    while (levels.back() < top) levels.push_back(std::min(top, levels.back() + 1 + levels.back() / 5));
    std::vector<TrialEstimate> tried = simulateRareLosses(*formula_, levels, options);
    if (Progress::cancelled(options.progress)) return {};
    const Chances chances = between(levels, tried);
    const TrialEstimate cycles = simulateCycles(chances, options);
    // Propagates each level's error through its effect on the result.
    const double unchanged = solve(chances);
    double error = cycles.error;
    for (TrialEstimate& level : tried) {
        const double value = level.value;
        level.value = std::max(value / 2, value - level.error);
        error = std::hypot(error, solve(between(levels, tried)) - unchanged);
        level.value = value;
    }
    return TrialEstimate::normal(cycles.value, error);
}

}  // namespace loom
