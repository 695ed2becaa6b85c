#include "core/model/cost/pieces.h"

#include <algorithm>

#include "core/base/ranges.h"

namespace loom {

std::vector<GraphPiece> graphPieces(const TaskGraph& graph) {
    std::vector<GraphPiece> pieces;
    const auto knownUpTo = [&](std::size_t end, std::size_t endData) {
        const GraphPiece last = pieces.empty() ? GraphPiece() : pieces.back();
        if (end > last.end)
            pieces.push_back({last.end, static_cast<std::uint32_t>(end), last.endData, static_cast<std::uint32_t>(endData)});
    };
    for (const Addition& added : graph.additions()) {
        const std::uint32_t first = added.firstTask.value, firstData = added.firstData.value;
        knownUpTo(first, firstData);
        pieces.push_back({first, first + added.tasks, firstData, firstData + added.objects, &added});
    }
    knownUpTo(graph.taskCount(), graph.dataCount());
    return pieces;
}

TaskSpan tasksBelow(TaskSpan tasks, std::uint32_t end) {
    if (tasks.empty() || tasks[tasks.size() - 1].value < end) return tasks;
    const std::uint32_t* raw = tasks.rawItems();
    if (raw == nullptr) return TaskSpan::consecutive(tasks[0].value, end - std::min(end, tasks[0].value));
    return {raw, static_cast<std::size_t>(std::lower_bound(raw, raw + tasks.size(), end) - raw)};
}

TaskSpan childrenInPiece(const TaskGraph& graph, TaskId task) {
    const std::span<const Addition> additions = graph.additions();
    const auto next = ranges::upper_bound(additions, task, {}, &Addition::firstTask);
    return next == additions.end() ? graph.successors(task) : tasksBelow(graph.successors(task), next->firstTask.value);
}

}  // namespace loom
