// A distributed file system modelled on HDFS. Heartbeats are not events: a node that falls silent sets one alarm for the
// time when it would be stale, and one for the time when it would be dead.
#pragma once

#include "sim/features/storage/file_clients.h"

namespace loom {

// Events only change what is known. What follows from them begins in settle(), when all failures of the instant have been heard.
// Refers to the layout and the listener, which must outlive it.
class FileSystem final : public Store {
public:
    FileSystem(const StorageLayout& layout, const std::vector<Partition>& partitions, StoreListener& listener);

    void start(Context& context) override;
    void handle(const Event& event, Context& context) override;
    void settle(Context& context) override;
    void read(const StoreRequest& request, Context& context) override;
    void write(const StoreRequest& request, Context& context) override;
    void cancel(std::uint32_t request, Context& context) override { clients_.cancel(request, context); }
    [[nodiscard]] FileState state(std::uint32_t file) const override { return blocks_.state(file); }
    [[nodiscard]] NodeId nearest(std::uint32_t file, NodeId reader) const override;
    [[nodiscard]] std::vector<NodeId> holders(std::uint32_t file) const override;
    [[nodiscard]] Message trouble() const override;

private:
    void ring(const FileSystemAlarm& alarm, Context& context);
    void flowEnded(ActivityId id, Reason broken, Context& context);
    template <class Breaks>
    void breakFlows(const Breaks& breaks, Context& context);
    void hear(const NodeChanged& change, Context& context);
    void changeLife(const NodeChanged& change, Context& context);
    void changeDisk(const NodeChanged& change, Context& context);
    void reviewNodes(Context& context);
    void reviewNode(NodeId node, Context& context);
    void reviewSilence(NodeId node, Context& context);
    void setLiveness(NodeId node, DataNode::Liveness liveness, Context& context);
    void report(NodeId node, Context& context);

    const StorageLayout& layout_;
    const FileSystemSettings& settings_ = *layout_.fileSystem;
    StoreListener& listener_;
    RandomStream placing_{layout_.seed, Purpose::storage, kStreamOfRun};
    FileSystemAgenda agenda_;
    ReplicaTable copies_{layout_};
    DataNodes nodes_;
    BlockTransfers transfers_{layout_, agenda_, nodes_, copies_};
    BlockMap blocks_{layout_, agenda_, nodes_, copies_, transfers_, listener_};
    BlockBalancer balancer_{layout_, agenda_, nodes_, copies_, transfers_, blocks_, placing_};
    BlockRepairs repairs_{layout_, agenda_, nodes_, copies_, transfers_, blocks_, balancer_, placing_};
    FileClients clients_{layout_, agenda_, nodes_, copies_, transfers_, blocks_, repairs_, placing_, listener_};
    // Changes heard in this instant.
    std::vector<NodeId> changedNodes_;
    bool routesChanged_ = false, clusterChanged_ = false;
};

}  // namespace loom
