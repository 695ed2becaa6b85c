// Writes the state of a stream job into the trace, from which StreamHistory reads it again.
#pragma once

#include "core/features/streams/stream_flow.h"
#include "core/features/streams/stream_history.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// The arguments of the constructor must outlive the object.
class StreamSampler {
public:
    StreamSampler(SystemRuntime& runtime, const StreamJob& job, const StreamFlow& flow);

    [[nodiscard]] Time due() const { return due_; }
    // Must also be called before the parallelism changes.
    void sample(const StreamParallelism& parallelism);

private:
    void sampleInterval(const StreamParallelism& parallelism, double span);
    void set(StreamingGauge gauge, double value);

    SystemRuntime& runtime_;
    const StreamJob& job_;
    const StreamFlow& flow_;
    Time due_;
    StreamSample written_;
    StreamCounters before_;
    LatencyHistogram::Sum latencyBefore_;
};

}  // namespace loom
