// Reads and writes files block by block. A read takes the closest replica, or enough units of a code, and turns to others on a
// failure. A write sends replicas through a pipeline of nodes, and the units of a code separately.
#pragma once

#include "sim/features/storage/block_repairs.h"

namespace loom {

// Everything that the constructor is given must outlive the object.
class FileClients {
public:
    FileClients(const StorageLayout& layout, FileSystemAgenda& agenda, DataNodes& nodes, const ReplicaTable& copies,
                BlockTransfers& transfers, BlockMap& blocks, BlockRepairs& repairs, RandomStream& placing,
                StoreListener& listener)
        : layout_(layout),
          agenda_(agenda),
          nodes_(nodes),
          copies_(copies),
          transfers_(transfers),
          blocks_(blocks),
          repairs_(repairs),
          placing_(placing),
          listener_(listener) {}

    void open(const StoreRequest& request, bool writes);
    void cancel(std::uint32_t request, Context& context);
    void flowEnded(const BlockTransfer& flow, Reason broken, Context& context);
    void wake(std::uint32_t request) { due_.push_back(request); }
    // Wakes the requests that wait for a change of the cluster.
    void wakeWaiting();
    // Takes the next step of every request that is awake.
    void advance(Context& context);
    [[nodiscard]] bool anyWaiting() const { return !waiting_.empty(); }
    [[nodiscard]] NodeId clientOf(std::uint32_t request) const { return accesses_[request].client; }

private:
    // A data node that takes part in the block that is being read or written.
    struct Leg {
        NodeId node;
        std::uint8_t unit = 0;
        ActivityId flow = {};  // none() once it has arrived, or if it must begin again
        bool arrived = false;
    };
    struct Access {
        NodeId client = {};  // none() in an unused row
        std::uint32_t file = 0;
        bool writes = false;
        std::uint32_t done = 0;  // number of blocks
        std::vector<Leg> legs = {};
        bool opened = false;
        NodeId server = {};                // the source last reported to the listener
        std::vector<NodeId> shunned = {};  // nodes that will never reach the client
        std::optional<Time> decoded = {};  // when decoding of the block ends
        std::uint32_t setbacks = 0;        // since the last complete block
    };

    void step(std::uint32_t request, Context& context);
    void wait(std::uint32_t request);
    void giveUp(std::uint32_t request, const Message& why, Context& context);
    void stepRead(std::uint32_t request, Context& context);
    bool fetchUnit(std::uint32_t request, Time delay, Context& context);
    void readEnded(const BlockTransfer& flow, Reason broken, Context& context);
    void stepWrite(std::uint32_t request, Context& context);
    void beginBlock(std::uint32_t request, Context& context);
    void chooseTargets(const Access& write);
    [[nodiscard]] Time packetTime(const Access& write) const;
    void feedLegs(std::uint32_t request, Time delay, Context& context);
    void writeEnded(const BlockTransfer& flow, Reason broken, Context& context);
    void completeFile(std::uint32_t request, Context& context);
    [[nodiscard]] std::uint32_t blockOf(const Access& access) const {
        return layout_.files[access.file].firstBlock + access.done;
    }

    const StorageLayout& layout_;
    const FileSystemSettings& settings_ = *layout_.fileSystem;
    FileSystemAgenda& agenda_;
    DataNodes& nodes_;
    const ReplicaTable& copies_;
    BlockTransfers& transfers_;
    BlockMap& blocks_;
    BlockRepairs& repairs_;
    RandomStream& placing_;
    StoreListener& listener_;
    const BlockPlacer& placer_ = *layout_.placer;
    BlockPlacer::Nodes places_;     // scratch
    std::vector<Access> accesses_;  // by request
    std::vector<std::uint32_t> due_, waiting_;
};

}  // namespace loom
