#include "core/results/trace/metrics/metrics.h"

#include <algorithm>
#include <limits>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "core/extension/core_feature.h"
#include "core/model/graph/graph_measures.h"
#include "core/results/trace/held_parts.h"
#include "core/results/trace/metrics/abandoned_cores.h"
#include "core/results/trace/metrics/core_account.h"
#include "core/results/trace/metrics/metrics_saves.h"
#include "core/results/trace/metrics/metrics_series.h"
#include "core/results/trace/metrics/response_times.h"
#include "core/results/trace/record_fits.h"
#include "core/results/trace/task_fates.h"
#include "core/scenario/failures/checkpoint_plan.h"
#include "core/systems/system.h"
#include "core/systems/system_flows.h"
#include "core/systems/system_records.h"

namespace loom {

namespace {

// Adds up attempts, transfers and down times over one pass of the records.
class Tally {
public:
    Tally(const Run& run, Metrics& metrics)
        : scenario_(*run.scenario),
          graph_(*run.scenario->graph),
          metrics_(metrics),
          attempts_(run.detail == RecordDetail::none && run.world == WorldKind::simulated ? 0 : graph_.taskCount()),
          platform_(*run.scenario->platform),
          nodes_(platform_.nodeCount()),
          bounds_(graph_, platform_, RecordBounds::kAny) {
        if (platform_.sharesCores()) shares_ = std::make_unique<CoreAccount>(graph_, platform_);
    }

    void fold(const Record& record) {
        if (!bounds_.fit(record)) return;
        switch (record.kind) {
            case RecordKind::computeBegin:
                return begin(record);
            case RecordKind::computeEnd:
            case RecordKind::computeFailed:
            case RecordKind::computeStopped:
                return end(record);
            case RecordKind::resultChecked:
                answered_ = scenario_.system != nullptr;
                return;
            case RecordKind::partHeld:
                return held_.hold(record);
            case RecordKind::stateSaved:
                return save(record);
            case RecordKind::stateRestored:
                ++metrics_.restores;
                return saved_.restored(record);
            case RecordKind::schedulerDown:
                ++metrics_.schedulerFailures;
                return;
            case RecordKind::orderLost:
            case RecordKind::reportLost:
                ++metrics_.lostSchedulerMessages;
                return;
            case RecordKind::workBegin:
                work_.begin(record);
                return;
            case RecordKind::workEnd:
                if (const auto ended = work_.end(record)) works_.push_back({record.node(), *ended, record.time});
                return;
            case RecordKind::taskDropped:
                makespan_ = record.time;
                return;
            case RecordKind::jobChanged:
                if (completesJob(record)) makespan_ = record.time;
                return;
            case RecordKind::abandonedBegin:
            case RecordKind::abandonedEnd:
                return abandoned_.read(record);
            case RecordKind::taskRetry:
                attempts_[record.subject].committed = false;
                return;
            case RecordKind::flowSize:
            case RecordKind::flowBegin:
            case RecordKind::flowEnd:
                if (const std::optional<SystemFlow> flow = flows_.delivered(record)) {
                    ++metrics_.transfers;
                    metrics_.bytesMoved += flow->bytes;
                }
                return;
            case RecordKind::transferEnd:
                ++metrics_.transfers;
                metrics_.bytesMoved += graph_.dataBytes(record.data());
                return;
            case RecordKind::nodeDown:
                endWork(record.node(), record.time);
                abandoned_.read(record);
                comeUp(record.node(), record.time);
                nodes_[record.subject] = {record.time, true, isNodeFailure(record), nodes_[record.subject].busy};
                return;
            case RecordKind::nodeUp:
                return comeUp(record.node(), record.time);
            case RecordKind::runEnd:
                ended_ = true;
                return;
            default:
                return;
        }
    }

    // Measured seconds of the task's last committed attempt; 0 if there is none.
    [[nodiscard]] double committedSeconds(TaskId task) const {
        return attempts_[task.index()].lastCommitted / graph_.exactCores(task) / graph_.terms(task).parts;
    }

    [[nodiscard]] std::optional<ResponseTimes> responses() const {
        ResponseTally tally(graph_, false);
        for (std::size_t i = attempts_.size(); i-- > 0;)  // late tasks first: the tally then drops most others at once
            if (!attempts_[i].finish.isNever()) tally.commit(TaskId(i), attempts_[i].finish);
        return tally.finish();
    }

