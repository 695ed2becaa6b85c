// The files that the tasks of a system read and write: where their replicas lie, and the flows to and from them.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/base/function.h"
#include "core/base/id.h"
#include "core/features/schedulers/frameworks/locality.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

using JobFileId = Id<struct JobFileTag>;

// A split of the input, or what one task writes.
struct JobFile {
    double bytes = 0;
    std::uint32_t replicas = 3;
    // The object of the plan's graph that it is. If the scenario's store keeps that, it is a file of the store, whose blocks,
    // replicas and repairs count in place of `replicas` and `places`.
    DataId data = {};
    std::vector<NodeId> places = {};  // for an input; if empty, the storage node or else the placement rule decides
    bool checkpoint = false;          // its flows count as those of a checkpoint, not as output and input
};

struct FileRead {
    Reason reason = Reason::none;        // set if no replica is left or none can reach the reader
    NodeId from = {};                    // the replica that it came from
    Locality locality = Locality::node;  // node, rack or any
};

// Without a store, a file is one block that lies on the first disks of nodes with cores, by HDFS's rule of racks. A replica is
// away while its node is down and gone with its disk, and is not made again. Reads and writes end with their attempt. To find the
// pending task whose split is nearest to a node, give holders() to a PendingTasks. Refers to the runtime, and must live as long
// as the driver.
class JobFiles {
public:
    using ReadThen = Function<void(const FileRead&)>;

    // It takes the news of the runtime's store.
    explicit JobFiles(SystemRuntime& runtime);
    JobFiles(const JobFiles&) = delete;
    JobFiles& operator=(const JobFiles&) = delete;
    ~JobFiles();

    // Files are numbered from 0 in the order of these calls, which may come from the driver's constructor.
    JobFileId addInput(JobFile file);
    JobFileId addOutput(JobFile file);

    // Nodes that are up and hold a replica; of a file of the store, of its first block. Empty for an output that is not written.
    [[nodiscard]] std::vector<NodeId> holders(JobFileId file) const;
    // How near the nearest of them is: node, rack or any.
    [[nodiscard]] Locality locality(JobFileId file, NodeId reader) const;
    // Whether no replica will ever come back.
    [[nodiscard]] bool isLost(JobFileId file) const;

    // Reads from the nearest replica, and from another if that breaks. It waits while all that are left are away. `bytes` is how
    // much of it; negative: all. A store gives whole files, and knows no `maxRate` (B/s; 0 means no limit).
    void read(AttemptId attempt, JobFileId file, ReadThen then, double maxRate = 0, double bytes = -1);
    // Writes through a pipeline that begins on the attempt's node; it goes on without a later node that fails. `then` gets
    // Reason::none once the last replica is written, or why none could be. The replicas are the file's once the attempt commits.
    void write(AttemptId attempt, JobFileId file, SystemRuntime::FlowThen then, double maxRate = 0);

    // Why reads or writes wait, as a clause for SystemDriver::waitsFor(); empty if none does.
    [[nodiscard]] Message trouble() const;

private:
    struct Parts;
    std::unique_ptr<Parts> parts_;
};

}  // namespace loom
