// Files of a job without a store: one block each, with its replicas on the disks of nodes.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "core/features/storage/block_placement.h"
#include "sim/features/dataflow/job_files.h"

namespace loom {

// How near the holder is to the reader: node, rack or any.
[[nodiscard]] Locality localityOf(const NodeRacks& racks, NodeId holder, NodeId reader);

// Implements what JobFiles says of files without a store. The runtime must outlive it.
class ReplicaFiles {
public:
    explicit ReplicaFiles(SystemRuntime& runtime);

    JobFileId add(JobFile file, bool exists);
    [[nodiscard]] const JobFile& file(JobFileId id) const { return files_[id.index()].file; }
    [[nodiscard]] std::vector<NodeId> holders(JobFileId id) const;
    [[nodiscard]] bool isLost(JobFileId id) const;
    void read(AttemptId attempt, JobFileId id, JobFiles::ReadThen then, double maxRate, double bytes);
    void write(AttemptId attempt, JobFileId id, SystemRuntime::FlowThen then, double maxRate);
    // Retries the waiting reads if any node has changed.
    void settle();
    [[nodiscard]] bool anyWaits() const;

private:
    struct Replica {
        NodeId node;
        std::uint32_t diskLosses = 0;  // the node's count when the replica was written
    };
    struct Row {
        JobFile file;
        std::vector<Replica> replicas = {};
        bool exists = false;
    };
    struct Read {
        AttemptId attempt;
        JobFileId file;
        JobFiles::ReadThen then;
        double maxRate = 0, bytes = 0;
        std::vector<NodeId> shunned = {};  // nodes without a route to the reader
        Reason reason = Reason::none;      // why the last flow broke
    };
    struct Write {
        AttemptId attempt;
        SystemRuntime::FlowThen then;
        double bytes = 0, maxRate = 0;
        std::vector<Replica> written = {};
        std::uint32_t underWay = 0;
    };
    // A flow between two nodes.
    struct Flight {
        Ticket ticket;
        AttemptId attempt;
        NodeId from, to;
        JobFileId reads;  // none() if it writes
        SystemRuntime::FlowThen then;
    };

    const BlockPlacer& placerOf(std::uint32_t replicas);
    std::vector<NodeId> place(std::uint32_t replicas, NodeId writer, std::uint64_t entity);
    [[nodiscard]] bool isKept(const Replica& replica) const;
    void handOver(JobFileId id);
    void tryRead(const std::shared_ptr<Read>& read);
    void move(const FlowOrder& order, JobFileId reads, SystemRuntime::FlowThen then);
    void leaveLostNodes();
    void feed(const std::shared_ptr<Write>& write, NodeId from, NodeId to, FlowPurpose purpose);

    SystemRuntime& runtime_;
    std::vector<NodeId> dataNodes_;                 // ascending
    std::map<std::uint32_t, BlockPlacer> placers_;  // by the number of replicas
    std::vector<Row> files_;
    std::vector<std::uint32_t> serving_;  // reads that it has been chosen for by other nodes
    std::vector<std::shared_ptr<Read>> waiting_;
    std::map<std::uint64_t, Flight> flights_;  // also some of attempts that have ended
    std::uint64_t launched_ = 0;
    std::uint64_t nodeChanges_ = 0;  // the last count of node changes seen
};

}  // namespace loom
