#include "sim/features/streams/stream_sampler.h"

#include <cmath>
#include <utility>

#include "core/base/portable.h"

namespace loom {

StreamSampler::StreamSampler(SystemRuntime& runtime, const StreamJob& job, const StreamFlow& flow)
    : runtime_(runtime), job_(job), flow_(flow), before_(flow.counters()) {
    written_.operators.resize(job.operators.size());
}

void StreamSampler::sample(const StreamParallelism& parallelism) {
    constexpr double kSamples = 600;
    const StreamCounters& now = flow_.counters();
    if (now.time > before_.time) sampleInterval(parallelism, now.time - before_.time);
    set(StreamingGauge::subtasks, subtaskCount(parallelism));
    set(StreamingGauge::arrived, std::round(now.arrived));
    set(StreamingGauge::read, std::round(now.read));
    set(StreamingGauge::maxLag, std::round(now.maxLag));
    set(StreamingGauge::finalLag, std::round(now.finalLag));
    runtime_.gauge(StreamingGauge::lag, std::round(flow_.lag()));
    // Samples thin out in a run that outlasts its input.
    const Time until = runtime_.scenario().file.until;
    const double length = std::max({std::min(job_.duration, secondsOf(until)), now.time, 1e-3});
    if (due_ <= runtime_.now()) due_ = runtime_.now() + Time::fromSeconds(length / kSamples);
    if (runtime_.now() < until) due_ = std::min(due_, until);
}

// portable() rounds the noise of the differences away, so that a steady job writes few records.
void StreamSampler::sampleInterval(const StreamParallelism& parallelism, double span) {
    const StreamCounters& now = flow_.counters();
    double readRate = 0;
    for (std::uint32_t o = 0; o < parallelism.size(); ++o) {
        const auto mean = [&](double OperatorCounters::*counter) {
            return portable((now.operators[o].*counter - before_.operators[o].*counter) / span);
        };
        const OperatorSample op{static_cast<double>(parallelism[o]),    mean(&OperatorCounters::processed),
                                mean(&OperatorCounters::busy),          mean(&OperatorCounters::busiest),
                                mean(&OperatorCounters::backpressured), mean(&OperatorCounters::queued)};
        if (job_.operators[o].isSource()) readRate += op.rate;
        if (std::exchange(written_.operators[o], op) != op)
            runtime_.because(StreamingRule::measured, {}, {},
                             {op.parallelism, op.rate, op.utilisation, op.busiest, op.backpressure, op.queued}, o);
    }
    set(StreamingGauge::inputRate, portable((now.arrived - before_.arrived) / span));
    set(StreamingGauge::throughput, readRate);
    set(StreamingGauge::meanLag, portable(now.lagSeconds / now.time));
    set(StreamingGauge::meanInSystem, portable(now.eventSeconds / now.time));
    before_ = now;

    const LatencyHistogram& latencies = flow_.latencies();
    const LatencyHistogram::Sum& total = latencies.total();
    if (total.weight == latencyBefore_.weight) return set(StreamingGauge::latency, 0);
    set(StreamingGauge::latency, portable((total.seconds - latencyBefore_.seconds) / (total.weight - latencyBefore_.weight)));
    set(StreamingGauge::meanLatency, portable(total.mean()));
    set(StreamingGauge::p50Latency, portable(latencies.quantile(0.5)));
    set(StreamingGauge::p95Latency, portable(latencies.quantile(0.95)));
    set(StreamingGauge::p99Latency, portable(latencies.quantile(0.99)));
    set(StreamingGauge::maxLatency, portable(latencies.longest()));
    latencyBefore_ = total;
}

void StreamSampler::set(StreamingGauge gauge, double value) {
    if (std::exchange(written_.gauges[static_cast<std::size_t>(gauge)], value) != value) runtime_.gauge(gauge, value);
}

}  // namespace loom
