#include "core/schedule/batch/nodes_left.h"

#include <cmath>

#include "core/base/ranges.h"
#include "core/schedule/part_capacity.h"

namespace loom {

std::vector<NodeView> NodesLeft::all() const {
    std::vector<NodeView> nodes(view_->nodes.begin(), view_->nodes.end());
    for (const Taken& taken : taken_) nodes[taken.node.index()] = taken.view;
    for (std::size_t n = 0; n < nodes.size(); ++n)
        if (!open_.contains(NodeId(n))) nodes[n].freeCores = 0;
    return nodes;
}

std::uint32_t NodesLeft::room(TaskId task, NodeId id) const {
    const Estimator& estimate = view_->estimate;
    const NodeView& node = (*this)[id];
    if (!open_.contains(id) || node.freeCores < estimate.graph().cores(task)) return 0;
    if (node.freeMemory < estimate.graph().memory(task) || !estimate.canRun(task, id)) return 0;
    if (!node.apart.empty() && ranges::count(node.apart, std::string_view(estimate.graph().terms(task).apart)) > 0) return 0;
    std::uint32_t devices = 0;
    if (const auto device = deviceFor(estimate.graph(), estimate.platform(), task, id))
        devices = *device < node.freeDevices.size() ? node.freeDevices[*device] : View::kUnlimited;
    return partsIn(estimate, task, id, node.freeCores, node.freeMemory, devices);
}

NodesLeft::Taken& NodesLeft::copyOf(NodeId id) {
    if (isTaken(id)) return taken_[slots_[id.index()]];
    slots_.resize(view_->nodes.size());
    slots_[id.index()] = taken_.size();
    taken_.push_back({id, view_->nodes[id.index()]});
    return taken_.back();
}

// A node that loses all its free cores and nothing else is closed without a copy.
std::uint32_t NodesLeft::takeAll(TaskId task, std::span<const NodeParts> nodes) {
    const TaskGraph& graph = view_->estimate.graph();
    const TaskTerms& terms = graph.terms(task);
    const bool takesMore = !graph.accelerator(task).empty() || !terms.apart.empty(), takesMemory = graph.memory(task) > 0;
    const std::uint32_t part = graph.cores(task);
    std::uint32_t total = 0;
    for (const NodeParts& where : nodes) {
        const NodeView& node = (*this)[where.node];
        const std::uint32_t cores = where.parts * (terms.wholeNodes ? view_->estimate.platform().lanes(where.node) : part);
        total += cores;
        if (cores < node.freeCores || takesMore || (takesMemory && !std::isinf(node.freeMemory)))
            take(task, where);
        else
            open_.set(where.node, false);
    }
    return total;
}

std::uint32_t NodesLeft::change(TaskId task, NodeParts where, bool takes) {
    const TaskGraph& graph = view_->estimate.graph();
    const auto apply = [takes](auto& free, auto amount) { free = takes ? free - amount : free + amount; };
    Taken& taken = copyOf(where.node);
    NodeView& node = taken.view;
    const std::uint32_t cores = where.parts * coresOfPart(view_->estimate, task, where.node);
    apply(node.freeCores, cores);
    apply(node.freeMemory, where.parts * graph.memory(task));
    if (const auto device = deviceFor(graph, view_->estimate.platform(), task, where.node);
        device && *device < node.freeDevices.size()) {
        if (taken.devices.empty()) taken.devices.assign(node.freeDevices.begin(), node.freeDevices.end());
        apply(taken.devices[*device], where.parts);
        node.freeDevices = taken.devices;
    }
    if (const std::string_view apart = graph.terms(task).apart; !apart.empty()) {
        if (taken.apart.empty()) taken.apart.assign(node.apart.begin(), node.apart.end());
        if (takes)
            taken.apart.push_back(apart);
        else
            std::erase(taken.apart, apart);
        node.apart = taken.apart;
    }
    open_.set(where.node, node.freeCores > 0);
    return cores;
}

}  // namespace loom
