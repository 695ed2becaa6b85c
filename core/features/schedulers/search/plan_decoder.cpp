#include "core/features/schedulers/search/plan_decoder.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/schedule/planning/gang_index.h"
#include "core/schedule/schedulers.h"

namespace loom {

PlanDecoder::PlanDecoder(const View& view, const StartingPlan& start)
    : view_(view), graph_(view.estimate.graph()), able_(graph_.taskCount()) {
    for (std::size_t t = 0; t < able_.size(); ++t)
        for (const NodeId node : view.estimate.workers())
            if (view.estimate.canRun(TaskId(t), node)) able_[t].push_back(node);
    start_.node.resize(graph_.taskCount());
    // A task of no duration goes before the others that start with it, or it would have to wait for them.
    std::vector<Placement> plan = start.placements;
    stableSort(plan, {}, [](const Placement& placement) { return std::pair(placement.start, placement.finish); });
    std::vector<double> keys(graph_.taskCount());
    for (std::size_t i = 0; i < plan.size(); ++i) {
        if (NodeId& node = start_.node[plan[i].task.index()]; !node.valid()) node = plan[i].node;
        keys[plan[i].task.index()] = -static_cast<double>(i);
    }
    // HEFT's own order gives its plan back exactly, even where tasks take several nodes.
    if (start.maker.name == "heft") keys = meanUpwardRanks(view.estimate, Averaging::pairs);
    for (const TaskId task : priorityOrder(graph_, keys))
        if (start_.node[task.index()].valid()) start_.order.push_back(task);
}

Time PlanDecoder::makespan(const PlanCode& code) const {
    PartialSchedule schedule(view_, Fill::insertion, {}, nullptr);
    Time makespan = Time::zero();
    for (const TaskId task : code.order) {
        placeOnOrElse(schedule, task, code.node[task.index()], 0);
        makespan = std::max(makespan, schedule.finish(task));
    }
    if (!hasGangs(graph_)) return makespan;
    std::vector<Placement> gathered;
    schedule.emit(gathered);
    return plannedMakespan(gathered);
}

void PlanDecoder::emit(const PlanCode& code, Rationale reason, const std::vector<double>& priorities, DecisionLog* log,
                       std::vector<Placement>& placements) const {
    PartialSchedule schedule(view_, Fill::insertion, reason, log);
    for (const TaskId task : code.order) placeOnOrElse(schedule, task, code.node[task.index()], priorities[task.index()]);
    schedule.emit(placements);
}

PlanDecoder::Step PlanDecoder::step(PlanCode& code, RandomStream& random) const {
    if (code.order.empty()) return {};
    Step step{code.order[random.below(code.order.size())], {}, false};
    step.from = code.node[step.task.index()];
    const std::uint64_t kind = random.below(3);
    step.isReorder = kind == 0 || !reassign(code, step, random);
    if (kind == 1 || step.isReorder) reorder(code, step.task, random);
    return step;
}

bool PlanDecoder::reassign(PlanCode& code, const Step& step, RandomStream& random) const {
    const std::vector<NodeId>& nodes = able_[step.task.index()];
    if (nodes.size() < 2) return false;
    // Any but the one it has.
    const auto own = ranges::find(nodes, step.from) - nodes.begin();
    const std::size_t drawn = random.below(nodes.size() - 1);
    code.node[step.task.index()] = nodes[drawn + (drawn >= static_cast<std::size_t>(own) ? 1 : 0)];
    return true;
}

void PlanDecoder::reorder(PlanCode& code, TaskId task, RandomStream& random) const {
    const auto at = ranges::find(code.order, task);
    const TaskSpan parents = graph_.predecessors(task);
    const TaskSpan children = graph_.successors(task);
    const auto isOneOf = [](const TaskSpan& span, TaskId other) {
        return ranges::find(span, other) != span.end();
    };
    auto first = at;
    while (first != code.order.begin() && !isOneOf(parents, *std::prev(first))) --first;
    auto last = at;
    while (std::next(last) != code.order.end() && !isOneOf(children, *std::next(last))) ++last;
    const auto to = first + static_cast<std::ptrdiff_t>(random.below(static_cast<std::uint64_t>(last - first) + 1));
    if (to < at) {
        std::rotate(to, at, at + 1);
    } else {
        std::rotate(at, at + 1, to + 1);
    }
}

PlanCode PlanDecoder::drawn(RandomStream& random) const {
    PlanCode code;
    code.node.resize(graph_.taskCount());
    std::vector<double> keys(graph_.taskCount());
    for (std::size_t t = 0; t < keys.size(); ++t) {
        keys[t] = random.uniform();
        if (!able_[t].empty()) code.node[t] = able_[t][random.below(able_[t].size())];
    }
    for (const TaskId task : priorityOrder(graph_, keys))
        if (start_.node[task.index()].valid()) code.order.push_back(task);
    return code;
}

}  // namespace loom