    // `end` is the time of the last record.
    void finish(Time end) {
        for (std::size_t i = 0; i < attempts_.size(); ++i) {
            Attempt& attempt = attempts_[i];
            if (attempt.committed) ++metrics_.committed;
            if (!attempt.node.valid() || !ended_) continue;
            const HeldLanes lanes = lanesOf(attempt, TaskId(i));
            metrics_.wastedSeconds += shares_ ? shares_->end(TaskId(i), end).coreSeconds : coreSeconds(attempt.begin, {&lanes, 1}, end);
        }
        for (const auto& [key, other] : held_.attempts())
            if (ended_) metrics_.wastedSeconds += coreSeconds(other.begin, other.lanes, end);
        for (std::size_t n = 0; n < nodes_.size(); ++n) endWork(NodeId(n), end);
        metrics_.wastedSeconds += abandoned_.finish(nodes_.size(), end) / platform_.slotsPerCore();
        for (double* seconds : {&metrics_.wastedSeconds, &metrics_.stoppedSeconds}) *seconds = std::max(0.0, *seconds);  // see keep()
        const double makespan = makespan_.seconds();
        metrics_.makespan = makespan;
        for (const Work& work : works_) {
            const HeldLanes lanes{work.node, 0, work.what.lanes};
            const Time stop = std::min(work.end, makespan_);
            if (stop > work.what.begin) addBusy({&lanes, 1}, coreSeconds(work.what.begin, {&lanes, 1}, stop));
        }
        metrics_.nodeUtilisation.assign(nodes_.size(), 0);
        for (std::size_t i = 0; i < nodes_.size(); ++i) {
            comeUp(NodeId(i), makespan_);
            const double capacity = platform_.node(NodeId(i)).cores * makespan;
            if (capacity > 0) metrics_.nodeUtilisation[i] = nodes_[i].busy / capacity;
        }
        double upSeconds = platform_.totalCores() * makespan;
        for (const Interval& down : downs_) {
            const double seconds = std::max(0.0, (std::min(down.end, makespan_) - down.begin).seconds());
            if (down.failed) metrics_.downSeconds += seconds;
            upSeconds -= seconds * down.cores;
        }
        if (upSeconds > 0) metrics_.utilisationOfUp = metrics_.busySeconds / upSeconds;
    }

private:
    struct Attempt {
        Time begin;
        Time finish = Time::never();  // of the last attempt that committed
        double lastCommitted = 0;  // core-seconds of the last attempt that committed
        NodeId node;               // none: not running
        bool committed = false;
    };
    struct Node {
        Time since;
        bool down = false, failed = false;
        double busy = 0;  // core-seconds, committed attempts
    };
    struct Interval {
        Time begin, end;
        std::uint32_t cores = 0;
        bool failed = false;
    };

    struct Work {
        NodeId node;
        RunningWork::Work what;
        Time end;
    };

    [[nodiscard]] double coreSeconds(Time begin, std::span<const HeldLanes> lanes, Time end) const {
        double cores = 0;
        for (const HeldLanes& held : lanes) cores += held.lanes;
        return (end - begin).seconds() * cores / platform_.slotsPerCore();
    }
    [[nodiscard]] HeldLanes lanesOf(const Attempt& attempt, TaskId task) const {
        return {attempt.node, 0, lanesTogether(graph_, platform_, task, attempt.node)};
    }

    void addBusy(std::span<const HeldLanes> lanes, double seconds) {
        metrics_.busySeconds += seconds;
        double cores = 0;
        for (const HeldLanes& held : lanes) cores += held.lanes;
        for (const HeldLanes& held : lanes) nodes_[held.node.index()].busy += lanes.size() == 1 ? seconds : seconds * held.lanes / cores;
    }

    void comeUp(NodeId id, Time now) {
        Node& node = nodes_[id.index()];
        if (std::exchange(node.down, false)) downs_.push_back({node.since, now, platform_.node(id).cores, node.failed});
    }

    void endWork(NodeId node, Time now) {
        work_.nodeDown(node, [&](const RunningWork::Work& work) { works_.push_back({node, work, now}); });
    }

    void begin(const Record& record) {
        Attempt& attempt = attempts_[record.subject];
        ++metrics_.attempts;
        metrics_.wastedSeconds += attempt.lastCommitted;
        attempt.lastCommitted = 0;
        const std::uint32_t together = lanesTogether(graph_, platform_, record.task(), record.node());
        const HeldAttempt* other = held_.begin(record, attempt.node.valid(), together);
        if (other == nullptr) {
            attempt.begin = record.time;
            attempt.node = record.node();
        }
        if (shares_) shares_->begin(record, other);
    }

