// Distributions of mean 1, drawn by inversion: one uniform number gives one value, whatever the distribution.
#pragma once

#include <cmath>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/rng.h"

namespace loom {

class UnitDistribution {
public:
    // exponential, fixed, uniform, lognormal, weibull, pareto, log-uniform.
    static std::vector<std::string> words();
    static bool takesSpread(const std::string& word) { return word != "exponential" && word != "fixed" && word != "uniform"; }

    // `spread` is standard deviation over mean; it decides the last four. A `shape` above 0 is Weibull's k or Pareto's alpha
    // (above 1) in its place.
    UnitDistribution(const std::string& word, double spread, double shape = 0);

    // A fixed value takes nothing from the stream, so that it does not count as random (core/base/draw_count.h).
    [[nodiscard]] double draw(RandomStream stream) const { return family_ == Family::fixed ? 1 : at(stream.uniform()); }

    // at() falls with its argument for some families.
    [[nodiscard]] double quantile(double share) const { return at(at(0.75) < at(0.25) ? 1 - share : share); }

    // Calls visit(value, probability) for a grid over the distribution, which is finest in both tails.
    template <class Visit>
    void forEachOnGrid(Visit visit) const {
        constexpr int kHalf = 4000;
        constexpr double kStep = 30.0 / kHalf;  // the grid's step on the logit scale
        for (int i = -kHalf; i < kHalf; ++i) {
            const double u = 1 / (1 + std::exp(-(i + 0.5) * kStep));
            visit(at(u), u * (1 - u) * kStep);
        }
    }

private:
    enum class Family : std::uint8_t { exponential, fixed, uniform, lognormal, weibull, pareto, logUniform };

    [[nodiscard]] double at(double uniform) const;

    Family family_;
    double shape_ = 0, scale_ = 1;
};

}  // namespace loom
