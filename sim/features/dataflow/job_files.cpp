#include "sim/features/dataflow/job_files.h"

#include <algorithm>
#include <utility>

#include "sim/features/dataflow/replica_files.h"
#include "sim/features/dataflow/stored_files.h"

namespace loom {

struct JobFiles::Parts {
    explicit Parts(SystemRuntime& of) : runtime(of), replicas(of) {
        if (of.store() != nullptr) stored = std::make_unique<StoredFiles>(of);
    }
    [[nodiscard]] bool isStored(DataId data) const { return stored != nullptr && stored->keeps(data); }

    SystemRuntime& runtime;
    ReplicaFiles replicas;                // has a row for every file
    std::unique_ptr<StoredFiles> stored;  // null without a store
};

JobFiles::JobFiles(SystemRuntime& runtime) : parts_(std::make_unique<Parts>(runtime)) {
    runtime.watch([parts = parts_.get()] {
        parts->replicas.settle();
        if (parts->stored) parts->stored->settle();
    });
}

JobFiles::~JobFiles() = default;

JobFileId JobFiles::addInput(JobFile file) {
    const bool placed = !parts_->isStored(file.data);
    return parts_->replicas.add(std::move(file), placed);
}

JobFileId JobFiles::addOutput(JobFile file) { return parts_->replicas.add(std::move(file), false); }

std::vector<NodeId> JobFiles::holders(JobFileId file) const {
    const DataId data = parts_->replicas.file(file).data;
    return parts_->isStored(data) ? parts_->stored->holders(data) : parts_->replicas.holders(file);
}

Locality JobFiles::locality(JobFileId file, NodeId reader) const {
    Locality nearest = Locality::any;
    for (const NodeId holder : holders(file)) nearest = std::min(nearest, localityOf(parts_->runtime.racks(), holder, reader));
    return nearest;
}

bool JobFiles::isLost(JobFileId file) const {
    const DataId data = parts_->replicas.file(file).data;
    return parts_->isStored(data) ? parts_->stored->isLost(data) : parts_->replicas.isLost(file);
}

void JobFiles::read(AttemptId attempt, JobFileId file, ReadThen then, double maxRate, double bytes) {
    if (!parts_->runtime.isAlive(attempt)) return;
    const DataId data = parts_->replicas.file(file).data;
    if (parts_->isStored(data)) return parts_->stored->read(attempt, data, std::move(then));
    parts_->replicas.read(attempt, file, std::move(then), maxRate, bytes);
}

void JobFiles::write(AttemptId attempt, JobFileId file, SystemRuntime::FlowThen then, double maxRate) {
    if (!parts_->runtime.isAlive(attempt)) return;
    const DataId data = parts_->replicas.file(file).data;
    const bool stored = parts_->isStored(data);
    if (stored && parts_->stored->takesWriter(data)) return parts_->stored->write(attempt, data, std::move(then));
    parts_->replicas.write(attempt, file, std::move(then), maxRate);
    if (!stored) return;
    // A speculative attempt writes a temporary file outside the store.
    parts_->runtime.atEnd(attempt, [parts = parts_.get(), data, attempt](bool commits) {
        if (commits) parts->stored->adopt(data, parts->runtime.facts(attempt).node);
    });
}

Message JobFiles::trouble() const {
    if (parts_->replicas.anyWaits()) return Message("all replicas of a file that is being read are on nodes that are down");
    return parts_->stored ? parts_->stored->trouble() : Message();
}

}  // namespace loom