    void end(const Record& record) {
        Attempt& attempt = attempts_[record.subject];
        if (const HeldAttempt* other = held_.find(record)) {
            settle(record, other->begin, other->lanes);
            return held_.end(record);
        }
        if (!attempt.node.valid()) return;
        const HeldLanes lanes = lanesOf(attempt, record.task());
        attempt.node = NodeId::none();
        settle(record, attempt.begin, {&lanes, 1});
    }

    void settle(const Record& record, Time begin, std::span<const HeldLanes> lanes) {
        const double seconds = shares_ ? shares_->end(record).coreSeconds : coreSeconds(begin, lanes, record.time);
        if (record.kind == RecordKind::computeEnd) {
            Attempt& attempt = attempts_[record.subject];
            addBusy(lanes, seconds);
            attempt.lastCommitted = seconds;
            attempt.committed = true;
            makespan_ = attempt.finish = record.time;
            saved_.committed(record, [&](const SavedWork::Work& work, bool failed) { keep(attempt, work, failed); });
            return;
        }
        saved_.ended(record);
        if (std::exchange(answered_, false)) return addBusy(lanes, seconds);
        if (record.kind == RecordKind::computeStopped) {
            ++metrics_.stoppedAttempts;
            metrics_.stoppedSeconds += seconds;
            metrics_.wastedSeconds += seconds;
            return;
        }
        ++metrics_.failedAttempts;
        metrics_.wastedSeconds += seconds;
    }

    void save(const Record& record) {
        ++metrics_.savePoints;
        metrics_.savedBytes += savePointsOf(scenario_, record.task()).bytes;
        if (const HeldAttempt* other = held_.find(record)) return saved_.saved(record, other->lanes, coreSeconds(other->begin, other->lanes, record.time));
        const Attempt& attempt = attempts_[record.subject];
        if (!attempt.node.valid()) return;
        const HeldLanes lanes = lanesOf(attempt, record.task());
        saved_.saved(record, {&lanes, 1}, coreSeconds(attempt.begin, {&lanes, 1}, record.time));
    }

    // The work counts as wasted when its own attempt ends, before or after this.
    void keep(Attempt& committed, const SavedWork::Work& work, bool failed) {
        addBusy(work.lanes, work.coreSeconds);
        committed.lastCommitted += work.coreSeconds;
        metrics_.restoredSeconds += work.coreSeconds;
        metrics_.wastedSeconds -= work.coreSeconds;
        if (!failed) metrics_.stoppedSeconds -= work.coreSeconds;
    }

