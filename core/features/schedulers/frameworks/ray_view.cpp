#include "core/features/schedulers/frameworks/ray_view.h"

namespace loom {

bool RayView::look(const View& view) {
    view_ = &view;
    last_.resize(view.nodes.size());
    return reports_.update(view.now, last_);
}

void RayView::remember(const AssignmentBook& book, const View& view) {
    for (const NodeId node : view.estimate.workers())
        last_[node.index()] = RayUse{static_cast<double>(book.cores(node)), book.memory(node)};
}

void RayView::sent(NodeId from, NodeId to, TaskId task) {
    const TaskGraph& graph = view_->estimate.graph();
    reports_.sent(from, to, {static_cast<double>(graph.cores(task)), graph.memory(task)});
}

RaySeen RayView::seen(NodeId from, NodeId node, TaskId task, const AssignmentBook& book) const {
    const Platform& platform = view_->estimate.platform();
    const RayUse use = reports_.isFresh(from, node) ? RayUse{static_cast<double>(book.cores(node)), book.memory(node)}
                                                    : reports_.known(from, node);
    return raySeen(use, {static_cast<double>(platform.lanes(node)), platform.node(node).memory},
                   {static_cast<double>(book.coresOf(task, node)), view_->estimate.graph().memory(task)});
}

}  // namespace loom
