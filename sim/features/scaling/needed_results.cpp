#include "sim/features/scaling/needed_results.h"

namespace loom {

NeededResults::NeededResults(const TaskGraph& graph, std::size_t nodes, NodeSet& changed)
    : graph_(&graph), changed_(&changed), objects_(graph.dataCount()), nodes_(nodes), fed_(graph.taskCount()) {
    for (std::size_t t = 0; t < graph.taskCount(); ++t)
        for (const DataId data : graph.inputs(TaskId(t))) ++objects_[data.index()].readers;
}

void NeededResults::count(DataId data, int sign) {
    const Object& object = objects_[data.index()];
    if (object.readers == 0 || !object.node.valid() || nodes_[object.node.index()].life != object.life) return;
    Node& node = change(object.node);
    node.objects += sign;
    node.bytes += sign * graph_->dataBytes(data);
}

void NeededResults::committed(TaskId task, NodeId node) {
    for (const DataId data : graph_->outputs(task)) {
        count(data, -1);
        objects_[data.index()].node = node;
        objects_[data.index()].life = nodes_[node.index()].life;
        count(data, 1);
    }
}

void NeededResults::setFed(TaskId task, bool fed) {
    if (fed_[task.index()] == fed) return;
    fed_[task.index()] = fed;
    for (const DataId data : graph_->inputs(task)) {
        count(data, -1);
        std::uint32_t& readers = objects_[data.index()].readers;
        readers = fed ? readers - 1 : readers + 1;
        count(data, 1);
    }
}

}  // namespace loom
