// The way of a lease request from raylet to raylet until it has a worker (cluster_lease_manager.cc, local_lease_manager.cc).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "sim/features/ray/ray_placement.h"
#include "sim/features/ray/ray_pulls.h"

namespace loom {

// Answers go to the submitter or, for a constructor, to the actors, and never from within request().
class RayRaylets {
public:
    explicit RayRaylets(RayCluster& ray);

    // Requests a lease for the shape of the call.
    RayLeaseId request(CallId call, RayWorkerId owner);
    // Cancels the request or returns the lease. Ignores one that has ended.
    void end(RayLeaseId id);
    // Ends the request and tells its sender that an argument is gone or, without `forArguments`, its placement group.
    void refuse(RayLeaseId id, bool forArguments);
    // Its placement group has room for it in that bundle.
    void placed(RayLeaseId id, std::uint32_t bundle, NodeId node);
    void staffed(RayLeaseId id, RayWorkerId worker);
    // Its task waits for others, or goes on: even where that takes more CPUs than are free.
    void setBlocked(RayLeaseId id, bool blocked);
    void unpin(RayLeaseId id);

    // The node may take other requests than before.
    void stir(NodeId node);
    // The node's workers must be dead already.
    void nodeLost(NodeId node);
    void nodesChanged();
    // Serves the queues of the nodes that were stirred. Returns false if there was none.
    bool dispatch();

    [[nodiscard]] NodeId nodeOf(RayLeaseId id) const { return leases_.at(id).node; }
    [[nodiscard]] CallId callOf(RayLeaseId id) const { return leases_.at(id).call; }
    // Returns none() if the lease has ended, or has no worker yet.
    [[nodiscard]] RayWorkerId workerOf(RayLeaseId id) const;
    // Whether the lease's node takes work, and its arguments are still pinned.
    [[nodiscard]] bool servesAnother(RayLeaseId id) const;
    // Empty if no request waits.
    [[nodiscard]] Message waitsFor() const;

private:
    enum class State : std::uint8_t { travelling, stalled, infeasible, unplaced, fetching, queued, admitted };
    struct Lease {
        CallId call;
        NodeId owner;
        NodeId node = {};
        State state = State::travelling;
        std::uint32_t trip = 0;  // tells the messages of this trip from earlier ones
        std::uint32_t rejections = 0;
        std::uint32_t bundle = kNoRemote;
        double localBytes = 0;  // local bytes of its arguments, if the owner chose the raylet for them
        bool sentOn = false;    // forwarded by another raylet
        bool expected = false;  // RayPlacement counts it as on its way
        bool blocked = false, unpinned = false;
        RayFetchId fetch = {};
        RayWorkerId worker = {};
    };
    // Ray's scheduling class: function, depth, and the node that it is bound to.
    using ClassKey = std::tuple<std::uint32_t, std::uint32_t, NodeId>;
    struct Class {
        std::set<RayLeaseId> queue;
        std::uint32_t admitted = 0;
        Time capEnds = Time::never();
    };
    struct Raylet {
        std::map<ClassKey, Class> classes;
        std::set<RayLeaseId> fronts;    // the first request of each queue
        std::vector<RayLeaseId> fresh;  // queued since the last dispatch
        std::vector<RayLeaseId> stalled;
    };

    [[nodiscard]] Class& classOf(const Lease& lease);
    [[nodiscard]] bool isActor(const Lease& lease) const { return ray_.job.isConstructor(lease.call); }
    void ask(RayLeaseId id, Time delay);
    void chooseFirst(Lease& lease);
    void travel(RayLeaseId id, NodeId to, Time delay);
    void arrive(RayLeaseId id);
    void decide(RayLeaseId id);
    void explainKept(const Lease& lease, const RayPlacement::Choice& choice);
    void sendOn(RayLeaseId id, const RayPlacement::Choice& choice, bool isStuck);
    void fetchArguments(RayLeaseId id);
    void enqueue(RayLeaseId id);
    void withdraw(RayLeaseId id);
    void book(const Lease& lease, const RayUse& use);
    void serve(NodeId node);
    void serveFront(RayLeaseId id);
    [[nodiscard]] bool isCapped(const Lease& lease);
    void explainWait(const Lease& lease);
    void awaitNews();

    RayCluster& ray_;
    std::map<RayLeaseId, Lease> leases_;
    std::vector<Raylet> raylets_;
    std::set<NodeId> stirred_, waiting_;  // waiting_ has the nodes with a queue
    std::vector<RayLeaseId> infeasible_;
    std::uint32_t next_ = 0;
    bool awaitsNews_ = false;
    bool anyCpuless_;  // some function asks for no CPU
};

}  // namespace loom
