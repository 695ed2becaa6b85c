#include "app/features/edge/request_reason.h"

#include <algorithm>

#include "app/session/engine/change_factors.h"
#include "core/features/edge/edge_summary.h"
#include "core/model/cost/task_origins.h"
#include "core/model/record/record_scan.h"
#include "core/results/trace/committed_spans.h"

namespace loom {

namespace {

// Means over the answered requests, in s. A request is followed back from its result, through the parent that ended last.
struct RequestTimeSplit {
    explicit RequestTimeSplit(const Run& run) {
        const TaskGraph& graph = *run.scenario->graph;
        const std::vector<CommittedSpan> spans = committedSpans(run);
        std::vector<std::pair<Time, Time>> moves(graph.dataCount());  // the last transfer of each data object
        for (const Record& record : RecordScan(*run.trace, {RecordKind::transferBegin, RecordKind::transferEnd}))
            if (record.subject < moves.size())
                (record.kind == RecordKind::transferBegin ? moves[record.subject].first : moves[record.subject].second) =
                    record.time;
        const TaskOrigins origins(graph, *run.scenario->platform);
        double requests = 0;
        for (std::size_t last = 0; last < spans.size(); ++last) {
            if (!origins.endsRequest(TaskId(last)) || spans[last].finish.isNever()) continue;
            ++requests;
            for (TaskId task(last); task.valid();) task = addStep(graph, task, spans, moves);
        }
        for (double* part : {&computing, &moving, &waiting}) *part /= std::max(1.0, requests);
    }

    // Returns the task that this one waited for, or none.
    TaskId addStep(const TaskGraph& graph, TaskId task, const std::vector<CommittedSpan>& spans,
                   const std::vector<std::pair<Time, Time>>& moves) {
        const CommittedSpan& own = spans[task.index()];
        Time ready = Time::fromSeconds(graph.release(task)), moved = Time::zero();
        TaskId cause = TaskId::none();
        for (const TaskId parent : graph.predecessors(task))
            if (const Time end = spans[parent.index()].finish; end >= ready && end <= own.start) {
                ready = end;
                cause = parent;
            }
        for (const DataId data : graph.inputs(task))
            moved = std::max(moved, std::min(moves[data.index()].second, own.start) - std::max(moves[data.index()].first, ready));
        computing += (own.finish - own.start).seconds();
        moving += moved.seconds();
        waiting += (own.start - ready - moved).seconds();
        return cause;
    }

    double computing = 0, moving = 0, waiting = 0;
};

DeviceJoules joulesOfAllDevices(const Run& run) {
    DeviceJoules sum;
    for (const DeviceSummary& device : edgeSummaryOf(run).devices)
        for (double DeviceJoules::*part :
             {&DeviceJoules::idle, &DeviceJoules::computing, &DeviceJoules::radio, &DeviceJoules::tail})
            sum.*part += device.used.*part;
    return sum;
}

}  // namespace

Message explainChangedRequests(const Run& run, const Run& baseline) {
    using enum MeasureUnit;
    for (const Run* each : {&run, &baseline})
        if (each->scenario->system || !hasDeviceRequests(*each->scenario)) return {};
    const RequestTimeSplit now(run), before(baseline);
    Message time = reasonAmongParts({{Text("a request computes for %1 instead of %2"), now.computing, before.computing, seconds},
                                     {Text("a request's data travels for %1 instead of %2"), now.moving, before.moving, seconds},
                                     {Text("a request waits for %1 instead of %2"), now.waiting, before.waiting, seconds}});
    if (!time.empty()) return time;
    const DeviceJoules used = joulesOfAllDevices(run), earlier = joulesOfAllDevices(baseline);
    return reasonAmongParts({{Text("idle devices use %1 instead of %2"), used.idle, earlier.idle, joules},
                             {Text("computing on the devices uses %1 instead of %2"), used.computing, earlier.computing, joules},
                             {Text("the radios use %1 for transfers instead of %2"), used.radio, earlier.radio, joules},
                             {Text("the radios use %1 after transfers instead of %2"), used.tail, earlier.tail, joules}});
}

}  // namespace loom
