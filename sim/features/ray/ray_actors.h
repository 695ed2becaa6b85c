// Actors: the GCS creates and restarts them, and their callers send them calls in order (gcs_actor_manager.cc,
// actor_task_submitter.cc).
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <utility>
#include <vector>

#include "sim/features/ray/ray_calls.h"
#include "sim/features/ray/ray_pulls.h"

namespace loom {

// The calls that it is told of are constructors and methods.
class RayActors {
public:
    explicit RayActors(RayCluster& ray) : ray_(ray), rows_(ray.job.actors.size()) {}

    // The owner reports that a call was submitted, has its arguments, or is over for good.
    void submitted(CallId call);
    void resolved(CallId call);
    void failed(CallId call);
    // The worker reports that a call waits for others, or has ended (with an exception, unless the fault is empty).
    void blocked(CallId call);
    void ended(CallId call, const RayFault& fault);

    // The raylets report on the actor's lease.
    void granted(std::uint32_t actor);
    void refused(std::uint32_t actor, bool forArguments);
    void workerDied(std::uint32_t actor, RayLeaseId lease, NodeId node, bool mayRestart);

    // Ends the actor for good. The rule says why, and takes no amounts.
    void end(std::uint32_t actor, RayRule rule);
    void endSoon(std::uint32_t actor, RayRule rule);

private:
    enum class State : std::uint8_t { starting, alive, dead };
    struct Active {
        RayAttempt of;
        RayFetchId fetch = {};
    };
    struct QueuedCall {
        RayAttempt of;
        Time arrives = {};
    };
    struct Row {
        State state = State::starting;
        std::uint32_t life = 0;  // how often it was submitted
        std::uint32_t restarts = 0;
        RayLeaseId lease;
        NodeId node;  // where its memory counts; none(): nowhere
        std::list<QueuedCall> mailbox;
        std::vector<Active> active;
    };
    using Route = std::pair<RayWorkerId, std::uint32_t>;  // an owner and an actor

    [[nodiscard]] std::uint32_t actorOf(CallId call) const { return ray_.job.call(call).actor; }
    [[nodiscard]] Route routeOf(CallId call) const { return {ray_.calls->ownerOf(call), actorOf(call)}; }
    void create(CallId constructor);
    void flush(Route route);
    void send(CallId call);
    void serve(std::uint32_t actor);
    void arrived(CallId call, bool whole);
    void vacate(CallId call);
    void interrupt(std::uint32_t actor);
    void die(std::uint32_t actor);

    RayCluster& ray_;
    std::vector<Row> rows_;
    std::map<Route, std::list<CallId>> outboxes_;  // submitted, and not yet sent
    std::map<CallId, std::list<CallId>::iterator> unsent_;
    Time gcsFree_;
};

}  // namespace loom
