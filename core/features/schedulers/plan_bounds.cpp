#include "core/features/schedulers/plan_bounds.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/schedule/part_capacity.h"

namespace loom {

namespace {

bool isTooWide(const Estimator& estimate, TaskId task) {
    const std::uint32_t parts = estimate.graph().terms(task).parts;
    std::uint64_t room = 0;
    for (const NodeId node : estimate.workers())
        if (room < parts) room += partsOnIdle(estimate, task, node);
    return room < parts;
}

}  // namespace

PlanBounds::PlanBounds(const Estimator& estimate)
    : isPart(estimate.graph().taskCount(), false),
      shortest(estimate.graph().taskCount(), Time::never()),
      tail(estimate.graph().taskCount()),
      rate(estimate.workers().size(), 0) {
    const TaskGraph& graph = estimate.graph();
    const bool parted = !graph.distinctTerms().empty();
    double work = 0;
    std::vector<Time> ends(graph.taskCount());  // by task: no plan ends it earlier
    std::vector<Time> times(rate.size());       // of one task, by worker
    for (const TaskId task : graph.topologicalOrder()) {
        for (std::size_t w = 0; w < times.size(); ++w) {
            times[w] = estimate.computeTime(task, estimate.workers()[w]);
            shortest[task.index()] = std::min(shortest[task.index()], times[w]);
        }
        const TaskSpan parents = graph.predecessors(task);
        if (shortest[task.index()].isNever() ||
            ranges::any_of(parents, [&](TaskId t) { return !isPart[t.index()]; }) || (parted && isTooWide(estimate, task)))
            continue;
        isPart[task.index()] = true;
        tasks.push_back(task);
        Time& end = ends[task.index()];
        end = estimate.releaseTime(task);
        for (const TaskId parent : parents) end = std::max(end, ends[parent.index()]);
        end += shortest[task.index()];
        least = std::max(least, end);
        work += static_cast<double>(shortest[task.index()].nanoseconds()) * graph.cores(task) * (parted ? graph.terms(task).parts : 1);
        for (std::size_t w = 0; w < rate.size(); ++w) {
            const Time time = times[w];
            if (time.isNever()) continue;
            rate[w] = std::max(rate[w], time == Time::zero() ? 1 : shortest[task.index()].seconds() / time.seconds());
        }
    }
    for (std::size_t i = tasks.size(); i-- > 0;) {
        Time& behind = tail[tasks[i].index()];
        for (const TaskId child : graph.successors(tasks[i]))
            if (isPart[child.index()]) behind = std::max(behind, shortest[child.index()] + tail[child.index()]);
    }
    std::vector<FreeSlot> slots;
    for (std::size_t w = 0; w < rate.size(); ++w)
        slots.insert(slots.end(), estimate.platform().lanes(estimate.workers()[w]), FreeSlot{Time::zero(), rate[w]});
    least = std::max(least, leastEnd(slots, work));
}

Time leastEnd(const std::vector<FreeSlot>& slots, double work) {
    if (work <= 0) return Time::zero();
    double rate = 0;
    double offset = 0;  // sum of rate x from over the slots in use
    double end = 0;
    for (std::size_t i = 0; i < slots.size(); ++i) {
        rate += slots[i].rate;
        offset += slots[i].rate * static_cast<double>(slots[i].from.nanoseconds());
        if (rate <= 0) continue;
        end = (work + offset) / rate;
        if (i + 1 == slots.size() || end <= static_cast<double>(slots[i + 1].from.nanoseconds())) break;
    }
    return Time::fromNanoseconds(static_cast<std::int64_t>(std::ceil(end * (1 - 1e-12) - 1e-3)));
}

}  // namespace loom
