#include "core/features/services/service_messages.h"

namespace loom {

namespace {

constexpr RuleText counted(Text sentence, const char* metric, Text title) {
    return {sentence, {}, Noun::number, {metric, title, MeasureUnit::number, Better::less}};
}

// In the order of ServiceRule.
constexpr RuleText kServiceRuleTexts[] = {
    {Text("%task starts on %node, and is ready after %1."), {kAsTime}},
    {Text("The instance on %node is drained, and shuts down.")},
    {Text("Request %other arrives.")},
    {Text("Request %other is answered.")},
    {Text("Request %other has failed, and has no retry left.")},
    {Text("Request %named waits at the balancer.")},
    {Text("Request %named leaves the queue of the balancer.")},
    counted(Text("Request %named is refused, because all queues are full."), "refusals", Text("calls refused")),
    {Text("Request %named waits for a worker.")},
    {Text("Request %named gets a worker at once.")},
    {Text("Request %named gets the worker that it has waited for.")},
    {Text("Request %named gives its worker back.")},
    counted(Text("Request %named is lost with the queue of its instance."), "lostCalls", Text("calls lost in crashes")),
    counted(Text("Request %named is lost with its worker."), "lostCalls", Text("calls lost in crashes")),
    counted(Text("Request %named fails, because the balancer has not noticed the crash."), "lostCalls",
            Text("calls lost in crashes")),
    counted(Text("The caller stops waiting for request %named, whose work goes on."), "timeouts", Text("calls timed out")),
    counted(Text("Request %named is sent again."), "retries", Text("retries")),
    {Text("A thread sleeps for a step of request %named.")},
    {Text("A thread computes a step of request %named.")},
};
static_assert(std::size(kServiceRuleTexts) == static_cast<std::size_t>(ServiceRule::computes) + 1);

// In the order of ServiceGauge.
constexpr GaugeText kServiceGaugeTexts[] = {
    {{"running", Text("busy workers")}, kAsNumber, true, {}, false, ScalingSignal::running},
    {{"waiting", Text("requests waiting")}, kAsNumber, true, {}, false, ScalingSignal::waiting},
    {{"utilisation", Text("share of busy workers")}, kAsNumber, true, {}, false, ScalingSignal::utilisation},
    {{"held", Text("requests at the balancer")}, kAsNumber, false, {}, false, ScalingSignal::waiting},
};

constexpr MeasureDef kServiceFigureTexts[] = {
    {"instances", Text("instances"), MeasureUnit::number, Better::less},
    {"meanInstances", Text("instances up, on average"), MeasureUnit::number, Better::neither},
    {"requests", Text("requests completed"), MeasureUnit::number, Better::neither},
    {"failedRequests", Text("requests failed or unanswered"), MeasureUnit::number, Better::less},
    {"errorRate", Text("error rate"), MeasureUnit::share, Better::less},
    {"throughput", Text("request throughput"), MeasureUnit::perSecond, Better::more},
    {"capacity", Text("highest request throughput"), MeasureUnit::perSecond, Better::more},
    {"meanLatency", Text("mean latency"), MeasureUnit::seconds, Better::less},
    {"p50Latency", Text("median latency"), MeasureUnit::seconds, Better::less},
    {"p95Latency", Text("p95 latency"), MeasureUnit::seconds, Better::less},
    {"p99Latency", Text("p99 latency"), MeasureUnit::seconds, Better::less},
    {"p99LatencyAlone", Text("p99 of the work alone"), MeasureUnit::seconds, Better::less},
    {"spikeP99Latency", Text("p99 latency in the spike"), MeasureUnit::seconds, Better::less},
    {"maxLatency", Text("longest latency"), MeasureUnit::seconds, Better::less},
    {"meanQueueTime", Text("mean queue time"), MeasureUnit::seconds, Better::less},
    {"busySeconds", Text("core time of the first tier"), MeasureUnit::coreSeconds, Better::neither},
};

}  // namespace

SystemTexts serviceTexts() {
    return {Text("tier"),
            {std::begin(kServiceRuleTexts), std::end(kServiceRuleTexts)},
            {std::begin(kServiceGaugeTexts), std::end(kServiceGaugeTexts)},
            {std::begin(kServiceFigureTexts), std::end(kServiceFigureTexts)}};
}

}  // namespace loom
