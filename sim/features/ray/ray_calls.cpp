#include "sim/features/ray/ray_calls.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "sim/features/ray/ray_actors.h"
#include "sim/features/ray/ray_executor.h"
#include "sim/features/ray/ray_references.h"
#include "sim/features/ray/ray_submitter.h"
#include "sim/features/ray/ray_workers.h"

namespace loom {

namespace {

// task_oom_retry_delay_base_ms, doubled each time up to a minute.
Time rayKillBackoff(std::uint16_t kills) { return Time::fromSeconds(std::min(60, 1 << std::min<int>(kills, 6))); }

// The gauges of finished calls are recorded about this many times.
constexpr std::uint64_t kRayGaugePoints = 500;

}  // namespace

RayCalls::RayCalls(RayCluster& ray) : ray_(ray), lineage_(ray), rows_(ray.job.calls.size()) {}

void RayCalls::enter(CallId call, State state) {
    Row& of = rows_[call.index()];
    const auto isPending = [](State each) { return each == State::waiting || each == State::handedOn; };
    underWay_ = underWay_ - (isUnderWay(call) ? 1 : 0) + (state >= State::waiting ? 1 : 0);
    pending_ = pending_ - (isPending(of.state) ? 1 : 0) + (isPending(state) ? 1 : 0);
    of.state = state;
    if (state != State::running) ++of.epoch;
    ray_.show(RayGauge::pending, static_cast<double>(pending_));
}

void RayCalls::submit(CallId call, RayWorkerId owner) {
    Row& of = rows_[call.index()];
    if (ray_.job.functionOf(call).detached) owner = kRayDriver;
    if (isUnderWay(call)) owner = of.owner;
    bool remains = of.state == State::done;
    for (const DataId result : ray_.job.results(call)) remains = ray_.references->create(result, owner) && remains;
    if (isUnderWay(call)) return;
    if (std::exchange(of.owner, owner) != owner && owner != kRayDriver) owned_[owner].push_back(call);
    if (remains) return;
    of.retries = of.kills = 0;
    of.submitted = ray_.runtime.now() - ray_.settings.submitCost;
    if (!std::exchange(of.gives, true))
        for (const DataId given : ray_.job.objects(ray_.job.call(call).given)) ray_.references->countReaders(given, 1);
    launch(call, Reason::ownerDied);
    if (ray_.job.call(call).actor != kNoRemote) ray_.actors->submitted(call);
    resolve(call);
}

void RayCalls::launch(CallId call, Reason reason) {
    enter(call, State::waiting);
    reopen(call, reason);
    pinArguments(call, true);
    lineage_.pin(call);
    for (const DataId result : ray_.job.results(call)) ray_.references->expect(result);
}

void RayCalls::reopen(CallId call, Reason reason) {
    const RemoteCall& facts = ray_.job.call(call);
    for (std::uint32_t p = 0; p < facts.parts; ++p)
        if (ray_.executor->takeBack(facts.part(p))) ray_.runtime.again(facts.part(p), reason, row(call).retries);
}

void RayCalls::pinArguments(CallId call, bool pinned) {
    if (std::exchange(rows_[call.index()].reads, pinned) == pinned) return;
    for (const DataSpan objects : {ray_.job.arguments(call), ray_.job.objects(ray_.job.call(call).borrowed)})
        for (const DataId data : objects) ray_.references->countReaders(data, pinned ? 1 : -1);
}

void RayCalls::reviewGift(CallId call) {
    const RemoteRange given = ray_.job.call(call).given;
    if (given.count == 0 || isUnderWay(call) || ray_.references->isInScope(ray_.job.results(call)[0])) return;
    if (!std::exchange(rows_[call.index()].gives, false)) return;
    for (const DataId data : ray_.job.objects(given)) ray_.references->countReaders(data, -1);
}

void RayCalls::resolve(CallId call) {
    enter(call, State::waiting);
    rows_[call.index()].resolved = 0;
    for (const DataId argument : ray_.job.arguments(call)) ray_.references->need(argument);
    advance(tryOf(call));
}

void RayCalls::advance(RayAttempt of) {
    if (!isCurrent(of)) return;
    const CallId call = of.call;
    const DataSpan arguments = ray_.job.arguments(call);
    for (std::uint32_t& next = rows_[call.index()].resolved; next < arguments.size(); ++next) {
        const DataId argument = arguments[next];
        ray_.references->need(argument);
        if (ray_.references->isReady(argument)) continue;
        if (const RayFault* fault = ray_.references->faultOf(argument))
            return fail(call, RayFault(*fault), RayRule::argumentFailed, argument.value);
        ray_.because(RayRule::awaitsArgument, call, {}, {}, argument.value);
        return ray_.references->await(argument, [this, of] { advance(of); });
    }
    if (ray_.job.isGraph && awaitsParent(of)) return;
    enter(call, State::handedOn);
    ray_.executor->announce(ray_.job.call(call).firstPart);
    if (ray_.job.call(call).actor == kNoRemote)
        ray_.submitter->enqueue(call);
    else
        ray_.actors->resolved(call);
}

// An edge without data stands for a reference to an empty result.
bool RayCalls::awaitsParent(RayAttempt of) {
    const TaskSpan parents = ray_.graph.predecessors(ray_.job.call(of.call).firstPart);
    const std::size_t arguments = ray_.job.arguments(of.call).size();
    for (std::uint32_t& next = rows_[of.call.index()].resolved; next < arguments + parents.size(); ++next) {
        const TaskId parent = parents[next - arguments];
        if (row(ray_.job.callOf[parent.index()]).everDone) continue;
        ray_.because(RayRule::awaitsParent, of.call, {}, {}, parent.value);
        children_[ray_.job.callOf[parent.index()]].push_back(of);
        return true;
    }
    return false;
}

void RayCalls::begun(CallId call) { enter(call, State::running); }

void RayCalls::conclude(CallId call, const RayFault& fault) {
    if (fault.reason == Reason::none) return finish(call);
    if (fault.reason == Reason::taskError && fault.call == call) return retry(call, {Reason::permanentError, call});
    fail(call, fault, RayRule::raised);
}

void RayCalls::finish(CallId call) {
    enter(call, State::done);
    countFinished(call);
    rows_[call.index()].everDone = true;
    if (ray_.job.functionOf(call).maxRestarts == 0) pinArguments(call, false);
    for (const DataId result : ray_.job.results(call)) ray_.references->made(result);
    lineage_.keep(call, row(call).retries < ray_.plan.retriesOf(call));
    reviewGift(call);
    if (const auto waiting = children_.extract(call); !waiting.empty())
        for (const RayAttempt child : waiting.mapped()) ray_.soon([this, child] { advance(child); });
}

// The round trip is that of calls that start no others, from the beginning of their submission.
void RayCalls::countFinished(CallId call) {
    if (!row(call).everDone && !ray_.job.isConstructor(call)) {
        ++finished_;
        if (ray_.job.call(call).script.count == 0) {
            ++trips_;
            tripSeconds_ += (ray_.runtime.now() - row(call).submitted).seconds();
        }
    }
    if (finished_ % (1 + rows_.size() / kRayGaugePoints) == 0) showProgress();
}

void RayCalls::showProgress() {
    ray_.show(RayGauge::finished, static_cast<double>(finished_));
    if (trips_ > 0) ray_.show(RayGauge::roundTrip, tripSeconds_ / static_cast<double>(trips_));
}

void RayCalls::retry(CallId call, const RayFault& fault) {
    Row& of = rows_[call.index()];
    if (!isUnderWay(call) || !ray_.workers->isAlive(of.owner)) return;
    const std::uint32_t most = ray_.plan.retriesOf(call);
    const bool isKill = fault.reason == Reason::outOfMemory && most > 0 && of.kills < kMaxRemoteRetries;
    const bool isDrain = fault.reason == Reason::scaledIn && most > 0;
    if (!isKill && !isDrain && of.retries >= most) {
        ray_.because(RayRule::retriesUsedUp, call, {}, {static_cast<double>(most)});
        return giveUp(call, fault);
    }
    const Time delay = isKill ? rayKillBackoff(of.kills++) : Time::zero();
    if (isKill)
        ray_.because(RayRule::retriedAfterKill, call, {}, {delay.seconds()});
    else if (isDrain)
        ray_.because(RayRule::retriedAfterDrain, call, {});
    else
        ray_.because(RayRule::retried, call, {}, {static_cast<double>(++of.retries), static_cast<double>(most)});
    launch(call, fault.reason);
    ray_.runtime.after(delay, [this, again = tryOf(call)] {
        if (isCurrent(again)) resolve(again.call);
    });
}

void RayCalls::restart(CallId constructor) {
    launch(constructor, Reason::actorDied);
    resolveSoon(constructor);
}

void RayCalls::resolveSoon(CallId call) {
    enter(call, State::waiting);
    ray_.soon([this, again = tryOf(call)] {
        if (isCurrent(again)) resolve(again.call);
    });
}

void RayCalls::retire(CallId constructor, const RayFault& fault) {
    if (isUnderWay(constructor)) giveUp(constructor, fault);
    pinArguments(constructor, false);
}

bool RayCalls::mayReconstruct(CallId call) const {
    return row(call).state != State::failed && row(call).retries < ray_.plan.retriesOf(call) && !lineage_.isEvicted(call);
}

bool RayCalls::reconstruct(CallId call, DataId lost) {
    if (isUnderWay(call)) {
        ray_.references->expect(lost);
        return true;
    }
    const auto most = static_cast<double>(ray_.plan.retriesOf(call));
    if (!mayReconstruct(call)) {
        if (lineage_.isEvicted(call))
            ray_.because(RayRule::lostLineage, call, {}, {}, lost.value);
        else
            ray_.because(RayRule::lostRetries, call, {}, {most}, lost.value);
        if (ray_.job.isGraph) ray_.runtime.fail(ray_.describe({Reason::outputLost, {}, lost}));
        return false;
    }
    ray_.because(RayRule::reconstructed, call, {}, {static_cast<double>(++rows_[call.index()].retries), most}, lost.value);
    launch(call, Reason::outputLost);
    resolveSoon(call);
    return true;
}

void RayCalls::fail(CallId call, const RayFault& fault, RayRule rule, std::uint32_t other) {
    if (!isUnderWay(call)) return;
    ray_.because(rule, call, rule == RayRule::diedWithOwner ? ray_.workers->nodeOf(ownerOf(call)) : NodeId::none(), {}, other);
    giveUp(call, fault);
}

void RayCalls::giveUp(CallId call, const RayFault& fault) {
    Row& of = rows_[call.index()];
    enter(call, State::failed);
    of.reason = fault.reason;
    ray_.executor->abort(call, fault.reason);
    // Another run of its caller may submit it again; the driver runs once.
    if (ray_.job.call(call).caller == kDriverCall)
        dropParts(call);
    else if (!ray_.runtime.isCommitted(ray_.job.call(call).lastPart()))
        reopen(call, fault.reason);
    for (const DataId result : ray_.job.results(call)) ray_.references->fail(result, fault);
    pinArguments(call, false);
    lineage_.keep(call, false);
    reviewGift(call);
    if (ray_.job.call(call).actor != kNoRemote) ray_.actors->failed(call);
    if (ray_.job.isGraph) ray_.runtime.fail(ray_.describe(fault));
}

void RayCalls::dropParts(CallId call) {
    const RemoteCall& facts = ray_.job.call(call);
    for (std::uint32_t p = 0; p < facts.parts; ++p)
        if (!ray_.runtime.isCommitted(facts.part(p))) ray_.runtime.drop(facts.part(p), row(call).reason);
}

void RayCalls::dropRest() {
    showProgress();
    for (std::size_t c = 1; c < rows_.size(); ++c)
        if (rows_[c].state == State::unborn || (rows_[c].state == State::failed && ray_.job.calls[c].caller != kDriverCall))
            dropParts(CallId(c));
}

void RayCalls::ownerDied(RayWorkerId owner) {
    const auto mine = owned_.extract(owner);
    if (mine.empty()) return;
    for (const CallId call : mine.mapped()) {
        if (ownerOf(call) != owner) continue;
        fail(call, {Reason::ownerDied, call}, RayRule::diedWithOwner);
        lineage_.keep(call, false);
    }
}

bool RayCalls::ownsAny(RayWorkerId owner) const {
    const auto mine = owned_.find(owner);
    return mine != owned_.end() && ranges::any_of(mine->second, [&](CallId call) { return isUnderWay(call); });
}

std::vector<DataId> RayCalls::storedArguments(CallId call) const {
    std::vector<DataId> stored;
    for (const DataId argument : ray_.job.arguments(call))
        if (ray_.plan.stored[argument.index()]) stored.push_back(argument);
    return stored;
}

double RayCalls::inlineBytes(DataSpan objects) const {
    double bytes = 0;
    for (const DataId data : objects)
        if (ray_.plan.inlined[data.index()]) bytes += ray_.graph.dataBytes(data);
    return bytes;
}

Message RayCalls::waitsFor() const {
    for (const State state : {State::handedOn, State::running, State::waiting}) {
        const auto found = ranges::find(rows_, state, &Row::state);
        if (found == rows_.end()) continue;
        const CallId call(static_cast<std::size_t>(found - rows_.begin()));
        const std::string name(ray_.graph.name(ray_.job.call(call).firstPart));
        if (state == State::waiting) return Message("%1 waits for its arguments", {name});
        if (state == State::running) return Message("%1 has begun, and cannot go on", {name});
        return Message("%1%select{ waits for a worker| waits for its actor, which is busy or has not started}2",
                       {name, ray_.job.isMethod(call)});
    }
    return Message("no call is under way");
}

}  // namespace loom
