#include "core/features/serving/system/serving_messages.h"

namespace loom {

namespace {

// In the order of ServingRule.
constexpr RuleText kServingRuleTexts[] = {
    {Text("%task starts on %node with %1 of weights, and is ready after %2."), {kAsBytes, kAsTime}},
    {Text("The replica on %node is drained, and shuts down.")},
    {Text("The replica on %node computes from %1 to %2. Steps: %3, each with decodes: %4, prefills: %5, prefill tokens: %6."),
     {kAsTime, kAsTime, kAsNumber, kAsNumber, kAsNumber, kAsNumber}},
    {Text("Request %other arrives.")},
    {Text("Request %other is rejected, because it is too long for a replica.")},
    {Text("The router sends request %other to the replica on %node, which has %1 already."), {kAsNumber}},
    {Text("Request %other joins the batch on %node, with %1 of its tokens found in the prefix cache."), {kAsNumber}},
    {Text("Request %other gets output token %1 on %node, and from now on one in every step."), {kAsNumber}},
    {Text("Request %other is preempted with %1 of its output tokens, because the KV cache on %node is full."),
     {kAsNumber},
     Noun::number,
     {"preemptions", Text("preemptions"), MeasureUnit::number, Better::less}},
    {Text("Request %other is prefilled on %node, and its KV cache of %1 must go to a decode replica."), {kAsBytes}},
    {Text("The KV cache of request %other has reached %node.")},
    {Text("Request %other is completed on %node.")},
    {Text("Request %other has failed on %node. It is sent again with its prompt and %1 of its output tokens."),
     {kAsNumber},
     Noun::number,
     {"retries", Text("retries"), MeasureUnit::number, Better::less}},
    {Text("Request %other has failed on %node, and has no retry left.")},
};
static_assert(std::size(kServingRuleTexts) == static_cast<std::size_t>(ServingRule::abandoned) + 1);

// In the order of ServingGauge.
constexpr GaugeText kServingGaugeTexts[] = {
    {{"running", Text("requests in the batch")},
     kAsNumber,
     true,
     {"maxBatch", Text("largest batch"), MeasureUnit::number, Better::neither},
     false,
     ScalingSignal::running},
    {{"waiting", Text("requests waiting")},
     kAsNumber,
     true,
     {"maxWaiting", Text("longest queue of a replica"), MeasureUnit::number, Better::less},
     false,
     ScalingSignal::waiting},
    {{"kvCache", Text("KV cache in use")}, kAsBytes, true},
    {{"utilisation", Text("load in full replicas")}, kAsNumber, true, {}, false, ScalingSignal::utilisation},
    {{"unrouted", Text("requests at the router")}, kAsNumber, false, {}, false, ScalingSignal::waiting},
    {{"replicas", Text("replicas serving")}},
};
static_assert(std::size(kServingGaugeTexts) == static_cast<std::size_t>(ServingGauge::replicas) + 1);

constexpr MeasureDef kLatencyMetricTexts[kLatencyKinds][kLatencyStatistics] = {
    {{"meanTtft", Text("mean time to first token"), MeasureUnit::seconds, Better::less},
     {"p50Ttft", Text("median time to first token"), MeasureUnit::seconds, Better::less},
     {"p95Ttft", Text("time to first token, 95th percentile"), MeasureUnit::seconds, Better::less},
     {"p99Ttft", Text("time to first token, 99th percentile"), MeasureUnit::seconds, Better::less},
     {"maxTtft", Text("longest time to first token"), MeasureUnit::seconds, Better::less}},
    {{"meanTpot", Text("mean time per output token"), MeasureUnit::seconds, Better::less},
     {"p50Tpot", Text("median time per output token"), MeasureUnit::seconds, Better::less},
     {"p95Tpot", Text("time per output token, 95th percentile"), MeasureUnit::seconds, Better::less},
     {"p99Tpot", Text("time per output token, 99th percentile"), MeasureUnit::seconds, Better::less},
     {"maxTpot", Text("longest time per output token"), MeasureUnit::seconds, Better::less}},
    {{"meanItl", Text("mean inter-token latency"), MeasureUnit::seconds, Better::less},
     {"p50Itl", Text("median inter-token latency"), MeasureUnit::seconds, Better::less},
     {"p95Itl", Text("inter-token latency, 95th percentile"), MeasureUnit::seconds, Better::less},
     {"p99Itl", Text("inter-token latency, 99th percentile"), MeasureUnit::seconds, Better::less},
     {"maxItl", Text("longest inter-token latency"), MeasureUnit::seconds, Better::less}},
    {{"meanLatency", Text("mean latency"), MeasureUnit::seconds, Better::less},
     {"p50Latency", Text("median latency"), MeasureUnit::seconds, Better::less},
     {"p95Latency", Text("latency, 95th percentile"), MeasureUnit::seconds, Better::less},
     {"p99Latency", Text("latency, 99th percentile"), MeasureUnit::seconds, Better::less},
     {"maxLatency", Text("longest latency"), MeasureUnit::seconds, Better::less}},
    {{"meanQueueTime", Text("mean queue time"), MeasureUnit::seconds, Better::less},
     {"p50QueueTime", Text("median queue time"), MeasureUnit::seconds, Better::less},
     {"p95QueueTime", Text("queue time, 95th percentile"), MeasureUnit::seconds, Better::less},
     {"p99QueueTime", Text("queue time, 99th percentile"), MeasureUnit::seconds, Better::less},
     {"maxQueueTime", Text("longest queue time"), MeasureUnit::seconds, Better::less}},
};

constexpr MeasureDef kServingFigureTexts[] = {
    {"replicas", Text("replicas"), MeasureUnit::number, Better::less},
    {"gpus", Text("GPUs"), MeasureUnit::number, Better::less},
    {"requests", Text("requests completed"), MeasureUnit::number, Better::neither},
    {"failedRequests", Text("requests failed or unanswered"), MeasureUnit::number, Better::less},
    {"throughput", Text("request throughput"), MeasureUnit::perSecond, Better::more},
    {"goodput", Text("request goodput"), MeasureUnit::perSecond, Better::more},
    {"sloAttainment", Text("requests within the goals"), MeasureUnit::share, Better::more},
    {"promptTokens", Text("prompt tokens"), MeasureUnit::number, Better::neither},
    {"outputTokens", Text("output tokens"), MeasureUnit::number, Better::neither},
    {"outputThroughput", Text("output token throughput"), MeasureUnit::perSecond, Better::more},
    {"tokenThroughput", Text("total token throughput"), MeasureUnit::perSecond, Better::more},
    {"prefixHitRate", Text("prefix cache hit rate"), MeasureUnit::share, Better::more},
    {"maxCacheUse", Text("peak use of the KV cache"), MeasureUnit::share, Better::less},
    {"steps", Text("steps"), MeasureUnit::number, Better::neither},
    {"busyShare", Text("busy time of the replicas"), MeasureUnit::share, Better::more},
    {"meanBatch", Text("mean batch"), MeasureUnit::number, Better::neither},
    {"capacity", Text("highest request throughput"), MeasureUnit::perSecond, Better::more},
    {"cacheTokens", Text("tokens in a replica's full KV cache"), MeasureUnit::number, Better::more},
};

}  // namespace

const MeasureDef& latencyMetricText(LatencyKind kind, std::size_t statistic) {
    return kLatencyMetricTexts[static_cast<std::size_t>(kind)][statistic];
}

SystemTexts servingTexts() {
    SystemTexts texts{Text("role"),
                      {std::begin(kServingRuleTexts), std::end(kServingRuleTexts)},
                      {std::begin(kServingGaugeTexts), std::end(kServingGaugeTexts)},
                      {std::begin(kServingFigureTexts), std::end(kServingFigureTexts)}};
    for (const auto& ofKind : kLatencyMetricTexts)
        texts.figures.insert(texts.figures.end(), std::begin(ofKind), std::end(ofKind));
    return texts;
}

}  // namespace loom
