// What is believed of a person's accuracy before any answer, fitted to the whole crowd.
#pragma once

namespace loom {

struct BetaPrior {
    double mean = 0.5;
    double weight = 2;  // how many answers the prior is worth

    // The mean of the posterior.
    [[nodiscard]] double after(double right, double wrong) const { return (weight * mean + right) / (weight + right + wrong); }
};

// Empirical Bayes by the moments of the beta-binomial distribution: the more often two answers of one person are both right,
// beyond chance, the more people differ, and the sooner a person's own answers outweigh the crowd's.
class CrowdMoments {
public:
    // A person's counts of answers that were found right and wrong are added (`sign` 1) or taken out (-1).
    void count(double right, double wrong, double sign);
    // Beta(1, 1) at first.
    [[nodiscard]] BetaPrior prior() const;

private:
    double right_ = 0, wrong_ = 0;
    double pairs_ = 0, firstRight_ = 0, bothRight_ = 0;  // ordered pairs of one person's answers
};

}  // namespace loom
