// A stream job over time. Rates are constant until a buffer fills or empties or an input changes, so the cost of a run does not
// depend on the number of events.
#pragma once

#include "core/features/streams/latency_markers.h"

namespace loom {

// What one operator has done since time 0.
struct OperatorCounters {
    double arrived = 0, processed = 0;  // events; replayed ones are processed again
    double busy = 0, busiest = 0;       // s of work of the mean subtask and of the busiest
    double backpressured = 0;           // s that the subtask which is held back most has waited for room downstream
    double queued = 0;                  // event-seconds in its buffers, or in the log of a source
};

struct StreamCounters {
    double time = 0;  // s
    std::vector<OperatorCounters> operators = {};
    double arrived = 0, read = 0;  // events of all sources; a replayed one counts once
    double maxLag = 0, finalLag = 0;
    double lagSeconds = 0, eventSeconds = 0;  // integrals of the lag, and of all events that wait or are being served
};

// Times are in s. The job must outlive the object. It begins without subtasks.
class StreamFlow {
public:
    explicit StreamFlow(const StreamJob& job);
    StreamFlow(const StreamFlow&) = delete;
    StreamFlow& operator=(const StreamFlow&) = delete;

    // The number of subtasks may change only after rollBack().
    void setCapacities(const std::vector<OperatorCapacity>& capacities);
    // Drops the subtasks with their buffers, and rewinds the sources to earlier offsets().
    void rollBack(const std::vector<double>& offsets);
    void advanceTo(double time);

    [[nodiscard]] const StreamCounters& counters() const { return counters_; }
    [[nodiscard]] const LatencyHistogram& latencies() const { return markers_.latencies(); }
    // By operator, the events that a source has read, and those that it has yet to read; 0 for the others.
    [[nodiscard]] std::vector<double> offsets() const { return bySource(&FluidQueue::served); }
    [[nodiscard]] std::vector<double> lags() const { return bySource(&FluidQueue::length); }
    [[nodiscard]] double lag() const;
    [[nodiscard]] double inputRate() const;
    // How long the present rates hold; infinite if nothing moves any more.
    [[nodiscard]] double timeToChange() const;
    // How long a barrier that leaves the sources now needs to pass all buffers at the present rates; infinite if it is stuck.
    [[nodiscard]] double barrierTime() const;
    [[nodiscard]] bool isDrained() const;

private:
    [[nodiscard]] std::vector<double> bySource(double FluidQueue::*amount) const;
    [[nodiscard]] double nextRateChange() const;
    [[nodiscard]] double timeToQueueChange(double leastToFill) const;
    bool moveQueues(std::size_t op, double span);
    void solve();

    const StreamJob& job_;
    std::vector<FluidOperator> operators_;
    std::vector<std::size_t> sources_;
    std::vector<std::size_t> steps_;  // by operator: the present step of a source's rate
    std::vector<double> furthest_;    // by operator: the highest offset of a source
    LatencyMarkers markers_;
    StreamCounters counters_;
};

}  // namespace loom
