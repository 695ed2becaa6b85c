#include "sim/features/studies/sweep/contest.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "core/base/ranges.h"
#include "core/base/statistics.h"

namespace loom {

namespace {

// P(range <= q) = k * integral of density(z) * (below(z) - below(z - q))^(k - 1) dz, by Simpson's rule.
double rangeBelow(double q, std::size_t groups) {
    constexpr int kSteps = 2000;
    constexpr double kFrom = -8, kTo = 16;  // z is the largest of the group
    const double step = (kTo - kFrom) / kSteps;
    double sum = 0;
    for (int i = 0; i <= kSteps; ++i) {
        const double z = kFrom + i * step;
        const double weight = i == 0 || i == kSteps ? 1 : i % 2 == 1 ? 4 : 2;
        sum += weight * normalDensity(z) * std::pow(normalCdf(z) - normalCdf(z - q), static_cast<double>(groups - 1));
    }
    return static_cast<double>(groups) * sum * step / 3;
}

}  // namespace

double studentizedRange95(std::size_t groups) {
    double low = 0, high = 16;
    for (int i = 0; i < 60; ++i) {
        const double middle = (low + high) / 2;
        (rangeBelow(middle, groups) < 0.95 ? low : high) = middle;
    }
    return high;
}

std::vector<ContestCase> independentCases(std::vector<ContestCase> bySeed, const std::vector<bool>& mayDraw) {
    if (bySeed.size() < 2) return bySeed;
    ContestCase one = bySeed.front();
    one.seeds = bySeed.size();
    std::vector<bool> varies(mayDraw.size());
    for (const auto column : {&ContestCase::makespans, &ContestCase::values})
        for (std::size_t c = 0; c < (one.*column).size(); ++c) {
            std::vector<double> values;
            for (const ContestCase& seed : bySeed) values.push_back((seed.*column)[c]);
            if (ranges::count(values, values.front()) == std::ssize(values)) continue;  // a mean of equals may round
            if (!mayDraw[c]) return bySeed;
            varies[c] = true;
            (one.*column)[c] = mean(values);
        }
    for (const ContestCase& seed : bySeed)
        for (std::size_t c = 0; c < one.isBroken.size(); ++c) one.isBroken[c] = one.isBroken[c] || seed.isBroken[c];
    const bool isDrawn = ranges::any_of(bySeed, [&](const ContestCase& seed) { return seed.lowerBound != one.lowerBound; });
    return isDrawn || std::count(varies.begin(), varies.end(), false) == 0 ? bySeed : std::vector{std::move(one)};
}

Contest::Contest(std::vector<std::string> contestants, std::vector<ContestCase> cases, RankMetric metric)
    : contestants_(std::move(contestants)), cases_(std::move(cases)), metric_(std::move(metric)) {
    std::vector<double> all;
    for (const ContestCase& one : cases_) all.insert(all.end(), one.values.begin(), one.values.end());
    const CostScale scale(metric_, all);
    for (const ContestCase& one : cases_)
        for (double& value : costs_.emplace_back(metric_.isMakespan() ? one.makespans : one.values)) value = scale.costOf(value);
}

bool Contest::hasConstraints() const {
    return ranges::any_of(cases_, [](const ContestCase& one) { return !one.isBroken.empty(); });
}

bool Contest::isBroken(std::size_t caseIndex, std::size_t contestant) const {
    return !cases_[caseIndex].isBroken.empty() && cases_[caseIndex].isBroken[contestant];
}

std::pair<bool, double> Contest::keyOf(std::size_t caseIndex, std::size_t contestant) const {
    return {isBroken(caseIndex, contestant), costs_[caseIndex][contestant]};
}

double Contest::bestCost(std::size_t caseIndex) const {
    std::pair<bool, double> best = keyOf(caseIndex, 0);
    for (std::size_t c = 1; c < contestants_.size(); ++c) best = std::min(best, keyOf(caseIndex, c));
    return best.second;
}

std::vector<Standing> Contest::standings() const {
    std::vector<Standing> standings(contestants_.size());
    if (cases_.empty()) return standings;
    const auto count = static_cast<double>(cases_.size());
    std::vector<double> ratios(cases_.size());
    for (std::size_t c = 0; c < contestants_.size(); ++c) {
        Standing& standing = standings[c];
        standing.meanRank = standing.boundRatio = 0;
        for (std::size_t i = 0; i < cases_.size(); ++i) {
            const ContestCase& one = cases_[i];
            ratios[i] = std::max(1.0, costs_[i][c] / bestCost(i));  // a broken constraint buys no gain
            standing.boundRatio += (one.lowerBound > 0 ? one.makespans[c] / one.lowerBound : 1) / count;
            std::size_t better = 0, equal = 0;
            for (std::size_t other = 0; other < contestants_.size(); ++other) {
                better += keyOf(i, other) < keyOf(i, c) ? 1 : 0;
                equal += keyOf(i, other) == keyOf(i, c) ? 1 : 0;
            }
            standing.met += isBroken(i, c) ? 0 : 1;
            standing.best += better == 0 && !isBroken(i, c) ? 1 : 0;
            standing.meanRank += (static_cast<double>(better) + (static_cast<double>(equal) + 1) / 2) / count;
        }
        standing.meanRatio = mean(ratios);
        standing.ratio95 = halfWidth95(ratios);
        standing.worstRatio = *std::max_element(ratios.begin(), ratios.end());
    }
    return standings;
}

PairedDifference Contest::difference(std::size_t a, std::size_t b) const {
    std::vector<double> logarithms;
    for (const std::vector<double>& costs : costs_) logarithms.push_back(std::log(costs[a] / costs[b]));
    return {std::expm1(mean(logarithms)), std::exp(mean(logarithms)) * halfWidth95(logarithms)};  // the delta method
}

std::size_t Contest::wins(std::size_t a, std::size_t b) const {
    std::size_t count = 0;
    for (std::size_t i = 0; i < cases_.size(); ++i) count += keyOf(i, a) < keyOf(i, b) ? 1 : 0;
    return count;
}

double Contest::profile(std::size_t contestant, double factor) const {
    if (cases_.empty()) return 0;
    std::size_t within = 0;
    for (std::size_t i = 0; i < cases_.size(); ++i)
        within += !isBroken(i, contestant) && costs_[i][contestant] <= factor * bestCost(i) ? 1 : 0;
    return static_cast<double>(within) / static_cast<double>(cases_.size());
}

double Contest::criticalDifference() const {
    if (cases_.size() < 2 || contestants_.size() < 2) return std::numeric_limits<double>::infinity();
    const auto k = static_cast<double>(contestants_.size());
    const auto n = static_cast<double>(cases_.size());
    return studentizedRange95(contestants_.size()) / std::sqrt(2.0) * std::sqrt(k * (k + 1) / (6 * n));
}

}  // namespace loom
