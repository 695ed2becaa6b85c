#include "sim/features/dataflow/graph_files.h"

#include "sim/logic/hosting/store_port.h"

namespace loom {

GraphFiles::GraphFiles(SystemRuntime& runtime, const PlannedFiles& planned) : runtime_(runtime), files_(runtime) {
    const StorePort* store = runtime_.store();
    for (std::size_t d = 0; d < runtime_.graph().dataCount(); ++d) {
        const DataId data(d);
        JobFile file{.bytes = runtime_.graph().dataBytes(data), .data = data};
        if (const auto found = planned.find(data); found != planned.end()) {
            file.replicas = found->second.replicas;
            file.places = found->second.places;
        } else if (store == nullptr || !store->keeps(data)) {
            continue;
        }
        ids_[data] =
            runtime_.graph().producer(data).valid() ? files_.addOutput(std::move(file)) : files_.addInput(std::move(file));
    }
}

NodeId GraphFiles::home(NodeId node) const {
    return runtime_.scenario().file.disks.inputsOnDisk ? node : runtime_.platform().storage();
}

void GraphFiles::readFrom(AttemptId attempt, std::size_t first, SystemRuntime::FlowThen then) {
    const NodeId node = runtime_.facts(attempt).node, from = home(node);
    const DataSpan inputs = runtime_.graph().inputs(runtime_.facts(attempt).task);
    const auto costs = [&](DataId data) {
        return !runtime_.graph().producer(data).valid() && (from.valid() || ids_.contains(data));
    };
    while (first < inputs.size() && !costs(inputs[first])) ++first;
    if (first == inputs.size()) return then(Reason::none);
    if (runtime_.facts(attempt).phase != AttemptPhase::reading) runtime_.enter(attempt, AttemptPhase::reading);
    const auto next = [this, attempt, first, then = std::move(then)](Reason reason) {
        if (reason == Reason::none) return readFrom(attempt, first + 1, then);
        then(reason);
    };
    if (const auto id = ids_.find(inputs[first]); id != ids_.end())
        return files_.read(attempt, id->second, [next](const FileRead& read) { next(read.reason); });
    const FlowDisks disks = from == node ? FlowDisks::read : FlowDisks::none;
    runtime_.move({FlowPurpose::input, from, node, runtime_.graph().dataBytes(inputs[first]), disks, attempt}, next);
}

void GraphFiles::writeFrom(AttemptId attempt, std::size_t first, SystemRuntime::FlowThen then) {
    const DataSpan outputs = runtime_.graph().outputs(runtime_.facts(attempt).task);
    while (first < outputs.size() && !ids_.contains(outputs[first])) ++first;
    if (first == outputs.size()) return then(Reason::none);
    if (runtime_.facts(attempt).phase != AttemptPhase::storing) runtime_.enter(attempt, AttemptPhase::storing);
    files_.write(attempt, ids_.at(outputs[first]), [this, attempt, first, then = std::move(then)](Reason reason) {
        if (reason == Reason::none) return writeFrom(attempt, first + 1, then);
        then(reason);
    });
}

}  // namespace loom
