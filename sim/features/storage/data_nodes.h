// The state of the nodes of a file system, and which of them is the name server.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/features/storage/replica_table.h"
#include "core/model/record/storage_records.h"
#include "sim/features/storage/file_system_agenda.h"
#include "sim/logic/hosting/node_reach.h"

namespace loom {

struct DataNode {
    enum class Liveness : std::uint8_t { live, silent, stale, dead };
    bool up = true, paused = false, gone = false;
    bool unreported = false;             // it has lost replicas that the name server still counts
    Liveness liveness = Liveness::live;  // as the name server sees it
    Time silentSince;
    std::vector<std::uint16_t> disks;  // the working ones
    double capacity = 0, used = 0;     // B; `used` includes replicas in transit to the node
};

// The layout and the agenda must outlive the object.
class DataNodes {
public:
    DataNodes(const StorageLayout& layout, const std::vector<Partition>& partitions, const ReplicaTable& copies,
              FileSystemAgenda& agenda);

    DataNode& operator[](NodeId node) { return rows_[node.index()]; }
    const DataNode& operator[](NodeId node) const { return rows_[node.index()]; }
    [[nodiscard]] NodeReach& reach() { return reach_; }
    void setLiveness(NodeId node, DataNode::Liveness liveness);
    [[nodiscard]] std::uint32_t liveCount() const { return liveCount_; }
    [[nodiscard]] bool isLive(NodeId node) const { return (*this)[node].liveness == DataNode::Liveness::live; }
    [[nodiscard]] bool serves(const BlockReplica& copy) const { return !copy.gone && (*this)[copy.node].up; }
    [[nodiscard]] bool isCounted(const BlockReplica& copy) const {
        return (*this)[copy.node].liveness != DataNode::Liveness::dead;
    }

    // The node that served last, or none() if the name server is outside the cluster.
    [[nodiscard]] NodeId nameServer() const { return nameServer_; }
    [[nodiscard]] bool namesServed() const { return namesServed_; }
    [[nodiscard]] bool namesAreGone() const;
    // Begins or completes a failover. Returns whether a name server has just taken over.
    bool reviewNameServer(Context& context);
    // Whether the heartbeats of the node reach the name server.
    [[nodiscard]] bool isHeard(NodeId node) const;
    // The round-trip time to the name server, or nothing while that does not answer the client.
    [[nodiscard]] std::optional<Time> askNameServer(NodeId client) const;

private:
    [[nodiscard]] bool isWithMajority(NodeId node) const;
    [[nodiscard]] bool canServeNames(NodeId node) const;

    const StorageLayout& layout_;
    FileSystemAgenda& agenda_;
    NodeReach reach_;
    std::vector<DataNode> rows_;
    std::uint32_t liveCount_;
    std::vector<NodeId> witnesses_;  // a sample of data nodes, which decides what the majority is
    NodeId nameServer_;
    bool namesServed_ = true;
    std::optional<Time> failoverAt_;
};

}  // namespace loom
