// A stream job simulated event by event, as the truth for the fluid model. It shares no code with the product.
#pragma once

#include <cstddef>
#include <vector>

namespace loom::test {

struct EventOperator {
    std::vector<std::size_t> inputs = {};
    double rate = 0;     // events/s of a source
    double time = 1e-4;  // s per event
    std::size_t parallelism = 1;
    double selectivity = 1;
    std::size_t keys = 0;  // 0: round robin; else each event draws a key by Zipf's law
    double skew = 0;
    std::size_t buffer = 200;
};

// Times are in s.
struct EventJob {
    const char* name = "";
    std::vector<EventOperator> operators = {};
    double duration = 60;
    bool isExponential = false;
    double burst = 1;  // multiplies the rates during the second sixth of the duration
    double crash = 0;  // when the first subtask of the second operator dies; 0: never. All selectivities must then be 1.
    double checkpointInterval = 10, timeout = 2, restart = 3;
};

struct EventResult {
    double throughput = 0, maxLag = 0, meanLag = 0, meanLatency = 0, p50Latency = 0, p99Latency = 0, catchUpTime = 0;
};

EventResult simulateEachEvent(const EventJob& job);

}  // namespace loom::test
