// Files of a job that the scenario's store keeps.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "sim/features/dataflow/job_files.h"
#include "sim/logic/hosting/store_port.h"

namespace loom {

// Turns the news of a StorePort into continuations of attempts. Refers to the runtime, which has a store.
class StoredFiles {
public:
    explicit StoredFiles(SystemRuntime& runtime) : runtime_(runtime), store_(*runtime.store()) {}

    [[nodiscard]] bool keeps(DataId data) const { return data.valid() && store_.keeps(data); }
    [[nodiscard]] std::vector<NodeId> holders(DataId data) const { return store_.holders(data); }
    [[nodiscard]] bool isLost(DataId data) const { return store_.state(data) == FileState::lost; }
    // The store takes one writer of a file, and none of a file that it has.
    [[nodiscard]] bool takesWriter(DataId data) const;

    void read(AttemptId attempt, DataId data, JobFiles::ReadThen then);
    void write(AttemptId attempt, DataId data, SystemRuntime::FlowThen then);
    // An attempt on the node has written the file beside the store, and commits: the store gets it from there, in place of any
    // other write.
    void adopt(DataId data, NodeId node);
    void settle();
    [[nodiscard]] Message trouble() const;

private:
    struct Reader {
        AttemptId attempt;
        JobFiles::ReadThen then;
    };
    struct Read {
        std::vector<Reader> readers = {};  // the attempts that read on one node
        NodeId from = {};
        bool asked = false;
    };
    struct Write {
        AttemptId attempt;
        SystemRuntime::FlowThen then;
    };
    using Place = std::pair<DataId, NodeId>;

    void ask(Place place);
    void answer(Place place, Reason reason);
    void leave(Place place, AttemptId attempt);
    void reviewWrite(DataId data);

    SystemRuntime& runtime_;
    StorePort& store_;
    std::map<Place, Read> reads_;
    std::map<DataId, Write> writes_;
    std::map<DataId, NodeId> adopted_;  // adopted files that the store does not have yet
};

}  // namespace loom
