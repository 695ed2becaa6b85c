#include "app/views/dag/kind_graph.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "app/views/dag/layered_layout.h"
#include "core/base/stable_sort.h"

namespace loom {

KindGraph::KindGraph(const TaskGraph& graph) : tasks_(graph.taskCount()), firstTask_(graph.kindCount() + 1) {
    for (std::size_t task = 0; task < tasks_.size(); ++task) ++firstTask_[graph.kind(TaskId(task)).index() + 1];
    std::partial_sum(firstTask_.begin(), firstTask_.end(), firstTask_.begin());
    std::vector<std::size_t> next = firstTask_;
    for (std::size_t task = 0; task < tasks_.size(); ++task) tasks_[next[graph.kind(TaskId(task)).index()]++] = TaskId(task);
    link(graph);
    sort(graph);
    std::uint64_t between = 0;
    for (const Link& each : links_) between += each.edges;
    isTelling_ = order_.size() > 1 && 3 * between >= graph.edgeCount();
}

void KindGraph::link(const TaskGraph& graph) {
    std::vector<std::uint64_t> edges(graph.kindCount());
    std::vector<KindId> reached;
    for (std::size_t kind = 0; kind < edges.size(); ++kind) {
        firstLink_.push_back(links_.size());
        for (const TaskId task : tasksOf(KindId(kind)))
            for (const TaskId next : graph.successors(task))
                if (const KindId to = graph.kind(next); to.index() != kind && edges[to.index()]++ == 0) reached.push_back(to);
        for (const KindId to : reached) links_.push_back({KindId(kind), to, std::exchange(edges[to.index()], 0)});
        reached.clear();
    }
    firstLink_.push_back(links_.size());
}

// Kahn's topological sort. Where only cycles are left, it goes on with the kind whose tasks begin first.
void KindGraph::sort(const TaskGraph& graph) {
    std::uint32_t layers = 0;
    const std::vector<std::uint32_t> layer = assignLayers(graph, layers);
    std::vector<std::uint32_t> firstLayer(graph.kindCount(), layers), awaited(graph.kindCount());
    for (std::size_t task = 0; task < layer.size(); ++task) {
        std::uint32_t& first = firstLayer[graph.kind(TaskId(task)).index()];
        first = std::min(first, layer[task]);
    }
    for (const Link& each : links_) ++awaited[each.to.index()];
    std::vector<KindId> byBegin;
    for (std::size_t kind = 0; kind < firstLayer.size(); ++kind)
        if (firstLayer[kind] < layers) byBegin.emplace_back(kind);
    stableSort(byBegin, {}, [&](KindId kind) { return firstLayer[kind.index()]; });

    position_.assign(graph.kindCount(), SIZE_MAX);
    const auto append = [this](KindId kind) {
        if (position_[kind.index()] != SIZE_MAX) return;
        position_[kind.index()] = order_.size();
        order_.push_back(kind);
    };
    for (const KindId kind : byBegin)
        if (awaited[kind.index()] == 0) append(kind);
    auto earliest = byBegin.begin();
    for (std::size_t done = 0; done < byBegin.size(); ++done) {
        while (order_.size() == done) append(*earliest++);
        for (const Link& each : linksFrom(order_[done]))
            if (--awaited[each.to.index()] == 0) append(each.to);
    }
}

}  // namespace loom