    const Scenario& scenario_;
    const TaskGraph& graph_;
    Metrics& metrics_;
    std::unique_ptr<CoreAccount> shares_;  // where tasks share cores
    std::vector<Attempt> attempts_;        // by task
    const Platform& platform_;
    std::vector<Node> nodes_;
    HeldParts held_;
    SavedWork saved_{scenario_.file.savePoints.coordinated};
    RunningWork work_;
    AbandonedCores abandoned_;
    FlowReader flows_;
    std::vector<Work> works_;
    RecordBounds bounds_;
    std::vector<Interval> downs_;
    Time makespan_;
    bool ended_ = false;
    bool answered_ = false;  // the attempt that ends next has voted under a system, and so done what it was asked
};

// A real run is judged by what its tasks took there: the modelled work says nothing about a kernel that was shrunk, or
// about this machine.
//
// Tasks that run side by side slow each other, so their measured times add up to more than one worker would take: that is
// Run::cpuSeconds. Runs saved before it was measured have nothing better than the sum.
void judgeByMeasuredTimes(const Run& run, const Tally& tally, Metrics& metrics) {
    const TaskGraph& graph = *run.scenario->graph;
    const Platform& platform = *run.scenario->platform;
    const auto seconds = [&](TaskId task) { return tally.committedSeconds(task); };
    for (std::size_t t = 0; t < graph.taskCount(); ++t) {
        metrics.serialSeconds += seconds(TaskId(t));
        metrics.areaBound += seconds(TaskId(t)) * graph.exactCores(TaskId(t)) / platform.totalCores();
    }
    if (run.cpuSeconds > 0) metrics.serialSeconds = run.cpuSeconds;
    metrics.criticalPathSeconds = criticalPath(graph, seconds, [](EdgeId) { return 0.0; }).length;
}

// What was counted while the run went on, where no records are kept.
void fillFromTotals(const Run& run, Metrics& metrics) {
    const RunTotals& totals = run.totals;
    metrics.makespan = totals.lastCommit.seconds();
    metrics.committed = run.complete() ? metrics.tasks : static_cast<std::size_t>(totals.commits);
    for (std::size_t i = 0, count = run.complete() ? run.trace->size() : 0; i < count; ++i)
        if ((*run.trace)[i].kind == RecordKind::taskDropped && metrics.committed > 0) --metrics.committed;
    metrics.attempts = static_cast<std::size_t>(totals.attempts);
    metrics.failedAttempts = static_cast<std::size_t>(totals.failedAttempts);
    metrics.busySeconds = totals.busySeconds;
    metrics.nodeUtilisation.assign(run.scenario->platform->nodeCount(), 0);
}

void countWork(const Run& run, Tally& tally, Metrics& metrics) {
    metrics.tasks = run.scenario->graph->taskCount();
    const std::size_t count = run.trace->size();
    if (run.detail == RecordDetail::none) {
        fillFromTotals(run, metrics);
    } else {
        for (std::size_t i = 0; i < count; ++i) tally.fold((*run.trace)[i]);
        tally.finish(count == 0 ? Time::zero() : (*run.trace)[count - 1].time);
    }
    if (run.detail != RecordDetail::full) {
        metrics.transfers = static_cast<std::size_t>(run.totals.transfers);
        metrics.bytesMoved = run.totals.bytesMoved;
    }
    callEach(coreFeatures(), &CoreFeature::correctWork, run, metrics);
}

}  // namespace

std::vector<double> nodeUtilisationOf(const Run& run) {
    Metrics metrics;
    Tally tally(run, metrics);
    countWork(run, tally, metrics);
    return metrics.nodeUtilisation;
}

Time lastCommitIn(const Trace& trace) {
    for (std::size_t i = trace.size(); i-- > 0;)
        if (const Record& record = trace[i];
            record.kind == RecordKind::computeEnd || record.kind == RecordKind::taskDropped || completesJob(record))
            return record.time;
    return Time::zero();
}

Metrics computeMetrics(const Run& run) {
    std::optional<ResponseTimes> responses;
    return computeMetrics(run, responses);
}

Metrics computeMetrics(const Run& run, std::optional<ResponseTimes>& responses) {
    const TaskGraph& graph = *run.scenario->graph;
    const Platform& platform = *run.scenario->platform;
    Metrics metrics;
    {  // The tally's table is freed before those below are made.
        Tally tally(run, metrics);
        countWork(run, tally, metrics);
        if (run.detail != RecordDetail::none) responses = tally.responses();
        if (run.world == WorldKind::real) judgeByMeasuredTimes(run, tally, metrics);
    }
    if (run.world != WorldKind::real) {
        metrics.serialSeconds = serialSeconds(graph, platform);
        metrics.criticalPathSeconds = criticalPathBound(graph, platform);
        metrics.areaBound = areaBound(graph, platform);
    }
    const Series ready = readySeries(run);
    metrics.peakReady = static_cast<std::size_t>(*std::max_element(ready.value.begin(), ready.value.end()));
    if (!(metrics.makespan > 0)) return metrics;

    const double cores = platform.totalCores();
    metrics.utilisation = metrics.busySeconds / (cores * metrics.makespan);
    metrics.throughput = static_cast<double>(metrics.committed) / metrics.makespan;
    metrics.meanReady = integrate(ready, 0, metrics.makespan) / metrics.makespan;
    if (const double share = metrics.committed < metrics.tasks ? shareNotDropped(run) : 1; share > 0)
        metrics.speedup = metrics.serialSeconds * share / metrics.makespan;
    metrics.efficiency = metrics.speedup / platform.totalSlots();
    if (metrics.criticalPathSeconds > 0) metrics.slr = metrics.makespan / metrics.criticalPathSeconds;
    // Dropping tasks can end a run before its critical path, which then bounds nothing.
    if (run.complete() && run.scenario->system == nullptr && (!run.scenario->work.arrives || run.scenario->work.kind == WorkKind::jobs) && metrics.committed < metrics.tasks &&
        metrics.makespan < metrics.criticalPathSeconds)
        metrics.slr = std::numeric_limits<double>::quiet_NaN();
    return metrics;
}

LOOM_DEFINE_SPECIAL_MEMBERS(Metrics);

}  // namespace loom
