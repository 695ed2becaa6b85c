// The object stores of the nodes: room for new objects, eviction and spilling (plasma/create_request_queue.cc,
// local_object_manager.cc).
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "sim/features/dataflow/object_table.h"
#include "sim/features/ray/ray_cluster.h"

namespace loom {

using RayAllocationId = Id<struct RayAllocationTag>;

// A copy leaves memory only while nothing pins it: a secondary one is evicted, a primary one must be spilled first.
class RayStore {
public:
    explicit RayStore(RayCluster& ray) : ray_(ray), table_(ray.runtime), stores_(ray.nodes) {}

    // `then` follows when there is room, never at once; first come, first served. `call` may be none().
    RayAllocationId reserve(CallId call, NodeId node, double bytes, RayCluster::Then then);
    // Frees the room, or withdraws the request for it. Ignores none() and requests that have ended.
    void unreserve(NodeId node, RayAllocationId room);
    // The object is in the node's memory now: made, pulled or read back.
    void add(DataId data, NodeId node, bool primary);
    // An object may be pinned before the node has a copy. `by` is 1 or -1.
    void pin(DataId data, NodeId node, int by);
    // Returns how many of the `bytes` written into reserved room the store touches for the first time.
    double touch(NodeId node, double bytes);
    void free(DataId data);
    void nodeLost(NodeId node);
    void diskLost(NodeId node);

    [[nodiscard]] bool exists(DataId data) const { return table_.exists(data); }
    [[nodiscard]] std::span<const ObjectTable::Copy> copies(DataId data) const { return table_.copies(data); }
    [[nodiscard]] bool has(DataId data, NodeId node) const { return table_.has(data, node); }
    [[nodiscard]] bool isSpilled(DataId data, NodeId node) const { return table_.isSpilled(data, node); }
    [[nodiscard]] bool isPinned(DataId data, NodeId node) const { return stores_[node.index()].pins.contains(data); }
    [[nodiscard]] double pinnedBytes(NodeId node) const { return stores_[node.index()].pinned; }
    // Counts objects in memory, and reserved room.
    [[nodiscard]] double bytesOn(NodeId node) const { return table_.memoryBytes(node) + stores_[node.index()].reserved; }

private:
    // Ray's benchmark of putRate writes 800 MB again and again, so that rate is assumed to hold for the first GiB.
    static constexpr double kWarmBytes = 0x1p30;
    enum class Role : std::uint8_t { secondary, primary, spilling, saved };  // saved: primary, and on disk
    struct Copy {
        Role role = Role::secondary;
        std::uint64_t used = 0;  // when it was last listed
    };
    struct Allocation {
        double bytes = 0;
        RayCluster::Then then = {};
    };
    struct Store {
        std::map<DataId, Copy> copies;
        std::map<DataId, std::int32_t> pins;
        std::map<std::uint64_t, DataId> evictable, spillable;  // the least recently used first
        std::map<RayAllocationId, Allocation> asked, granted;
        double reserved = 0, pinned = 0;  // B
        double primary = 0;               // B that are only in memory
        double touched = kWarmBytes;
        std::uint32_t spills = 0, life = 0;
        Time fullSince = Time::never();
        Time diskRests = {};  // after a failed spill, none begins before this time
        bool stirred = false;
    };

    void setRole(DataId data, NodeId node, Role role);
    void unlist(DataId data, NodeId node);
    void list(DataId data, NodeId node);
    void forget(DataId data, NodeId node);
    void afterLoss(DataId data);
    void stir(NodeId node);
    void serve(NodeId node);
    bool makeRoom(NodeId node, double bytes);
    void spill(NodeId node, bool forRoom);
    void spilled(NodeId node, const std::vector<DataId>& batch, Reason reason);

    RayCluster& ray_;
    ObjectTable table_;
    std::vector<Store> stores_;
    std::uint64_t clock_ = 0;
    std::uint32_t rooms_ = 0;
};

}  // namespace loom
