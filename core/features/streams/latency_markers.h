// End-to-end latency, measured on a stratified sample of events that are followed through the queues of the fluid.
#pragma once

#include "core/features/streams/backpressure.h"
#include "core/systems/latency_histogram.h"

namespace loom {

// The mean time in s that an event spends at a subtask, apart from waiting behind the fluid: its service time, or with
// exponential times the response time of an M/M/1 queue, which the buffer bounds.
double subtaskResponseTime(const StreamJob& job, std::size_t op, const FluidOperator& fluid, const FluidQueue& queue);

// The job and the operators must outlive the object.
class LatencyMarkers {
public:
    LatencyMarkers(const StreamJob& job, const std::vector<FluidOperator>& operators);

    // Takes note of new subtasks and routes.
    void deploy(const std::vector<OperatorCapacity>& capacities);
    // Markers on their way return to their sources. One that has reached a sink is not counted again.
    void rollBack();
    // Moves the markers for `span` s from `now`, at the present rates. Call it before the queues are moved.
    void advance(double now, double span);

    [[nodiscard]] const LatencyHistogram& latencies() const { return latencies_; }

private:
    struct Marker {
        double position = 0;  // it leaves its queue when that has served so many events
        double offset = 0;    // its position in the log of its source
        double born = 0;      // s
        double delay = 0;     // s of service and network so far, which the fluid does not take
        std::size_t source = 0;
        bool operator<(const Marker& other) const;
    };
    // The latest event in a sample path of the arrivals at one subtask.
    struct Arrival {
        double skipped = 0;  // the operator's events since the subtask's first
        double wait = 0;     // s
    };
    struct Row {
        std::vector<Arrival> arrivals;             // by queue
        std::vector<std::vector<Marker>> waiting;  // a heap for each queue
        std::vector<double> shareSums, hopSums, hopTimes, yieldSums;
        double stride = 0, strata = 0, nextOffset = 0;  // of a source: events per marker, markers so far, and the next one
        bool isChained = false;
    };

    double uniform();
    std::size_t draw(const std::vector<double>& sums);
    [[nodiscard]] double departure(const Marker& marker, const FluidQueue& queue, double since) const;
    double shortTermWait(std::size_t op, std::size_t subtask, double batch);
    double flushWait(double fillTime);
    void travel(Marker marker, std::size_t op, std::size_t subtask, double since);

    const StreamJob& job_;
    const std::vector<FluidOperator>& operators_;
    std::uint64_t draws_ = 0;
    std::vector<Row> rows_;
    LatencyHistogram latencies_;
    double now_ = 0, span_ = 0;  // the arguments of advance(); other times count from `now_`
};

}  // namespace loom
