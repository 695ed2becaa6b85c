// Brings objects to the nodes that need them, from their disks or from any node that has a whole copy (pull_manager.cc,
// push_manager.cc).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "sim/features/ray/ray_store.h"

namespace loom {

using RayFetchId = Id<struct RayFetchTag>;

// A sender sends whole objects in the order they were asked for, so many as its limit of bytes in flight allows; Ray interleaves
// their chunks.
class RayPulls {
public:
    using Then = Function<void(bool arrived)>;  // false: one of them has no copy any more

    explicit RayPulls(RayCluster& ray) : ray_(ray), nodes_(ray.nodes), draw_(ray.runtime.stream(1)) {}

    // The objects stay pinned on the node until end(). `then` is called once, never at once, and not after end(). Arguments wait
    // while those of other calls fill the store; what a worker asks for by ray.get `isUrgent`.
    RayFetchId fetch(CallId call, NodeId node, std::vector<DataId> objects, bool isUrgent, Then then);
    // Unpins the objects. Ignores none() and fetches that have ended.
    void end(RayFetchId id);
    // Whether all objects of the fetch still exist.
    [[nodiscard]] bool holds(RayFetchId id) const;
    // No copy of the object is left.
    void vanished(DataId data);
    // Call this after the store and the workers have been told.
    void nodeLost(NodeId node);

private:
    struct Fetch {
        CallId call;
        NodeId node;
        std::vector<DataId> objects;
        Then then;
        std::size_t missing = 0;
        bool admitted = false, broken = false;
    };
    using Key = std::pair<DataId, NodeId>;  // an object, and the node that wants it
    struct Pull {
        CallId call;
        std::set<RayFetchId> fetches = {};
        RayAllocationId room = {};
        NodeId source = {};
        Ticket flow = {}, timer = {};
        std::uint64_t turn = 0;  // position in the queue of its source
        std::uint32_t draws = 0;
        Time failsSince = Time::never();
    };
    struct Node {
        std::set<RayFetchId> waiting;
        std::map<std::uint64_t, Key> queue;  // the pulls that wait for this node
        double sending = 0;                  // B
    };

    [[nodiscard]] double unpinnedBytes(const Fetch& fetch) const;
    [[nodiscard]] bool mayAdmit(const Fetch& fetch) const;
    void admit(RayFetchId id);
    void admitWaiting(NodeId node);
    void report(RayFetchId id);
    void draw(Key key);
    void drawLater(Key key, bool isIdle);
    void send(NodeId source);
    void ended(Key key, Reason reason);
    void leaveSource(Key key);
    std::set<RayFetchId> close(Key key);

    RayCluster& ray_;
    std::map<RayFetchId, Fetch> fetches_;
    std::map<Key, Pull> pulls_;
    std::vector<Node> nodes_;
    RandomStream draw_;
    std::uint32_t next_ = 0;
    std::uint64_t turns_ = 0;
};

}  // namespace loom
