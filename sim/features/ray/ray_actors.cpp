#include "sim/features/ray/ray_actors.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "sim/features/ray/ray_executor.h"
#include "sim/features/ray/ray_memory_monitor.h"
#include "sim/features/ray/ray_raylets.h"
#include "sim/features/ray/ray_workers.h"

namespace loom {

void RayActors::submitted(CallId call) {
    if (ray_.job.isMethod(call)) {
        std::list<CallId>& outbox = outboxes_[routeOf(call)];
        unsent_.emplace(call, outbox.insert(outbox.end(), call));
        return;
    }
    Row& row = rows_[actorOf(call)];
    if (row.state == State::alive) {  // from an earlier run of the step, and out of scope
        const RayWorkerId worker = ray_.raylets->workerOf(std::exchange(row.lease, {}));
        interrupt(actorOf(call));
        ray_.workers->kill(worker, Reason::notNeeded);
    }
    row.state = State::starting;
    row.restarts = 0;
    ++row.life;
}

void RayActors::resolved(CallId call) {
    if (ray_.job.isConstructor(call)) return create(call);
    if (!unsent_.contains(call)) return send(call);
    const CallId first = outboxes_.at(routeOf(call)).front();
    if (first != call) return ray_.because(RayRule::awaitsOrder, call, {}, {}, ray_.job.call(first).firstPart.value);
    flush(routeOf(call));
}

void RayActors::failed(CallId call) {
    if (ray_.job.isConstructor(call)) return die(actorOf(call));
    vacate(call);
    const auto unsent = unsent_.extract(call);
    if (unsent.empty()) return;
    outboxes_.at(routeOf(call)).erase(unsent.mapped());
    ray_.soon([this, route = routeOf(call)] { flush(route); });
}

void RayActors::flush(Route route) {
    const auto outbox = outboxes_.find(route);
    if (outbox == outboxes_.end()) return;
    std::list<CallId>& calls = outbox->second;
    for (; !calls.empty() && !ray_.calls->isWaiting(calls.front()); calls.pop_front()) {
        unsent_.erase(calls.front());
        send(calls.front());
    }
    if (calls.empty()) outboxes_.erase(outbox);
}

// The call joins the actor's queue at once, which keeps the order, and may begin once it has arrived.
void RayActors::send(CallId call) {
    const std::uint32_t actor = actorOf(call);
    Row& row = rows_[actor];
    const std::size_t ahead = row.mailbox.size() + row.active.size();
    const std::uint32_t most = ray_.job.classOf(actor).maxConcurrency;
    if (row.state == State::starting)
        ray_.because(RayRule::awaitsActor, call, {}, {}, ray_.job.call(ray_.job.actors[actor]).firstPart.value);
    else if (row.state == State::alive && ahead >= most)
        ray_.because(RayRule::awaitsTurn, call, row.node, {static_cast<double>(ahead), static_cast<double>(most)});
    const NodeId from = ray_.workers->nodeOf(ray_.calls->ownerOf(call));
    const Time way = ray_.oneWay(from, row.node.valid() ? row.node : from);
    row.mailbox.push_back({ray_.calls->tryOf(call), ray_.runtime.now() + way});
    ray_.runtime.after(way, [this, actor] { serve(actor); });
}

void RayActors::serve(std::uint32_t actor) {
    Row& row = rows_[actor];
    while (!row.mailbox.empty() && row.state != State::starting) {
        const QueuedCall letter = row.mailbox.front();
        const CallId call = letter.of.call;
        const bool isCurrent = ray_.calls->isCurrent(letter.of);
        const bool isFull = row.active.size() >= ray_.job.classOf(actor).maxConcurrency;
        if (isCurrent && row.state == State::alive && (isFull || letter.arrives > ray_.runtime.now())) return;
        row.mailbox.pop_front();
        if (!isCurrent) continue;
        if (row.state == State::dead) {
            ray_.calls->fail(call, {Reason::actorDied, call}, RayRule::actorGone);
            continue;
        }
        ray_.because(RayRule::actorCalled, call, row.node);
        const RayFetchId fetch = ray_.pulls->fetch(call, row.node, ray_.calls->storedArguments(call), true,
                                                   [this, call](bool whole) { arrived(call, whole); });
        row.active.push_back({letter.of, fetch});
    }
}

void RayActors::arrived(CallId call, bool whole) {
    if (whole) return ray_.executor->start(call, ray_.raylets->workerOf(rows_[actorOf(call)].lease));
    vacate(call);
    ray_.calls->resolveSoon(call);
}

void RayActors::vacate(CallId call) {
    std::vector<Active>& active = rows_[actorOf(call)].active;
    const auto found = ranges::find_if(active, [call](const Active& each) { return each.of.call == call; });
    if (found == active.end()) return;
    ray_.pulls->end(found->fetch);
    active.erase(found);
    ray_.soon([this, actor = actorOf(call)] { serve(actor); });
}

void RayActors::blocked(CallId call) {
    Row& row = rows_[actorOf(call)];
    if (ray_.job.isConstructor(call)) return ray_.raylets->unpin(row.lease);
    for (Active& each : row.active)
        if (each.of.call == call) ray_.pulls->end(std::exchange(each.fetch, {}));
}

void RayActors::ended(CallId call, const RayFault& fault) {
    Row& row = rows_[actorOf(call)];
    const bool isConstructor = ray_.job.isConstructor(call);
    if (isConstructor) ray_.raylets->unpin(row.lease);
    vacate(call);
    const double bytes = ray_.calls->inlineBytes(ray_.job.results(call));
    const auto reply = [this, of = ray_.calls->tryOf(call), fault, isConstructor] {
        if (!ray_.calls->isCurrent(of) || ray_.workers->isMute(ray_.calls->ownerOf(of.call))) return;
        if (isConstructor && fault.reason == Reason::none) rows_[actorOf(of.call)].state = State::alive;
        ray_.calls->conclude(of.call, fault);
        if (isConstructor) serve(actorOf(of.call));
    };
    ray_.send(row.node, ray_.workers->nodeOf(ray_.calls->ownerOf(call)), bytes, FlowPurpose::result, reply);
}

void RayActors::create(CallId constructor) {
    gcsFree_ = std::max(gcsFree_, ray_.runtime.now()) + ray_.settings.actorCost;
    ray_.runtime.after(gcsFree_ - ray_.runtime.now(), [this, of = ray_.calls->tryOf(constructor)] {
        if (ray_.calls->isCurrent(of))
            rows_[actorOf(of.call)].lease = ray_.raylets->request(of.call, ray_.calls->ownerOf(of.call));
    });
}

void RayActors::granted(std::uint32_t actor) {
    Row& row = rows_[actor];
    const CallId constructor = ray_.job.actors[actor];
    row.node = ray_.raylets->nodeOf(row.lease);
    ray_.because(RayRule::actorStarted, constructor, row.node, {ray_.job.classOf(actor).needs.cpus});
    ray_.monitor->count(row.node, ray_.job.classOf(actor), 1);
    ray_.runtime.after(ray_.oneWay(ray_.plan.head, row.node), [this, of = ray_.calls->tryOf(constructor)] {
        if (ray_.calls->isCurrent(of)) ray_.executor->start(of.call, ray_.raylets->workerOf(rows_[actorOf(of.call)].lease));
    });
}

void RayActors::refused(std::uint32_t actor, bool forArguments) {
    rows_[actor].lease = {};
    if (forArguments)
        ray_.calls->resolveSoon(ray_.job.actors[actor]);
    else
        end(actor, RayRule::actorUnplaced);
}

// The actor's process is gone. The calls that it had been sent are retried, if they may be.
void RayActors::interrupt(std::uint32_t actor) {
    Row& row = rows_[actor];
    if (row.node.valid()) ray_.monitor->count(std::exchange(row.node, {}), ray_.job.classOf(actor), -1);
    if (std::exchange(row.state, State::starting) != State::alive) return;
    std::vector<RayAttempt> sent;
    for (const Active& each : std::exchange(row.active, {})) {
        ray_.pulls->end(each.fetch);
        sent.push_back(each.of);
    }
    for (const QueuedCall& letter : std::exchange(row.mailbox, {})) sent.push_back(letter.of);
    for (const RayAttempt of : sent)
        ray_.soon([this, of, actor] {
            if (!ray_.calls->isCurrent(of)) return;
            if (rows_[actor].state == State::dead)
                ray_.calls->fail(of.call, {Reason::actorDied, of.call}, RayRule::actorGone);
            else
                ray_.calls->retry(of.call, {Reason::actorDied, of.call});
        });
}

void RayActors::workerDied(std::uint32_t actor, RayLeaseId lease, NodeId node, bool mayRestart) {
    Row& row = rows_[actor];
    if (row.lease != lease) return;
    row.lease = {};
    const CallId constructor = ray_.job.actors[actor];
    const auto most = static_cast<double>(ray_.job.classOf(actor).maxRestarts);
    if (!mayRestart) return end(actor, RayRule::actorUnplaced);
    if (!ray_.workers->isAlive(ray_.calls->ownerOf(constructor))) return end(actor, RayRule::actorOrphaned);
    if (row.restarts >= most) {
        ray_.because(RayRule::actorDead, constructor, node, {most});
        return die(actor);
    }
    ray_.because(RayRule::actorRestarted, constructor, node, {static_cast<double>(++row.restarts), most});
    interrupt(actor);
    ray_.calls->restart(constructor);
}

void RayActors::end(std::uint32_t actor, RayRule rule) {
    if (rows_[actor].state == State::dead) return;
    ray_.because(rule, ray_.job.actors[actor], {});
    die(actor);
}

void RayActors::endSoon(std::uint32_t actor, RayRule rule) {
    ray_.soon([this, actor, rule, life = rows_[actor].life] {
        if (rows_[actor].life == life) end(actor, rule);
    });
}

void RayActors::die(std::uint32_t actor) {
    Row& row = rows_[actor];
    if (row.state == State::dead) return;
    interrupt(actor);
    row.state = State::dead;
    const CallId constructor = ray_.job.actors[actor];
    ray_.calls->retire(constructor, {Reason::actorDied, constructor});
    const RayLeaseId lease = std::exchange(row.lease, {});
    if (const RayWorkerId worker = ray_.raylets->workerOf(lease); worker.valid()) ray_.workers->kill(worker, Reason::actorDied);
    ray_.raylets->end(lease);
    ray_.soon([this, actor] { serve(actor); });
}

}  // namespace loom
