#include "sim/features/ray/ray_references.h"

#include <utility>

#include "sim/features/ray/ray_actors.h"
#include "sim/features/ray/ray_calls.h"
#include "sim/features/ray/ray_workers.h"

namespace loom {

RayReferences::RayReferences(RayCluster& ray) : ray_(ray), rows_(ray.graph.dataCount()) {
    for (std::size_t d = 0; d < rows_.size(); ++d)
        if (ray.job.isFile(DataId(d))) rows_[d].state = State::ready;
}

bool RayReferences::create(DataId data, RayWorkerId owner) {
    Row& row = rows_[data.index()];
    const bool remains = row.state == State::ready && (isInScope(data) || ray_.store->exists(data));
    row.held = true;
    if (!remains) row.state = State::pending;
    if (std::exchange(row.owner, owner) != owner && owner != kRayDriver) owned_[owner].push_back(data);
    review(data);
    return remains;
}

void RayReferences::hold(DataId data) {
    rows_[data.index()].held = true;
    if (rows_[data.index()].state == State::unborn) fail(data, {Reason::outputLost, {}, data});  // its giver has failed
    review(data);
}

void RayReferences::release(DataId data) {
    if (std::exchange(rows_[data.index()].held, false)) review(data);
}

void RayReferences::countReaders(DataId data, int by) {
    rows_[data.index()].readers += by;
    review(data);
}

void RayReferences::countLineage(DataId data, int by) {
    rows_[data.index()].lineage += by;
    review(data);
}

void RayReferences::review(DataId data) {
    if (ray_.job.isFile(data)) return;
    Row& row = rows_[data.index()];
    const CallId maker = ray_.job.makerOf(data);
    const bool stored = ray_.plan.stored[data.index()];
    const bool wanted = stored && (isInScope(data) || row.lineage > 0);
    if (std::exchange(row.wanted, wanted) != wanted && maker.valid()) ray_.calls->countWanted(maker, wanted ? 1 : -1);
    if (isInScope(data)) return;
    if (maker.valid()) ray_.calls->reviewGift(maker);
    if (row.state != State::ready) return;
    if (maker.valid() && ray_.job.isConstructor(maker)) {
        if (ray_.job.functionOf(maker).detached) return;
        row.state = State::gone;
        return ray_.actors->endSoon(ray_.job.call(maker).actor, RayRule::actorRetired);
    }
    // An inline value is part of the tasks that took it. What cannot be made again is kept for the lineage that needs it.
    if (!stored || (row.lineage > 0 && !(maker.valid() && ray_.calls->mayReconstruct(maker)))) return;
    row.state = State::gone;
    ray_.because(RayRule::freed, maker, {}, {}, data.value);
    ray_.store->free(data);
}

void RayReferences::settle(DataId data, State state) {
    rows_[data.index()].state = state;
    const auto waiting = waiters_.find(data);
    if (waiting == waiters_.end()) return;
    for (RayCluster::Then& then : waiting->second) ray_.soon(std::move(then));
    waiters_.erase(waiting);
}

void RayReferences::expect(DataId data) {
    if (rows_[data.index()].state == State::gone) rows_[data.index()].state = State::pending;
}

void RayReferences::made(DataId data) {
    if (rows_[data.index()].state == State::failed) return ray_.store->free(data);
    settle(data, State::ready);
    if (ray_.plan.stored[data.index()] && !ray_.store->exists(data)) lost(data);
    review(data);
}

void RayReferences::fail(DataId data, const RayFault& fault) {
    if (isReady(data) || faultOf(data) != nullptr) return;
    faults_.insert_or_assign(data, fault);
    settle(data, State::failed);
    ray_.store->free(data);
}

void RayReferences::need(DataId data) {
    if (rows_[data.index()].state != State::gone) return;
    const CallId maker = ray_.job.makerOf(data);
    if (!maker.valid()) ray_.because(RayRule::lostPut, {}, {}, {}, data.value);
    if (!maker.valid() || !ray_.calls->reconstruct(maker, data)) fail(data, {Reason::outputLost, {}, data});
}

// Ray recovers what is in scope without waiting for somebody to ask.
void RayReferences::lost(DataId data) {
    if (!isReady(data)) return;
    rows_[data.index()].state = State::gone;
    ray_.soon([this, data] {
        if (isInScope(data)) need(data);
    });
}

bool RayReferences::ownsAny(RayWorkerId owner) const {
    const auto objects = owned_.find(owner);
    if (objects == owned_.end()) return false;
    for (const DataId data : objects->second)
        if (rows_[data.index()].owner == owner && (isInScope(data) || rows_[data.index()].wanted)) return true;
    return false;
}

void RayReferences::ownerDied(RayWorkerId owner) {
    const auto objects = owned_.extract(owner);
    if (objects.empty()) return;
    for (const DataId data : objects.mapped()) {
        Row& row = rows_[data.index()];
        if (row.owner != owner) continue;
        const CallId maker = ray_.job.makerOf(data);
        const bool isHandle = maker.valid() && ray_.job.isConstructor(maker);
        if (row.state == State::ready && isInScope(data) && !isHandle)
            ray_.because(RayRule::lostWithOwner, maker, ray_.workers->nodeOf(owner), {}, data.value);
        if (row.state == State::ready) row.state = State::gone;
        fail(data, {Reason::ownerDied, {}, data});
        if (isHandle) ray_.actors->end(ray_.job.call(maker).actor, RayRule::actorOrphaned);
    }
}

}  // namespace loom
