// The queues of a stream job as a fluid, and the rates at which it flows through them while full buffers hold their senders back.
#pragma once

#include <algorithm>

#include "core/features/streams/stream_deployment.h"

namespace loom {

// The input buffer of one subtask, or the log that all subtasks of a source read. Amounts are events; rates are events/s.
struct FluidQueue {
    double share = 1, capacity = 0;
    double length = 0, served = 0;
    double inflow = 0, outflow = 0;
    bool isFull = false;
    double coreShare = 1;  // as in OperatorCapacity; it lowers the capacity, but a single event is served at full speed

    // The rate at which it would drain if nothing held it back, when `input` reaches its operator.
    [[nodiscard]] double demand(double input) const { return length > 0 ? capacity : std::min(capacity, share * input); }
};

struct FluidOperator {
    std::vector<FluidQueue> queues;
    double servers = 1;  // subtasks per queue
    double networkLimit = kUnlimitedRate;
    double inflow = 0, outflow = 0;  // the outflow counts events processed, not events emitted
};

// Sets all inflows and outflows, given the inflows of the sources. A sender keeps its events in order, so one full buffer
// slows all that it sends. Subtasks that wait for the same operator take turns.
void solveBackpressure(const StreamJob& job, std::vector<FluidOperator>& operators);

}  // namespace loom
