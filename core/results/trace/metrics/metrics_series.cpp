#include "core/results/trace/metrics/metrics_series.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "core/model/record/record_scan.h"
#include "core/results/trace/active_transfers.h"
#include "core/results/trace/metrics/core_account.h"
#include "core/scenario/managed_nodes.h"
#include "core/systems/system_records.h"

namespace loom {

BusyCores::BusyCores(const Run& run, Holds holds)
    : graph_(run.scenario->graph.get()),
      platform_(run.scenario->platform.get()),
      demand_(run.scenario->platform->nodeCount()),
      idle_(replicasOf(*run.scenario).empty() ? 0 : demand_.size()),
      runsOn_(graph_->taskCount()),
      life_(graph_->taskCount()),
      lives_(demand_.size()),
      ofSystem_(computingCoresOf(*run.scenario)),
      computing_(demand_.size()),
      tellsHolds_(holds == Holds::told),
      bounds_(*graph_, *platform_, RecordBounds::kAny) {}

std::span<const BusyCores::Change> BusyCores::fold(const Record& record) {
    changes_.clear();
    holds_.clear();
    if (!bounds_.fit(record)) return {};
    if (ofSystem_)
        for (const auto& [node, by] : ofSystem_->fold(record)) change(computing_, node, by);
    switch (record.kind) {
        case RecordKind::computeBegin:
            begin(record);
            break;
        case RecordKind::computeEnd:
        case RecordKind::computeFailed:
        case RecordKind::computeStopped:
            end(record);
            break;
        case RecordKind::nodeDown:
            nodeDown(record);
            break;
        case RecordKind::phaseEntered:
            setIdle(record.node(), !ofSystem_ && isWork(static_cast<AttemptPhase>(record.b)) ? 0 : graph_->cores(record.task()));
            break;
        case RecordKind::partHeld:
            held_.hold(record);
            break;
        case RecordKind::workBegin:
        case RecordKind::abandonedBegin:
            if (work_.begin(record)) add(record.node(), record.extra);
            break;
        case RecordKind::workEnd:
        case RecordKind::abandonedEnd:
            if (const auto work = work_.end(record)) add(record.node(), -std::int64_t{work->lanes});
            break;
        default:
            break;
    }
    return changes_;
}

void BusyCores::setIdle(NodeId node, std::int64_t cores) {
    if (!idle_.empty()) add(node, std::exchange(idle_[node.index()], cores) - cores);
}

void BusyCores::change(std::vector<std::int64_t>& counts, NodeId node, std::int64_t cores) {
    const std::int64_t before = busyOf(node);
    counts[node.index()] += cores;
    if (const std::int64_t by = busyOf(node) - before; by != 0) changes_.push_back({node, by});
}

void BusyCores::add(TaskId task, std::span<const HeldLanes> lanes, int sign) {
    const bool takesNone = platform_->sharesCores() && sharedWidth(*graph_, task) == 0;
    for (const HeldLanes& held : lanes) {
        if (!takesNone) add(held.node, sign * std::int64_t{held.lanes});
        if (tellsHolds_) holds_.push_back({task, held.node, sign * std::int64_t{held.lanes}});
    }
}

void BusyCores::begin(const Record& record) {
    NodeId& row = runsOn_[record.subject];
    const bool beside = row.valid() && life_[record.subject] == lives_[row.index()];
    const std::uint32_t together = lanesTogether(*graph_, *platform_, record.task(), record.node());
    if (const HeldAttempt* other = held_.begin(record, beside, together)) return add(record.task(), other->lanes, 1);
    row = record.node();
    life_[record.subject] = lives_[record.a];
    add(row, demand(record.task(), row));
    if (tellsHolds_) holds_.push_back({record.task(), row, together});
}

void BusyCores::end(const Record& record) {
    if (const HeldAttempt* other = held_.find(record)) {
        if (other->runs()) add(record.task(), other->lanes, -1);
        return held_.end(record);
    }
    const NodeId node = std::exchange(runsOn_[record.subject], NodeId::none());
    if (!node.valid()) return;
    setIdle(node, 0);
    const bool withNode = life_[record.subject] != lives_[node.index()];
    if (!withNode) add(node, -demand(record.task(), node));
    if (tellsHolds_)
        holds_.push_back({record.task(), node, -std::int64_t{lanesTogether(*graph_, *platform_, record.task(), node)}, withNode});
}

void BusyCores::nodeDown(const Record& record) {
    held_.nodeDown(record.node(), record.time, [this](TaskId task, std::span<const HeldLanes> lanes) { add(task, lanes, -1); });
    work_.nodeDown(record.node());
    ++lives_[record.subject];
    setIdle(record.node(), 0);
    add(record.node(), -demand_[record.subject]);
}

std::int64_t BusyCores::demand(TaskId task, NodeId node) const {
    return platform_->sharesCores() ? sharedWidth(*graph_, task) : lanesTogether(*graph_, *platform_, task, node);
}

// Tasks that share cores may ask for more than there are.
std::int64_t BusyCores::busyOf(NodeId node) const {
    return std::min<std::int64_t>(demand_[node.index()] + computing_[node.index()], platform_->node(node).slotCount());
}

void StepBuilder::set(Time time, double value) {
    if (series_.time.empty() && time > Time::zero()) {
        series_.time.push_back(0);
        series_.value.push_back(0);
    }
    value_ = value;
    const double seconds = time.seconds();
    if (series_.time.empty() || series_.time.back() < seconds) {
        if (!series_.value.empty() && series_.value.back() == value) return;
        series_.time.push_back(seconds);
        series_.value.push_back(value);
        return;
    }
    series_.value.back() = value;
    const std::size_t count = series_.value.size();
    if (count > 1 && series_.value[count - 2] == value) {  // up and down within one instant
        series_.time.pop_back();
        series_.value.pop_back();
    }
}

Series StepBuilder::finish(Time end) {
    if (series_.time.empty()) set(Time::zero(), 0);
    if (series_.time.back() < end.seconds()) {
        series_.time.push_back(end.seconds());
        series_.value.push_back(value_);
    }
    return std::move(series_);
}

double integrate(const Series& series, double from, double to) {
    double sum = 0;
    for (std::size_t i = 0; i < series.time.size(); ++i) {
        const double begin = std::max(from, series.time[i]);
        const double end = i + 1 < series.time.size() ? std::min(to, series.time[i + 1]) : to;
        if (end > begin) sum += series.value[i] * (end - begin);
    }
    return sum;
}

namespace {

// The mean of a step function in each of `bins` equal parts of [0, end], times `scale`. One pass.
Series binned(const Series& steps, double end, std::size_t bins, double scale) {
    Series out;
    if (bins == 0 || !(end > 0)) return out;
    const double width = end / static_cast<double>(bins);
    std::vector<double> sums(bins);
    for (std::size_t i = 0; i < steps.time.size(); ++i) {
        double begin = steps.time[i];
        const double stop = i + 1 < steps.time.size() ? steps.time[i + 1] : end;
        auto bin = static_cast<std::size_t>(begin / width);
        for (; begin < stop && bin < bins; ++bin) {
            const double edge = bin + 1 == bins ? stop : std::min(stop, static_cast<double>(bin + 1) * width);
            if (edge <= begin) continue;
            sums[bin] += steps.value[i] * (edge - begin);
            begin = edge;
        }
    }
    for (std::size_t i = 0; i < bins; ++i) {
        out.time.push_back(static_cast<double>(i) * width);
        out.value.push_back(sums[i] / width * scale);
    }
    out.time.push_back(end);
    out.value.push_back(out.value.back());
    return out;
}

}  // namespace

Series busyCoresSeries(const Run& run) {
    BusyCores busy(run);
    StepBuilder steps;
    const std::size_t count = run.trace->size();
    for (std::size_t i = 0; i < count; ++i) {
        const Record& record = (*run.trace)[i];
        std::int64_t cores = 0;
        for (const BusyCores::Change& change : busy.fold(record)) cores += change.by;
        if (cores != 0) steps.change(record.time, static_cast<double>(cores));
    }
    Series series = steps.finish(run.trace->end());
    for (double& value : series.value) value /= run.scenario->platform->slotsPerCore();
    return series;
}

Series utilisationSeries(const Run& run, std::size_t bins) {
    const double cores = run.scenario->platform->totalCores();
    return binned(busyCoresSeries(run), run.trace->end().seconds(), bins, 1.0 / cores);
}

Series readySeries(const Run& run) {
    enum class Wait : std::uint8_t { no, ready, placed };
    std::vector<Wait> waits(run.scenario->graph->taskCount());
    std::size_t ready = 0;
    StepBuilder steps;
    const RecordBounds bounds(*run.scenario->graph, *run.scenario->platform);
    for (const Record& record : RecordScan(*run.trace, {RecordKind::taskReady, RecordKind::taskPlaced, RecordKind::computeBegin,
                                                        RecordKind::taskRetry, RecordKind::taskDropped})) {
        Wait next = Wait::no;
        if (record.kind == RecordKind::taskReady) next = Wait::ready;
        if (record.kind == RecordKind::taskPlaced) next = Wait::placed;
        if (!bounds.fit(record)) continue;
        Wait& wait = waits[record.subject];
        if (wait == Wait::placed && next == Wait::ready) continue;
        if ((wait == Wait::ready) != (next == Wait::ready)) {
            next == Wait::ready ? ++ready : --ready;
            steps.set(record.time, static_cast<double>(ready));
        }
        wait = next;
    }
    return steps.finish(run.trace->end());
}

Series transferSeries(const Run& run) {
    std::size_t flying = 0;
    StepBuilder steps;
    const std::size_t count = run.trace->size();
    for (std::size_t i = 0; i < count; ++i) {
        const Record& record = (*run.trace)[i];
        if (isSystemRecord(record) && record.a == record.b) continue;  // on a disk
        if (beginsTransfer(record))
            ++flying;
        else if (endsTransfer(record) && flying > 0)
            --flying;
        else
            continue;
        steps.set(record.time, static_cast<double>(flying));
    }
    return steps.finish(run.trace->end());
}

Series throughputSeries(const Run& run, std::size_t bins) {
    Series out;
    const double end = run.trace->end().seconds();
    if (bins == 0 || !(end > 0)) return out;
    const double width = end / static_cast<double>(bins);
    std::vector<double> commits(bins);
    for (const Record& record : RecordScan(*run.trace, {RecordKind::computeEnd})) {
        const auto bin = static_cast<std::size_t>(std::max(0.0, record.time.seconds() / width));
        commits[std::min(bin, bins - 1)] += 1;
    }
    for (std::size_t i = 0; i < bins; ++i) {
        out.time.push_back(static_cast<double>(i) * width);
        out.value.push_back(commits[i] / width);
    }
    out.time.push_back(end);
    out.value.push_back(out.value.back());
    return out;
}

}  // namespace loom
