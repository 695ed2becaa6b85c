#include "sim/features/ray/ray_raylets.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include "core/base/ranges.h"
#include "sim/features/ray/ray_actors.h"
#include "sim/features/ray/ray_calls.h"
#include "sim/features/ray/ray_groups.h"
#include "sim/features/ray/ray_store.h"
#include "sim/features/ray/ray_submitter.h"
#include "sim/features/ray/ray_workers.h"

namespace loom {

namespace {

// Ray lets a request circle until the raylets hear of each other. After so many rejections it is passed on instead, which ends.
constexpr std::uint32_t kMaxRayRejections = 8;

}  // namespace

RayRaylets::RayRaylets(RayCluster& ray)
    : ray_(ray),
      raylets_(ray.nodes),
      anyCpuless_(!ray.job.isGraph && ranges::any_of(ray.plan.needs, [](const RayUse& use) { return use.cores == 0; })) {}

RayRaylets::Class& RayRaylets::classOf(const Lease& lease) {
    const RemoteCall& call = ray_.job.call(lease.call);
    return raylets_[lease.node.index()].classes[{call.function, call.depth, ray_.plan.boundNode(lease.call)}];
}

RayLeaseId RayRaylets::request(CallId call, RayWorkerId owner) {
    const RayLeaseId id(next_++);
    leases_.emplace(id, Lease{call, ray_.workers->nodeOf(owner)});
    ask(id, Time::zero());
    return id;
}

void RayRaylets::ask(RayLeaseId id, Time delay) {
    withdraw(id);
    Lease& lease = leases_.at(id);
    lease.sentOn = false;
    if (ray_.job.call(lease.call).group != kNoRemote) {
        lease.state = State::unplaced;
        lease.node = {};
        return ray_.groups->placeLease(id, lease.call);
    }
    chooseFirst(lease);
    travel(id, lease.node, delay + ray_.oneWay(lease.owner, lease.node));
}

// LocalityAwareLeasePolicy
void RayRaylets::chooseFirst(Lease& lease) {
    lease.node = lease.owner;
    lease.localBytes = 0;
    const RemoteFunction& function = ray_.job.functionOf(lease.call);
    if (!ray_.settings.locality || function.isActor || function.strategy != RemoteStrategy::hybrid) return;
    std::map<NodeId, double> held;
    for (const DataId argument : ray_.job.arguments(lease.call))
        for (const ObjectTable::Copy& copy : ray_.store->copies(argument)) held[copy.node] += ray_.graph.dataBytes(argument);
    for (const auto& [node, bytes] : held) {
        if (bytes <= lease.localBytes || !ray_.isUsable(node)) continue;
        lease.node = node;
        lease.localBytes = bytes;
    }
}

void RayRaylets::placed(RayLeaseId id, std::uint32_t bundle, NodeId node) {
    Lease& lease = leases_.at(id);
    lease.bundle = bundle;
    const Time detour = node == lease.owner ? Time::zero() : ray_.oneWay(node, node) + ray_.oneWay(node, node);
    travel(id, node, detour + ray_.oneWay(lease.owner, node));
}

void RayRaylets::travel(RayLeaseId id, NodeId to, Time delay) {
    Lease& lease = leases_.at(id);
    lease.state = State::travelling;
    lease.node = to;
    ray_.runtime.after(delay, [this, id, trip = lease.trip] {
        if (const auto found = leases_.find(id); found != leases_.end() && found->second.trip == trip) arrive(id);
    });
}

void RayRaylets::arrive(RayLeaseId id) {
    Lease& lease = leases_.at(id);
    if (std::exchange(lease.expected, false)) ray_.placement->arrived(lease.node, lease.call);
    if (ray_.runtime.nodes().isSilent(lease.node)) {
        ray_.because(RayRule::awaitsAnswer, lease.call, lease.node);
        lease.state = State::stalled;
        return raylets_[lease.node.index()].stalled.push_back(id);
    }
    if (lease.bundle != kNoRemote) return fetchArguments(id);
    decide(id);
}

void RayRaylets::decide(RayLeaseId id) {
    Lease& lease = leases_.at(id);
    const NodeId here = lease.node;
    const bool prefersHere = (lease.sentOn || lease.localBytes > 0) && ray_.placement->isFeasible(lease.call, here);
    if (prefersHere && ray_.placement->seen(here, here, lease.call).available) {
        if (lease.sentOn)
            ray_.because(RayRule::keptAtTarget, lease.call, here);
        else
            ray_.because(RayRule::keptNearData, lease.call, here, {lease.localBytes});
        return fetchArguments(id);
    }
    const std::optional<RayPlacement::Choice> choice = ray_.placement->choose(lease.call, here, prefersHere);
    if (!choice && !prefersHere) {
        ray_.because(RayRule::infeasible, lease.call, {});
        lease.state = State::infeasible;
        return infeasible_.push_back(id);
    }
    if (choice && choice->node != here) return sendOn(id, *choice, !ray_.placement->seen(here, here, lease.call).available);
    if (choice && choice->seen.available) explainKept(lease, *choice);
    fetchArguments(id);
}

void RayRaylets::explainKept(const Lease& lease, const RayPlacement::Choice& choice) {
    if (choice.rule != RayRule::spilledBack) return ray_.because(RayRule::keptByStrategy, lease.call, lease.node);
    const double use = choice.seen.utilisation;
    ray_.because(use < ray_.settings.spreadThreshold ? RayRule::keptPacked : RayRule::keptBest, lease.call, lease.node, {use});
}

// The answer goes to the owner, who asks at the target, or begins again.
void RayRaylets::sendOn(RayLeaseId id, const RayPlacement::Choice& choice, bool isStuck) {
    Lease& lease = leases_.at(id);
    const NodeId here = lease.node;
    const Time back = ray_.oneWay(here, lease.owner) + ray_.settings.executeCost;
    if (lease.sentOn && ray_.settings.viewDelay > Time::zero() && lease.rejections < kMaxRayRejections) {
        ++lease.rejections;
        ray_.because(RayRule::rejected, lease.call, here, {}, choice.node.value);
        return ask(id, back);
    }
    if (choice.rule != RayRule::spilledBack)
        ray_.because(choice.rule, lease.call, here, {}, choice.node.value);
    else if (!choice.seen.available)
        ray_.because(RayRule::spilledBlind, lease.call, here, {}, choice.node.value);
    else if (isStuck || !ray_.placement->isFeasible(lease.call, here))
        ray_.because(RayRule::spilledFull, lease.call, here, {choice.seen.utilisation}, choice.node.value);
    else
        ray_.because(RayRule::spilledBack, lease.call, here,
                     {ray_.placement->seen(here, here, lease.call).utilisation, choice.seen.utilisation}, choice.node.value);
    withdraw(id);
    lease.sentOn = lease.expected = true;
    ray_.placement->sent(here, choice.node, lease.call);
    travel(id, choice.node, back + ray_.oneWay(lease.owner, choice.node));
}

// A request takes no resources until its arguments are on its node.
void RayRaylets::fetchArguments(RayLeaseId id) {
    Lease& lease = leases_.at(id);
    std::vector<DataId> arguments = ray_.calls->storedArguments(lease.call);
    if (arguments.empty()) return enqueue(id);
    lease.state = State::fetching;
    lease.fetch = ray_.pulls->fetch(lease.call, lease.node, std::move(arguments), false, [this, id](bool arrived) {
        if (arrived)
            enqueue(id);
        else
            refuse(id, true);
    });
}

void RayRaylets::enqueue(RayLeaseId id) {
    Lease& lease = leases_.at(id);
    if (lease.bundle != kNoRemote) {
        lease.state = State::admitted;
        return ray_.workers->lease(lease.node, id);
    }
    lease.state = State::queued;
    Raylet& raylet = raylets_[lease.node.index()];
    std::set<RayLeaseId>& queue = classOf(lease).queue;
    if (!queue.empty()) raylet.fronts.erase(*queue.begin());
    queue.insert(id);
    raylet.fronts.insert(*queue.begin());
    raylet.fresh.push_back(id);
    serve(lease.node);  // at once: the next request of this instant finds these resources taken
    awaitNews();
}

void RayRaylets::book(const Lease& lease, const RayUse& use) {
    if (lease.bundle != kNoRemote) return ray_.groups->book(ray_.job.call(lease.call).group, lease.bundle, use);
    ray_.placement->take(lease.node, use);
    if (use.cores < 0 || use.memory < 0 || use.devices < 0) stir(lease.node);
}

// Frees all that the lease holds at its node.
void RayRaylets::withdraw(RayLeaseId id) {
    Lease& lease = leases_.at(id);
    ++lease.trip;
    ray_.pulls->end(std::exchange(lease.fetch, {}));
    if (std::exchange(lease.expected, false)) ray_.placement->arrived(lease.node, lease.call);
    if (lease.state == State::queued) {
        Class& of = classOf(lease);
        std::set<RayLeaseId>& fronts = raylets_[lease.node.index()].fronts;
        of.queue.erase(id);
        if (fronts.erase(id) > 0 && !of.queue.empty()) fronts.insert(*of.queue.begin());
    }
    if (lease.state == State::admitted) ray_.workers->giveBack(lease.node, id, std::exchange(lease.worker, {}));
    if (lease.state == State::admitted && lease.bundle == kNoRemote) {
        --classOf(lease).admitted;
        stir(lease.node);
    }
    RayUse held = ray_.plan.needsOf(lease.call);
    if (std::exchange(lease.blocked, false)) held.cores = 0;
    if (lease.state == State::admitted || lease.bundle != kNoRemote) book(lease, RayUse() - held);
    if (const std::uint32_t group = ray_.job.call(lease.call).group; group != kNoRemote) ray_.groups->leave(group, id);
    lease.bundle = kNoRemote;
    lease.state = State::travelling;
}

void RayRaylets::end(RayLeaseId id) {
    if (!leases_.contains(id)) return;
    withdraw(id);
    leases_.erase(id);
}

void RayRaylets::refuse(RayLeaseId id, bool forArguments) {
    if (!leases_.contains(id)) return;
    const CallId call = callOf(id);
    end(id);
    if (ray_.job.isConstructor(call))
        ray_.actors->refused(ray_.job.call(call).actor, forArguments);
    else
        ray_.submitter->refused(id, forArguments);
}

void RayRaylets::staffed(RayLeaseId id, RayWorkerId worker) {
    Lease& lease = leases_.at(id);
    lease.worker = worker;
    ray_.runtime.after(ray_.oneWay(lease.node, lease.owner) + ray_.settings.executeCost, [this, id] {
        if (!leases_.contains(id)) return;
        if (isActor(leases_.at(id)))
            ray_.actors->granted(ray_.job.call(callOf(id)).actor);
        else
            ray_.submitter->granted(id);
    });
}

void RayRaylets::setBlocked(RayLeaseId id, bool blocked) {
    Lease& lease = leases_.at(id);
    if (std::exchange(lease.blocked, blocked) == blocked) return;
    const double cores = ray_.plan.needsOf(lease.call).cores;
    book(lease, {blocked ? -cores : cores});
    if (blocked) unpin(id);
}

void RayRaylets::unpin(RayLeaseId id) {
    Lease& lease = leases_.at(id);
    lease.unpinned = lease.unpinned || lease.fetch.valid();
    ray_.pulls->end(std::exchange(lease.fetch, {}));
}

RayWorkerId RayRaylets::workerOf(RayLeaseId id) const {
    const auto found = leases_.find(id);
    return found == leases_.end() ? RayWorkerId::none() : found->second.worker;
}

bool RayRaylets::servesAnother(RayLeaseId id) const {
    const Lease& lease = leases_.at(id);
    return !lease.unpinned && !ray_.runtime.nodes().isCordoned(lease.node) &&
           (!lease.fetch.valid() || ray_.pulls->holds(lease.fetch));
}

void RayRaylets::stir(NodeId node) {
    if (waiting_.contains(node) || !raylets_[node.index()].stalled.empty()) stirred_.insert(node);
    ray_.groups->resourcesFreed();
    if (ray_.settings.viewDelay == Time::zero()) stirred_.insert(waiting_.begin(), waiting_.end());
    awaitNews();
}

void RayRaylets::awaitNews() {
    if (awaitsNews_ || waiting_.empty() || ray_.settings.viewDelay == Time::zero() || !ray_.placement->hasNews()) return;
    awaitsNews_ = true;
    ray_.runtime.after(ray_.placement->nextUpdate() - ray_.runtime.now(), [this] {
        awaitsNews_ = false;
        stirred_.insert(waiting_.begin(), waiting_.end());
    });
}

void RayRaylets::nodeLost(NodeId node) {
    std::vector<RayLeaseId> there;
    for (const auto& [id, lease] : leases_)
        if (lease.node == node) there.push_back(id);
    for (const RayLeaseId id : there) ask(id, Time::zero());
    nodesChanged();  // soft affinity may end
}

void RayRaylets::nodesChanged() {
    for (const RayLeaseId id : std::exchange(infeasible_, {}))
        if (leases_.contains(id) && leases_.at(id).state == State::infeasible) ask(id, Time::zero());
    stirred_.insert(waiting_.begin(), waiting_.end());
}

bool RayRaylets::dispatch() {
    if (stirred_.empty()) return false;
    for (const NodeId node : std::exchange(stirred_, {})) {
        if (ray_.runtime.nodes().isSilent(node)) continue;
        for (const RayLeaseId id : std::exchange(raylets_[node.index()].stalled, {}))
            if (leases_.contains(id) && leases_.at(id).state == State::stalled && nodeOf(id) == node) arrive(id);
        serve(node);
    }
    awaitNews();
    return true;
}

// The oldest request first, of every class.
void RayRaylets::serve(NodeId node) {
    Raylet& raylet = raylets_[node.index()];
    const auto hasCpu = [&] { return ray_.placement->taken(node).cores < ray_.plan.resources[node.index()].cores; };
    for (auto front = raylet.fronts.begin(); front != raylet.fronts.end() && !ray_.runtime.nodes().isSilent(node);) {
        if (!anyCpuless_ && !hasCpu() && !ray_.placement->knowsFreeCpu()) break;
        const RayLeaseId id = *front;
        serveFront(id);
        front = raylet.fronts.upper_bound(id);
    }
    for (const RayLeaseId id : std::exchange(raylet.fresh, {}))
        if (leases_.contains(id) && leases_.at(id).state == State::queued) explainWait(leases_.at(id));
    if (raylet.fronts.empty())
        waiting_.erase(node);
    else
        waiting_.insert(node);
}

void RayRaylets::serveFront(RayLeaseId id) {
    Lease& lease = leases_.at(id);
    const NodeId here = lease.node;
    const bool fits = !ray_.runtime.nodes().isCordoned(here) && ray_.placement->seen(here, here, lease.call).available;
    if (!fits) {
        const std::optional<RayPlacement::Choice> choice =
            ray_.placement->choose(lease.call, here, !ray_.runtime.nodes().isCordoned(here));
        if (choice && choice->node != here) sendOn(id, *choice, true);
        return;
    }
    if (isCapped(lease)) return;
    const RayFetchId fetch = std::exchange(lease.fetch, {});
    withdraw(id);
    lease.fetch = fetch;
    lease.state = State::admitted;
    ++classOf(lease).admitted;
    classOf(lease).capEnds = Time::never();
    book(lease, ray_.plan.needsOf(lease.call));
    ray_.workers->lease(here, id);
}

// Tasks that wait keep their leases, so a class may have more than the CPUs hold. Each further one is delayed twice as long, from
// worker_cap_initial_backoff_delay_ms to worker_cap_max_backoff_delay_ms.
bool RayRaylets::isCapped(const Lease& lease) {
    const double cores = ray_.plan.needsOf(lease.call).cores;
    if (!ray_.settings.workerCap || cores == 0) return false;
    Class& of = classOf(lease);
    const double capacity = std::round(ray_.plan.resources[lease.node.index()].cores / cores);
    if (of.admitted < capacity || ray_.runtime.now() >= of.capEnds) return false;
    const Time delay = Time::fromSeconds(std::min(10, 1 << static_cast<int>(std::min(4.0, of.admitted - capacity))));
    if (ray_.runtime.now() + delay < of.capEnds) {
        of.capEnds = ray_.runtime.now() + delay;
        ray_.runtime.after(delay, [this, node = lease.node] { stirred_.insert(node); });
        ray_.because(RayRule::awaitsCap, lease.call, lease.node, {delay.seconds(), static_cast<double>(of.admitted), capacity});
    }
    return true;
}

void RayRaylets::explainWait(const Lease& lease) {
    if (ray_.placement->seen(lease.node, lease.node, lease.call).available) return;
    const RayUse& needs = ray_.plan.needsOf(lease.call);
    const RayUse& total = ray_.plan.resources[lease.node.index()];
    const RayUse left = total - ray_.placement->taken(lease.node);
    ray_.because(RayRule::awaitsResources, lease.call, lease.node,
                 {needs.cores / kRayUnits, needs.devices / kRayUnits, needs.memory, std::max(0.0, left.cores) / kRayUnits,
                  left.devices / kRayUnits, total.memory > 0 ? left.memory : std::numeric_limits<double>::infinity()});
}

Message RayRaylets::waitsFor() const {
    for (const auto& [id, lease] : leases_) {
        const std::string name(ray_.graph.name(ray_.job.call(lease.call).firstPart));
        if (lease.state == State::infeasible) return Message("no living node can run %1", {name});
        if (lease.state == State::unplaced) return Message("%1 waits for resources in its placement group", {name});
        if (lease.state == State::fetching)
            return Message("the arguments of %1 do not reach %2", {name, ray_.runtime.platform().node(lease.node).name});
        if (lease.state == State::queued)
            return Message(
                "%1 waits for resources that actors, placement groups or tasks that wait hold on every node that could run it",
                {name});
    }
    return Message();
}

}  // namespace loom
