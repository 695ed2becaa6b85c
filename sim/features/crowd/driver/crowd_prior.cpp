#include "sim/features/crowd/driver/crowd_prior.h"

#include <algorithm>

namespace loom {

void CrowdMoments::count(double right, double wrong, double sign) {
    const double others = right + wrong - 1;
    right_ += sign * right;
    wrong_ += sign * wrong;
    pairs_ += sign * (right + wrong) * others;
    firstRight_ += sign * right * others;
    bothRight_ += sign * right * (right - 1);
}

BetaPrior CrowdMoments::prior() const {
    constexpr double kFewestPairs = 30, kHeaviest = 50;  // assumed
    BetaPrior prior;
    prior.mean = prior.after(right_, wrong_);
    if (pairs_ < kFewestPairs) return prior;
    const double mean = firstRight_ / pairs_, variance = bothRight_ / pairs_ - mean * mean;
    prior.weight = variance > 0 ? std::clamp(mean * (1 - mean) / variance - 1, prior.weight, kHeaviest) : kHeaviest;
    return prior;
}

}  // namespace loom
