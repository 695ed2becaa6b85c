#include "core/schedule/piece_graph.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/graph/graph_builder.h"

namespace loom {

namespace {

std::vector<DataId> objectsOfPiece(const Estimator& whole, const GraphPiece& piece) {
    std::vector<DataId> objects;
    const auto noteForeign = [&](DataId data) {
        if (data.value < piece.firstData || data.value >= piece.endData) objects.push_back(data);
    };
    for (const TaskId task : piece.tasks()) {
        for (const DataId data : whole.graph().inputs(task)) noteForeign(data);
        if (const DataId data = whole.nearData(task); data.value < piece.firstData) noteForeign(data);
    }
    for (std::uint32_t data = piece.firstData; data < piece.endData; ++data) objects.emplace_back(data);
    std::sort(objects.begin(), objects.end());
    objects.erase(std::unique(objects.begin(), objects.end()), objects.end());
    return objects;
}

}  // namespace

PieceGraph::PieceGraph(const Estimator& whole, const GraphPiece& piece) : objects(objectsOfPiece(whole, piece)) {
    const TaskGraph& all = whole.graph();
    const auto own = [&](TaskId task) { return piece.has(task) ? TaskId(task.value - piece.first) : TaskId::none(); };
    GraphBuilder builder;
    for (const TaskId task : piece.tasks()) builder.addTask(attributesOf(all, task));
    for (const DataId data : objects)
        builder.addData(std::string(all.dataName(data)), all.dataBytes(data), own(all.producer(data)));
    for (const TaskId task : piece.tasks()) {
        for (const DataId data : all.inputs(task))
            builder.addInput(own(task), DataId(static_cast<std::size_t>(std::lower_bound(objects.begin(), objects.end(), data) -
                                                                        objects.begin())));
        for (const TaskId parent : all.predecessors(task))
            if (piece.has(parent)) builder.addEdge(own(parent), own(task));
    }
    graph = std::move(*builder.build());  // a part of a valid graph is valid
}

}  // namespace loom
