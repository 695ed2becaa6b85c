#include "core/features/schedulers/frameworks/spark_stages.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "core/model/cost/pieces.h"
#include "core/schedule/planning/gang_index.h"

namespace loom {

namespace {

// Those of a piece lie behind those of earlier pieces. A gang is on one level: a barrier between its members would never open.
std::vector<std::uint32_t> stageLevels(const TaskGraph& graph) {
    const GangIndex gangs(graph);
    std::vector<std::uint32_t> level(graph.taskCount(), 0), missing(graph.taskCount(), 0);
    std::uint32_t next = 0;
    for (const GraphPiece& piece : graphPieces(graph)) {
        for (const TaskId task : piece.tasks())
            for (const TaskId parent : graph.predecessors(task)) missing[gangs.leader(task).index()] += piece.has(parent) ? 1 : 0;
        std::vector<TaskId> front;
        for (const TaskId task : piece.tasks())
            if (gangs.leader(task) == task && missing[task.index()] == 0) front.push_back(task);
        const auto enter = [&](TaskId task) {
            level[task.index()] = next;
            for (const TaskId child : graph.successors(task))
                if (piece.has(child) && --missing[gangs.leader(child).index()] == 0) front.push_back(gangs.leader(child));
        };
        for (; !front.empty(); ++next)
            for (const TaskId leader : std::exchange(front, {})) std::ranges::for_each(gangs.with(leader), enter);
    }
    return level;
}

}  // namespace

SparkStages::SparkStages(const TaskGraph& graph) : stageOf_(graph.taskCount()) {
    const std::vector<std::uint32_t> level = stageLevels(graph);
    std::map<std::pair<std::uint32_t, KindId>, TaskId> lowest;
    for (std::size_t t = 0; t < level.size(); ++t) lowest.try_emplace({level[t], graph.kind(TaskId(t))}, TaskId(t));
    std::set<std::tuple<std::uint32_t, TaskId, KindId>> order;
    for (const auto& [key, task] : lowest) order.insert({key.first, task, key.second});
    std::map<std::pair<std::uint32_t, KindId>, std::size_t> number;
    for (const auto& [at, task, kind] : order) number.emplace(std::pair{at, kind}, number.size());

    stages_.resize(number.size());
    std::set<std::pair<std::size_t, std::size_t>> edges;
    for (std::size_t t = 0; t < level.size(); ++t) {
        stageOf_[t] = number.at({level[t], graph.kind(TaskId(t))});
        ++stages_[stageOf_[t]].left;
    }
    for (std::size_t t = 0; t < level.size(); ++t)
        for (const TaskId child : graph.successors(TaskId(t))) edges.insert({stageOf_[t], of(child)});
    for (const auto& [from, to] : edges) {
        stages_[from].children.push_back(to);
        ++stages_[to].parentsOpen;
    }
}

void SparkStages::committed(TaskId task) {
    Stage& stage = stages_[of(task)];
    if (--stage.left > 0) return;
    for (const std::size_t child : stage.children) --stages_[child].parentsOpen;
}

void SparkStages::undone(TaskId task) {
    Stage& stage = stages_[of(task)];
    if (stage.left++ > 0) return;
    for (const std::size_t child : stage.children) ++stages_[child].parentsOpen;
}

}  // namespace loom
