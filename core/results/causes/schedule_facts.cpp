#include "core/results/causes/schedule_facts.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/model/graph/job_cores.h"

namespace loom::causes {

double overlapOf(const std::vector<Stretch>& ascending, const Stretch& with) {
    double sum = 0;
    for (auto each = ranges::upper_bound(ascending, with.begin, {}, &Stretch::end);
         each != ascending.end() && each->begin < with.end; ++each)
        sum += (std::min(each->end, with.end) - std::max(each->begin, with.begin)).seconds();
    return sum;
}

Time ScheduleFacts::earliestInputsAt(NodeId node, TaskId task) const {
    Time last = Time::zero();
    for (const DataId data : graph.inputs(task))
        if (const TaskId producer = graph.producer(data); producer.valid())
            if (const ScheduledTask& made = tasks[producer.index()]; made.node.valid() && made.node != node)
                if (const Time way = estimate.dataTime(data, made.node, node); !way.isNever())
                    last = std::max(last, made.finish + way);
    return last;
}

ScheduleFacts::ScheduleFacts(const RunFacts& facts)
    : RunFacts(facts),
      estimate(run.scenario->estimator()),
      chain(criticalChain(run)),
      path(dependencyChain(run)),
      nodes(platform.nodeCount()) {
    Timeline timeline(graph, platform, *run.trace);
    timeline.update();
    const Time end = run.totals.lastCommit;
    std::vector<std::vector<Stretch>> taken(nodes.size());
    for (const Bar& bar : timeline.bars()) {
        if ((bar.kind != BarKind::down && bar.kind != BarKind::held && !isOfAttempt(bar)) || bar.begin > end) continue;
        const Stretch own{bar.begin, std::min(bar.end, end), bar.kind == BarKind::down && !isByAutoscaler(bar.down)};
        taken[bar.node.index()].push_back(own);
        if (own.followsRepair) nodes[bar.node.index()].outages.push_back(own);
        if (own.followsRepair) nodes[bar.node.index()].down += own.seconds() * platform.node(bar.node).cores;
        if (bar.isPart || (bar.kind != BarKind::compute && bar.kind != BarKind::lost)) continue;
        const double work = own.seconds() * exactJobCores(graph, bar.task);
        const bool counts = bar.kind == BarKind::compute && bar.end == tasks[bar.task.index()].finish;
        (counts ? nodes[bar.node.index()].busy : lostWork) += work;
        if (!counts) lost.push_back(bar);
    }
    for (std::size_t n = 0; n < nodes.size(); ++n) {
        capacity += platform.node(NodeId(n)).cores * platform.node(NodeId(n)).speed;
        std::ranges::sort(taken[n], {}, &Stretch::begin);
        taken[n].push_back({end, end});
        Stretch last;
        for (const Stretch& each : taken[n]) {
            if (each.begin > last.end) nodes[n].idle.push_back({last.end, each.begin, last.followsRepair});
            if (each.end >= last.end) last = each;
        }
    }
    takeSlowdowns(*this);
    split = pathSplitOf(chain);
    for (const Bar& bar : lost) repeated.insert(bar.task);
    for (const ChainStep& step : path) {
        const ScheduledTask& task = tasks[step.task.index()];
        if (step.end != task.finish) continue;
        const Time ready = std::max(task.ready, step.begin - step.gap + step.recovering);
        for (const Stretch& wait : {Stretch{ready, task.fetchBegin}, {std::max(ready, task.fetchEnd), task.start}})
            if (wait.end > wait.begin) waits.push_back({wait.begin, wait.end, false, step.task});
    }
    std::vector<Stretch> all;
    for (const ScheduledTask& task : tasks) all.insert(all.end(), {{task.ready, task.fetchBegin}, {task.fetchEnd, task.start}});
    std::ranges::sort(all, {}, &Stretch::begin);
    for (const Stretch& wait : all) {
        if (queued.empty() || wait.begin > queued.back().end) queued.push_back(wait);
        queued.back().end = std::max(queued.back().end, wait.end);
    }
}

}  // namespace loom::causes
