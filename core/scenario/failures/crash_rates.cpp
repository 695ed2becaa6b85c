#include "core/scenario/failures/crash_rates.h"

#include <algorithm>
#include <limits>

#include "core/base/stable_sort.h"
#include "core/scenario/failures/fault_targets.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

Result<CrashRates> CrashRates::make(const FailurePlan& plan, const Platform& platform) {
    CrashRates rates;
    rates.causesOf_.resize(platform.nodeCount());
    for (const RandomFailures& entry : plan.random) {
        if (entry.scope == FaultScope::disk || !(entry.meanTimeToFailure > 0)) continue;
        const Result<std::vector<FaultTarget>> targets = faultTargets(entry.scope, entry.nodes, plan, platform);
        if (!targets) return targets.error();
        CrashCause cause{1 / entry.meanTimeToFailure, 0, 0, &entry.distributions.up};
        if (entry.meanTimeToRepair == 0)
            cause.repair = std::numeric_limits<double>::infinity();
        else
            (entry.failsWhileDown ? cause.exposed : cause.repair) = entry.meanTimeToRepair;
        for (const FaultTarget& target : *targets) rates.add(cause, target.nodes);
    }
    for (const SpotReclaims& spot : plan.spot) {
        if (!(spot.every > 0)) continue;
        const Result<std::vector<NodeId>> nodes = selectNodes(spot.nodes, platform);
        if (!nodes) return nodes.error();
        for (const NodeId& node : *nodes) rates.add({1 / spot.every, secondsOf(spot.back)}, {&node, 1});
    }
    return rates;
}

void CrashRates::add(const CrashCause& cause, std::span<const NodeId> nodes) {
    for (const NodeId node : nodes) causesOf_[node.index()].push_back(static_cast<std::uint32_t>(causes_.size()));
    causes_.push_back(cause);
}

CrashCause CrashRates::of(std::span<const NodeId> nodes) const {
    std::vector<std::uint32_t> causes;
    for (const NodeId node : nodes) causes.insert(causes.end(), causesOf_[node.index()].begin(), causesOf_[node.index()].end());
    stableSort(causes);
    causes.erase(std::unique(causes.begin(), causes.end()), causes.end());
    if (causes.size() == 1) return causes_[causes.front()];
    CrashCause sum;
    for (const std::uint32_t cause : causes) sum.rate += causes_[cause].rate;
    for (const std::uint32_t cause : causes) {
        sum.repair += causes_[cause].repair * causes_[cause].rate / sum.rate;
        sum.exposed += causes_[cause].exposed * causes_[cause].rate / sum.rate;
    }
    return sum;
}

}  // namespace loom
