// What the code of a task reads and writes outside of its system: the inputs of the workflow, and files of a dataflow or a store.
#pragma once

#include <cstddef>
#include <map>
#include <utility>

#include "core/features/dataflow/model/planned_files.h"
#include "sim/features/dataflow/job_files.h"

namespace loom {

class GraphFiles {
public:
    GraphFiles(SystemRuntime& runtime, const PlannedFiles& planned);

    // Reads one file after another. `then` gets Reason::none, or why one could not be had; it is called at once where there is
    // none.
    void read(AttemptId attempt, SystemRuntime::FlowThen then) { readFrom(attempt, 0, std::move(then)); }
    void write(AttemptId attempt, SystemRuntime::FlowThen then) { writeFrom(attempt, 0, std::move(then)); }
    [[nodiscard]] Message trouble() const { return files_.trouble(); }

private:
    // Where an input that is no file lies for the node; none() if it costs nothing.
    [[nodiscard]] NodeId home(NodeId node) const;
    void readFrom(AttemptId attempt, std::size_t first, SystemRuntime::FlowThen then);
    void writeFrom(AttemptId attempt, std::size_t first, SystemRuntime::FlowThen then);

    SystemRuntime& runtime_;
    JobFiles files_;
    std::map<DataId, JobFileId> ids_;
};

}  // namespace loom
