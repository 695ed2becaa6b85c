#include "sim/features/ray/ray_placement.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/features/schedulers/policies.h"

namespace loom {

RayPlacement::RayPlacement(RayCluster& ray)
    : ray_(ray),
      reports_(ray.settings.viewDelay),
      taken_(ray.nodes),
      expected_(ray.nodes),
      works_(ray.nodes),
      roomy_(ray.plan.workers.begin(), ray.plan.workers.end()),
      turns_(ray.nodes, NodeId(0U)),
      draw_(ray.runtime.stream(0)) {
    for (const NodeId node : ray.plan.workers) works_[node.index()] = true;
}

// Called before every change, so that an update has what was true when it fell due.
void RayPlacement::refresh() {
    if (ray_.settings.viewDelay == Time::zero() || !reports_.update(ray_.runtime.now(), taken_)) return;
    knownRoomy_ = roomy_;
    news_ = false;
}

bool RayPlacement::hasNews() {
    refresh();
    return news_;
}

void RayPlacement::take(NodeId node, const RayUse& use) {
    refresh();
    news_ = true;
    RayUse& taken = taken_[node.index()];
    taken = taken + use;
    if (taken.cores < ray_.plan.resources[node.index()].cores)
        roomy_.insert(node);
    else
        roomy_.erase(node);
    ray_.show(RayGauge::cpus, taken.cores / kRayUnits, node);
}

void RayPlacement::sent(NodeId raylet, NodeId target, CallId call) {
    refresh();
    news_ = true;
    reports_.sent(raylet, target, ray_.plan.needsOf(call));
    expected_[target.index()] = expected_[target.index()] + ray_.plan.needsOf(call);
}

void RayPlacement::arrived(NodeId target, CallId call) {
    expected_[target.index()] = expected_[target.index()] - ray_.plan.needsOf(call);
}

RaySeen RayPlacement::seen(NodeId raylet, NodeId node, CallId call) const {
    RayUse use = reports_.isFresh(raylet, node) ? taken(node) : reports_.known(raylet, node);
    if (raylet != node && reports_.isFresh(raylet, node)) use = use + expected_[node.index()];
    return raySeen(use, ray_.plan.resources[node.index()], ray_.plan.needsOf(call));
}

// Soft affinity holds while one of its nodes lives.
bool RayPlacement::isStrict(CallId call) const {
    if (!ray_.job.functionOf(call).soft) return true;
    return ranges::any_of(ray_.plan.workers, [&](NodeId node) {
        return ray_.isUsable(node) && ray_.plan.mayRun(call, node, ray_.runtime.platform(), true);
    });
}

bool RayPlacement::isFeasible(CallId call, NodeId node) const {
    return works_[node.index()] && ray_.isUsable(node) && ray_.plan.mayRun(call, node, ray_.runtime.platform(), isStrict(call));
}

bool RayPlacement::knowsFreeCpu() {
    refresh();
    return !(ray_.settings.viewDelay == Time::zero() ? roomy_ : knownRoomy_).empty();
}

void RayPlacement::gather(CallId call, NodeId raylet, bool withRoom) {
    const bool strict = isStrict(call);
    const RayUse& needs = ray_.plan.needsOf(call);
    const auto add = [&](NodeId node) {
        if (!ray_.isUsable(node)) return;
        const RaySeen known = seen(raylet, node, call);
        if ((known.available || !withRoom) && ray_.plan.mayRun(call, node, ray_.runtime.platform(), strict))
            candidates_.push_back({node, known, needs.devices == 0 && ray_.plan.resources[node.index()].devices > 0});
    };
    candidates_.clear();
    const std::set<NodeId>& roomy = ray_.settings.viewDelay == Time::zero() ? roomy_ : knownRoomy_;
    if (!withRoom || needs.cores == 0) {
        std::ranges::for_each(ray_.plan.workers, add);
        return;
    }
    std::for_each(roomy.begin(), roomy.lower_bound(raylet), add);
    if (works_[raylet.index()]) add(raylet);
    std::for_each(roomy.upper_bound(raylet), roomy.end(), add);
}

std::optional<RayPlacement::Choice> RayPlacement::choose(CallId call, NodeId raylet, bool onlyWithRoom) {
    refresh();
    gather(call, raylet, true);
    if (candidates_.empty() && !onlyWithRoom) gather(call, raylet, false);
    if (candidates_.empty()) return std::nullopt;
    return pick(call, raylet);
}

RayPlacement::Choice RayPlacement::pick(CallId call, NodeId raylet) {
    const RemoteFunction& function = ray_.job.functionOf(call);
    const RayUse& needs = ray_.plan.needsOf(call);
    const auto from = [&](NodeId node, RayRule rule) {
        auto found = ranges::lower_bound(candidates_, node, {}, &RayCandidate::node);
        if (found == candidates_.end()) found = candidates_.begin();
        return Choice{found->node, found->seen, rule};
    };
    const bool isBound = (function.strategy == RemoteStrategy::eachNode || !function.on.empty()) && isStrict(call);
    if (function.isActor && !isBound && needs.cores + needs.memory + needs.devices == 0)
        return from(candidates_[draw_.below(candidates_.size())].node, RayRule::spilledRandom);
    if (function.strategy == RemoteStrategy::spread) {
        const Choice next = from(turns_[raylet.index()], RayRule::spilledSpread);
        turns_[raylet.index()] = NodeId(next.node.value + 1);
        return next;
    }
    const std::size_t top = laws::rayTop(ray_.plan.workers.size(), ray_.settings.topFraction);
    return from(rayHybrid(candidates_, raylet, top, ray_.settings.spreadThreshold, draw_).node,
                isBound ? RayRule::spilledAffinity : RayRule::spilledBack);
}

}  // namespace loom
