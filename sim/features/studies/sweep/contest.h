// Who wins, by how much, and whether that means anything: several contestants on the same cases.
#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "core/features/studies/rank_metric.h"

namespace loom {

// One case all contestants ran on under the same random numbers.
struct ContestCase {
    std::string name;
    double lowerBound = 0;          // s, no contestant can do better
    std::vector<double> makespans;  // s, positive, by contestant
    std::size_t seeds = 1;          // it stands for so many; makespans are their means
    std::vector<double> values{};   // of the contest's metric, by contestant; empty where that is the makespan
    std::vector<bool> isBroken{};   // by contestant, whether it missed the deadline or the budget; empty if there is neither
};

// The cases that count of one scenario under several seeds. Where only contestants that `mayDraw` random numbers differ between
// the seeds, and not all contestants do, nothing in the scenario is drawn: counting the seeds as cases would make every interval
// too narrow. Then it is one case of means; else all are given back.
std::vector<ContestCase> independentCases(std::vector<ContestCase> bySeed, const std::vector<bool>& mayDraw);

// What a contestant did over all cases. Ratios are to the best of the case; ranks start at 1, equals share the mean of theirs.
struct Standing {
    double meanRatio = 1;   // cost / best; see CostScale
    double ratio95 = 0;     // half the width of the 95 % interval of that mean (Student's t)
    double worstRatio = 1;
    double boundRatio = 1;  // mean of makespan / lower bound
    double meanRank = 1;
    std::size_t best = 0;   // cases in which nobody was better, and it kept the deadline and the budget
    std::size_t met = 0;    // cases in which it kept those

    // Keeping the constraints more often counts before the rank.
    [[nodiscard]] bool isAheadOf(const Standing& other) const {
        return met != other.met ? met > other.met : meanRank < other.meanRank - 1e-9;
    }
};

// Of contestants a and b: the geometric mean of a / b over the cases minus 1, and half the width of its 95 % interval. Paired, so that
// what makes a case hard for both does not blur it.
struct PairedDifference {
    double mean = 0;
    double half95 = 0;
};

// Pure; all arguments must have one makespan a contestant in every case.
class Contest {
public:
    Contest(std::vector<std::string> contestants, std::vector<ContestCase> cases, RankMetric metric = RankMetric());
    [[nodiscard]] const RankMetric& metric() const { return metric_; }

    [[nodiscard]] const std::vector<std::string>& contestants() const { return contestants_; }
    [[nodiscard]] const std::vector<ContestCase>& cases() const { return cases_; }
    [[nodiscard]] std::vector<Standing> standings() const;
    [[nodiscard]] PairedDifference difference(std::size_t a, std::size_t b) const;
    // In how many cases a was strictly better than b.
    [[nodiscard]] std::size_t wins(std::size_t a, std::size_t b) const;
    // The share of cases in which the contestant was within `factor` of the best: a performance profile (Dolan, More,
    // Mathematical Programming 91(2), 2002).
    [[nodiscard]] double profile(std::size_t contestant, double factor) const;
    // Mean ranks differ significantly (5 %) when they are at least this far apart: the Nemenyi test's critical difference
    // after Friedman's (Demsar, JMLR 7, 2006, section 3.2.2). Infinite for fewer than two cases.
    [[nodiscard]] double criticalDifference() const;

    [[nodiscard]] bool hasConstraints() const;

private:
    [[nodiscard]] bool isBroken(std::size_t caseIndex, std::size_t contestant) const;
    // Less is better, and any result that keeps the constraints is better than one that does not.
    [[nodiscard]] std::pair<bool, double> keyOf(std::size_t caseIndex, std::size_t contestant) const;
    [[nodiscard]] double bestCost(std::size_t caseIndex) const;

    std::vector<std::string> contestants_;
    std::vector<ContestCase> cases_;
    RankMetric metric_;
    std::vector<std::vector<double>> costs_;  // by case and contestant
};

// The value that the range of `groups` independent standard normals exceeds with probability 0.05: the studentized range
// for infinite degrees of freedom. `groups` >= 2.
double studentizedRange95(std::size_t groups);

}  // namespace loom
