// The blocks in transit in a file system, and the name server's outstanding orders.
#pragma once

#include <deque>
#include <map>

#include "sim/features/storage/data_nodes.h"

namespace loom {

// One replica, or one unit of an erasure code, in transit.
struct BlockTransfer {
    FlowCause cause = FlowCause::read;
    std::uint32_t owner = 0;  // a request or an order
    std::uint32_t block = 0;
    NodeId from = {}, to = {};  // none() in an unused slot
    std::uint8_t unit = 0;
    DiskAccess disk = DiskAccess::streamRead;
    bool begun = false, rotten = false;
};

// A replica or unit that the name server has ordered for a node: a repair, or a move of the balancer.
struct ReplicaOrder {
    std::uint32_t block = 0;
    NodeId target = {};  // none() in an unused slot
    NodeId source = {};  // the first, if it reads several units
    std::uint8_t unit = 0;
    bool moves = false, urgent = false, rotten = false;
    bool failed = false;  // a failed order stays until the name server's timeout
    Time ordered = {};
    Time due = Time::never();  // when its decoding or that timeout ends
    std::vector<ActivityId> flows = {};
};

// Everything that the constructor is given must outlive the object.
class BlockTransfers {
public:
    BlockTransfers(const StorageLayout& layout, FileSystemAgenda& agenda, DataNodes& nodes, const ReplicaTable& copies)
        : layout_(layout), agenda_(agenda), nodes_(nodes), copies_(copies), traffic_(layout.platform->nodeCount()) {}

    BlockTransfer& flow(std::uint32_t slot) { return flows_[slot]; }
    [[nodiscard]] std::uint32_t flowSlots() const { return flows_.size(); }
    std::uint32_t addFlow(const BlockTransfer& added) { return flows_.add(added); }
    void beginFlow(ActivityId id, Time delay, Context& context);
    BlockTransfer closeFlow(ActivityId id, FlowStep step, Context& context);
    void stopFlow(ActivityId id, Context& context);
    // Adds a flow to its repair order. It begins in sendQueued(), once its sender has a free stream.
    void enqueue(const BlockTransfer& flow);
    void sendQueued(Context& context);
    void recycle() {
        flows_.recycle();
        orders_.recycle();
    }

    ReplicaOrder& order(std::uint32_t slot) { return orders_[slot]; }
    [[nodiscard]] const std::multimap<std::uint32_t, std::uint32_t>& ordersByBlock() const { return ordersOf_; }
    // Reserves space on the target until the order is closed or fails.
    std::uint32_t addOrder(ReplicaOrder order);
    ReplicaOrder closeOrder(std::uint32_t order, Context& context);
    // The name server is not told, and orders the repair again only after its timeout.
    void failOrder(std::uint32_t order, Context& context);
    void failOrdersTo(NodeId target, Context& context);
    // Closes the block's orders that read from `node`, or all of them for none().
    void dropOrders(std::uint32_t block, NodeId node, Context& context);

    // The load of a node is the number of flows from or to it.
    [[nodiscard]] std::uint32_t load(NodeId node) const { return traffic_[node.index()].load; }
    [[nodiscard]] std::uint32_t totalLoad() const { return load_; }
    [[nodiscard]] std::size_t repairsFrom(NodeId node) const {
        return traffic_[node.index()].sending + traffic_[node.index()].toSend.size();
    }
    [[nodiscard]] bool isBalancing(NodeId node) const { return traffic_[node.index()].balancing; }

private:
    struct Traffic {
        bool balancing = false;
        std::uint32_t load = 0;
        std::uint32_t sending = 0;      // repairs in progress
        std::deque<ActivityId> toSend;  // repairs that wait for a stream
    };

    void sendRepairs(NodeId node, Context& context);
    void haltOrder(std::uint32_t order, Context& context);

    const StorageLayout& layout_;
    const FileSystemSettings& settings_ = *layout_.fileSystem;
    FileSystemAgenda& agenda_;
    DataNodes& nodes_;
    const ReplicaTable& copies_;
    std::vector<Traffic> traffic_;  // by node
    std::uint32_t load_ = 0;
    SlotList<BlockTransfer> flows_;  // by activity
    SlotList<ReplicaOrder> orders_;
    std::multimap<std::uint32_t, std::uint32_t> ordersOf_;
    std::vector<NodeId> senders_;  // nodes that may have a free stream
};

}  // namespace loom
