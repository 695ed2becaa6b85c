#include "core/features/schedulers/frameworks/ray_policy.h"

#include <algorithm>

#include "core/features/schedulers/policies.h"
#include "core/schedule/online/online_scheduler.h"

namespace loom {

RaySeen raySeen(const RayUse& taken, const RayUse& total, const RayUse& asked) {
    const auto share = [](double part, double whole) { return whole > 0 ? part / whole : 0; };
    const bool fits = (asked.cores == 0 || taken.cores + asked.cores <= total.cores) &&
                      (total.memory == 0 || taken.memory + asked.memory <= total.memory) &&
                      (asked.devices == 0 || taken.devices + asked.devices <= total.devices);
    // As in NodeResources::CalculateCriticalResourceUtilization, accelerators do not count.
    return {std::min(1.0, std::max(share(taken.cores, total.cores), share(taken.memory, total.memory))), fits};
}

bool RayReports::update(Time now, const std::vector<RayUse>& use) {
    if (period_ == Time::zero()) return true;
    if (now < due_) return false;
    updated_ = use;
    sent_.resize(use.size());
    for (std::vector<RayUse>& row : sent_) row.clear();
    due_ = nextMultiple(period_, now);
    return true;
}

Time RayReports::nextUpdate(Time now) const { return period_ == Time::zero() ? Time::zero() : nextMultiple(period_, now); }

void RayReports::sent(NodeId from, NodeId to, const RayUse& use) {
    if (isFresh(from, to)) return;
    std::vector<RayUse>& row = sent_[from.index()];
    row.resize(updated_.size());
    row[to.index()] = row[to.index()] + use;
}

RayUse RayReports::known(NodeId from, NodeId node) const {
    const std::vector<RayUse>& row = sent_[from.index()];
    return row.empty() ? updated_[node.index()] : updated_[node.index()] + row[node.index()];
}

RayChoice rayHybrid(std::span<const RayCandidate> feasible, NodeId local, std::size_t top, double threshold, RandomStream& draw) {
    const auto rank = [](const RayCandidate& each) { return !each.seen.available ? 2 : each.avoided ? 1 : 0; };
    const int first = rank(*std::ranges::min_element(feasible, {}, rank));
    RayChoice choice{{}, first < 2};
    std::vector<double> use;
    std::size_t own = feasible.size();
    for (const RayCandidate& each : feasible) {
        if (rank(each) != first) continue;
        if (each.node == local) own = use.size();
        use.push_back(each.seen.utilisation);
        choice.compared.emplace_back(each.node, laws::rayScore(use.back(), threshold));
    }
    const std::vector<std::size_t> best = laws::rayCandidates(use, own, top, threshold);
    choice.node = choice.compared[best[draw.below(best.size())]].first;
    return choice;
}

}  // namespace loom
