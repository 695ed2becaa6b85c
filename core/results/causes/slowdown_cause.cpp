// Whether a run ends later than another because a node on its critical chain was paused or slowed down. That time is
// also part of the tasks' run times and transfers, so it must be looked for before those are blamed.
#include <algorithm>
#include <cassert>
#include <tuple>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/model/record/record_scan.h"
#include "core/results/causes/schedule_facts.h"

namespace loom::causes {

namespace {

struct SlowStretch {
    Time begin, end;
    double speed = 0;  // as a share of the node's own; 0 in a pause
};

std::vector<std::vector<SlowStretch>> slowStretchesByNode(const Run& run) {
    std::vector<std::vector<SlowStretch>> nodes(run.scenario->platform->nodeCount());
    const Time end = run.totals.lastCommit;
    for (const Record& record : RecordScan(*run.trace, {RecordKind::nodeSpeed})) {
        if (record.subject >= nodes.size() || record.time >= end) continue;
        std::vector<SlowStretch>& slowed = nodes[record.subject];
        if (!slowed.empty()) slowed.back().end = std::min(slowed.back().end, record.time);
        if (const double speed = record.a / 1e6; speed < 1) slowed.push_back({record.time, end, speed});
    }
    return nodes;
}

}  // namespace

void takeSlowdowns(ScheduleFacts& facts) {
    const std::vector<std::vector<SlowStretch>> nodes = slowStretchesByNode(facts.run);
    SlowdownLoss& loss = facts.slowdown;
    // A wait is longer only by a pause, which also stops the transfers of its node.
    const auto add = [&](NodeId node, Time begin, Time end, bool isWait) {
        const std::vector<SlowStretch>& slowed = nodes[node.index()];
        double sum = 0;
        for (auto each = ranges::upper_bound(slowed, begin, {}, &SlowStretch::end); each != slowed.end() && each->begin < end;
             ++each) {
            const double lost = (std::min(each->end, end) - std::max(each->begin, begin)).seconds() * (1 - each->speed);
            if (lost <= 0 || (isWait && each->speed > 0)) continue;
            sum += lost;
            loss.isOfOneNode = loss.isOfOneNode && (!loss.node.valid() || loss.node == node);
            if (lost <= loss.ofWorst) continue;
            std::tie(loss.ofWorst, loss.node, loss.begin, loss.end) = std::tuple(lost, node, each->begin, each->end);
            loss.isPause = each->speed == 0;
        }
        loss.seconds += sum;
        return sum;
    };
    for (std::size_t i = 0; i < facts.chain.size(); ++i) {
        ChainStep& step = facts.chain[i];
        const Time waits = step.begin - step.gap, moves = std::max(waits, step.moved - step.moving),
                   moved = std::max(moves, step.moved);
        const double before = loss.seconds, worstBefore = loss.ofWorst;
        add(step.node, waits, moves, true);
        double paused = add(step.node, moves, moved, true);
        if (paused == 0 && i > 0) paused = add(facts.chain[i - 1].node, moves, moved, true);
        add(step.node, moved, step.begin, true);
        // A transfer that began early has had time to spare until the task was ready.
        if (const ScheduledTask& own = facts.tasks[step.task.index()]; step.end == own.finish)
            loss.seconds = std::min(loss.seconds, before + (own.start - own.ready).seconds());
        add(step.node, step.begin, step.end, false);
        if (loss.seconds > before) loss.tasks.insert(step.task);
        if (loss.ofWorst > worstBefore) loss.task = step.task;
        step.moving = step.moving - std::min(step.moving, Time::fromSeconds(paused));
    }
}

GapCause causeInSlowdown(const ScheduleFacts& worse) {
    const SlowdownLoss& own = worse.slowdown;
    assert(own.node.valid());
    return {own.isPause ? GapCause::Kind::downNode : GapCause::Kind::slowNode,
            Message("%5 %plural{loses|lose}6 %2, %select{partly |}4because %1 is %select{slowed down|paused}3",
                    {worse.platform.node(own.node).name, formatDuration(own.seconds), own.isPause, own.isOfOneNode,
                     worse.tasksPhrase(own.task, own.tasks.size()), own.tasks.size()}),
            own.node,
            own.begin,
            own.end,
            own.task};
}

}  // namespace loom::causes
