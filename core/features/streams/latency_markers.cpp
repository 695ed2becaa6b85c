#include "core/features/streams/latency_markers.h"

#include <cmath>
#include <numeric>
#include <tuple>
#include <utility>

#include "core/base/hash.h"
#include "core/base/portable.h"

namespace loom {

namespace {

// About 500 markers lie beyond the 99th percentile.
constexpr double kLatencyMarkers = 50'000, kLeastMarkersOfSource = 100;

void accumulateInPlace(std::vector<double>& values) { std::partial_sum(values.begin(), values.end(), values.begin()); }

}  // namespace

double subtaskResponseTime(const StreamJob& job, std::size_t op, const FluidOperator& fluid, const FluidQueue& queue) {
    if (queue.capacity == 0) return 0;
    const double cores = fluid.servers * queue.coreShare;
    if (!job.isExponential || queue.length > 0 || queue.inflow > queue.outflow) return cores / queue.capacity;
    return cores / std::max(queue.capacity - queue.inflow, queue.capacity / (job.operators[op].buffer / 2.0 + 1));
}

// The order is total, so that the heaps of all standard libraries agree.
bool LatencyMarkers::Marker::operator<(const Marker& other) const {
    return std::tie(other.position, other.offset, other.source) < std::tie(position, offset, source);
}

LatencyMarkers::LatencyMarkers(const StreamJob& job, const std::vector<FluidOperator>& operators)
    : job_(job), operators_(operators), rows_(job.operators.size()) {
    double results = 0;
    for (const StreamOperator& op : job.operators) results += op.downstream.empty() ? op.meanRate : 0;
    for (std::size_t o = 0; o < rows_.size(); ++o) {
        const StreamOperator& op = job.operators[o];
        Row& row = rows_[o];
        for (const std::uint32_t next : op.downstream) row.yieldSums.push_back(job.operators[next].yield);
        accumulateInPlace(row.yieldSums);
        if (!op.isSource()) continue;
        row.waiting.resize(1);
        row.stride =
            op.meanRate * job.duration / std::max(kLeastMarkersOfSource, kLatencyMarkers * op.meanRate * op.yield / results);
        row.nextOffset = row.stride / 2;
    }
}

void LatencyMarkers::deploy(const std::vector<OperatorCapacity>& capacities) {
    for (std::size_t o = 0; o < rows_.size(); ++o) {
        Row& row = rows_[o];
        row.waiting.resize(operators_[o].queues.size());
        row.arrivals.resize(row.waiting.size());
        row.shareSums = capacities[o].shares;
        row.isChained = capacities[o].isChained;
        row.hopSums.clear();
        row.hopTimes.clear();
        for (const auto& [seconds, share] : capacities[o].hops) {
            row.hopTimes.push_back(seconds);
            row.hopSums.push_back(share);
        }
        accumulateInPlace(row.shareSums);
        accumulateInPlace(row.hopSums);
    }
}

void LatencyMarkers::rollBack() {
    for (std::size_t o = 0; o < rows_.size(); ++o) {
        if (job_.operators[o].isSource()) continue;
        for (const std::vector<Marker>& heap : std::exchange(rows_[o].waiting, {}))
            for (const Marker& marker : heap) {
                std::vector<Marker>& log = rows_[marker.source].waiting.front();
                log.push_back({marker.offset, marker.offset, marker.born, 0, marker.source});
                std::push_heap(log.begin(), log.end());
            }
    }
}

void LatencyMarkers::advance(double now, double span) {
    now_ = now;
    span_ = span;
    for (std::size_t o = 0; o < rows_.size(); ++o) {
        Row& row = rows_[o];
        for (std::size_t subtask = 0; subtask < row.waiting.size(); ++subtask) {
            std::vector<Marker>& heap = row.waiting[subtask];
            while (!heap.empty() && departure(heap.front(), operators_[o].queues[subtask], 0) <= span) {
                std::pop_heap(heap.begin(), heap.end());
                const Marker marker = heap.back();
                heap.pop_back();
                travel(marker, o, subtask, 0);
            }
        }
        if (row.stride == 0) continue;
        const FluidQueue& log = operators_[o].queues.front();
        const double arrived = log.served + log.length;
        while (log.inflow > 0 && row.nextOffset < arrived + log.inflow * span) {
            const double since = std::clamp((row.nextOffset - arrived) / log.inflow, 0.0, span);
            travel({row.nextOffset, row.nextOffset, now + since, 0, o}, o, 0, since);
            // A random place in each stratum keeps the markers out of step with checkpoints.
            row.nextOffset = (++row.strata + uniform()) * row.stride;
        }
    }
}

// The markers only measure the job. Their numbers do not come from the seed, so that a planner need not repeat the run.
double LatencyMarkers::uniform() {
    constexpr std::uint64_t kGoldenRatio = 0x9E3779B97F4A7C15;  // the increment of SplitMix64
    return (static_cast<double>(mix64(kGoldenRatio * ++draws_) >> 12U) + 0.5) * 0x1.0p-52;
}

std::size_t LatencyMarkers::draw(const std::vector<double>& sums) {
    if (sums.size() == 1) return 0;
    return static_cast<std::size_t>(std::upper_bound(sums.begin(), sums.end() - 1, uniform() * sums.back()) - sums.begin());
}

double LatencyMarkers::departure(const Marker& marker, const FluidQueue& queue, double since) const {
    if (queue.length == 0 && queue.inflow <= queue.outflow && queue.capacity > 0) return since;
    return queue.outflow > 0 ? std::max(since, (marker.position - queue.served) / queue.outflow) : 2 * span_ + 1;
}

// Events also wait where the fluid has no backlog: the `batch` outputs of one event arrive together, and keys come in random
// order. Each marker takes one step of Lindley's recursion (1952) for these arrivals.
double LatencyMarkers::shortTermWait(std::size_t op, std::size_t subtask, double batch) {
    const FluidOperator& fluid = operators_[op];
    const FluidQueue& queue = fluid.queues[subtask];
    if (queue.length > 0 || queue.inflow > queue.outflow || queue.inflow == 0) return 0;
    Arrival& last = rows_[op].arrivals[subtask];
    const auto batchOfLast = [&] { return std::ceil((static_cast<double>(subtask + 1) + last.skipped) / batch); };
    const double before = batchOfLast();
    if (job_.operators[op].keys)
        last.skipped += std::ceil(portableLog(uniform()) / portableLog(std::clamp(1 - queue.share, 1e-12, 1 - 1e-12)));
    else
        last.skipped += static_cast<double>(fluid.queues.size());
    const double gap = (batchOfLast() - before) * batch / fluid.inflow;
    last.wait = std::clamp(last.wait + 1 / queue.capacity - gap, 0.0, job_.operators[op].buffer / queue.capacity);
    return last.wait;
}

// A network buffer is sent when it is full, or at the next periodic flush (OutputFlusher in Flink's RecordWriter).
double LatencyMarkers::flushWait(double fillTime) {
    if (job_.execution.bufferTimeout == 0) return 0;
    const double untilFlush = uniform() * job_.execution.bufferTimeout;
    return std::min(untilFlush, uniform() * fillTime);
}

// Of the paths to the sinks, a marker takes one in proportion to the results that it yields.
void LatencyMarkers::travel(Marker marker, std::size_t op, std::size_t subtask, double since) {
    while (true) {
        const FluidQueue& queue = operators_[op].queues[subtask];
        since = departure(marker, queue, since);
        if (since > span_) break;
        const double response = subtaskResponseTime(job_, op, operators_[op], queue);
        marker.delay += job_.isExponential ? -response * portableLog(uniform()) : response;
        if (rows_[op].yieldSums.empty())
            return latencies_.add(std::max(0.0, now_ + since - marker.born) + marker.delay,
                                  rows_[marker.source].stride * job_.operators[marker.source].yield);
        const StreamOperator& sender = job_.operators[op];
        const double senderRate = queue.outflow / operators_[op].servers;
        op = sender.downstream[draw(rows_[op].yieldSums)];
        const Row& row = rows_[op];
        if (!row.isChained || sender.isSource()) subtask = draw(row.shareSums);
        const FluidQueue& next = operators_[op].queues[subtask];
        if (!row.hopSums.empty()) marker.delay += row.hopTimes[draw(row.hopSums)];
        if (!row.isChained) marker.delay += flushWait(sender.bufferFillTime(senderRate * next.share));
        // In a chain, an event waits only for the earlier outputs of the same input.
        if (!job_.isExponential)
            marker.delay += row.isChained
                                ? std::floor(uniform() * sender.selectivity) * subtaskResponseTime(job_, op, operators_[op], next)
                                : shortTermWait(op, subtask, sender.selectivity);
        marker.position = next.served + next.length + next.inflow * since;
    }
    std::vector<Marker>& heap = rows_[op].waiting[subtask];
    heap.push_back(marker);
    std::push_heap(heap.begin(), heap.end());
}

}  // namespace loom
