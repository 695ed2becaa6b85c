#include "core/features/schedulers/search/bandit_policy.h"

#include <algorithm>

#include "core/features/schedulers/policies.h"

namespace loom {

std::size_t ucb1(std::span<const Arm> arms) {
    std::uint64_t pulls = 0;
    for (const Arm& arm : arms) pulls += arm.pulls;
    const auto index = [&](const Arm& arm) {
        return laws::ucb1(arm.mean(), static_cast<double>(arm.pulls), static_cast<double>(pulls));
    };
    std::size_t best = 0;
    for (std::size_t i = 0; i < arms.size(); ++i) {
        if (arms[i].pulls == 0) return i;
        if (index(arms[i]) > index(arms[best])) best = i;
    }
    return best;
}

std::size_t thompson(std::span<const Arm> arms, RandomStream& random) {
    std::size_t best = 0;
    double greatest = -1;
    std::vector<double> draws;
    for (std::size_t i = 0; i < arms.size(); ++i) {
        // Beta(a, b) with whole a, b is the a-th smallest of a + b - 1 uniform draws.
        draws.resize(arms[i].pulls + 1);
        for (double& draw : draws) draw = random.uniform();
        const auto nth = draws.begin() + static_cast<std::ptrdiff_t>(arms[i].successes);
        std::nth_element(draws.begin(), nth, draws.end());
        if (*nth <= greatest) continue;
        greatest = *nth;
        best = i;
    }
    return best;
}

void reward(Arm& arm, double value, RandomStream& random) {
    ++arm.pulls;
    arm.reward += value;
    arm.successes += random.uniform() < value ? 1 : 0;
}

std::uint64_t trialPlans(std::uint64_t budget, std::size_t arms, std::size_t tasks, std::size_t workers) {
    constexpr std::uint64_t kMostPairs = 20'000'000;  // of task and node, whose times are drawn and looked at in all trials
    const std::uint64_t pairs = std::max<std::uint64_t>(std::uint64_t{tasks} * workers, 1);
    return std::min(budget, std::max<std::uint64_t>(kMostPairs / pairs, arms));
}

}  // namespace loom
