#include "core/features/streams/streaming_messages.h"

namespace loom {

namespace {

// In the order of StreamingRule.
constexpr RuleText kStreamingRuleTexts[] = {
    {Text("%task runs on %node, the next node with a free core. Its operator has a parallelism of %1."), {kAsNumber}},
    {Text("%task waits for a core: the job wants %1, and the cluster has %2."), {kAsNumber, kAsNumber}},
    {Text("%task is not needed: its operator ends with a parallelism of %1."), {kAsNumber}},
    {Text("%named processes %2 events a second with a parallelism of %1. Its utilisation is %3, and %4 at its busiest subtask; "
          "its "
          "backpressure is %5, and %6 events wait."),
     {kAsNumber, kAsNumber, kAsNumber, kAsNumber, kAsNumber, kAsNumber}},
    {Text("A checkpoint of the first %1 events is complete after %2."),
     {kAsNumber, kAsTime},
     Noun::number,
     {"checkpoints", Text("checkpoints"), MeasureUnit::number, Better::neither}},
    {Text("The whole job restarts, because %task has failed on %node."),
     {},
     Noun::number,
     {"restarts", Text("restarts"), MeasureUnit::number, Better::less}},
    {Text("The job restarts to change its subtasks: it had %1 and gets %2."),
     {kAsNumber, kAsNumber},
     Noun::number,
     {"rescalings", Text("rescalings"), MeasureUnit::number, Better::less}},
    {Text("The sources rewind to the checkpoint after event %1, so %2 events are replayed."), {kAsNumber, kAsNumber}},
    {Text("The job resumes with a lag of %1 events. It can process %2 a second, and %3 arrive."),
     {kAsNumber, kAsNumber, kAsNumber}},
    {Text("The job has caught up: no event waits at its sources.")},
    {Text(
         "The autoscaler changes the parallelism of %named from %1 to %2: its true processing rate is %3 events a second, and it "
         "needs %4."),
     {kAsNumber, kAsNumber, kAsNumber, kAsNumber}},
    {Text("%task is on %node, the next node with a free core. The operators share slots, so the job needs %1."), {kAsNumber}},
    {Text("%task is not needed: the job ends with a highest parallelism of %1."), {kAsNumber}},
    {Text("A checkpoint expires, because it is not complete after %1."),
     {kAsTime},
     Noun::number,
     {"expiredCheckpoints", Text("checkpoints expired"), MeasureUnit::number, Better::less}},
    {Text("The whole job restarts, because more checkpoints have expired in a row than it tolerates."),
     {},
     Noun::number,
     {"restarts", Text("restarts"), MeasureUnit::number, Better::less}},
};
static_assert(std::size(kStreamingRuleTexts) == static_cast<std::size_t>(StreamingRule::failedByCheckpoints) + 1);

// In the order of StreamingGauge.
constexpr GaugeText kStreamingGaugeTexts[kStreamingGauges] = {
    {{"lag", Text("lag in events")}},
    {{"inputRate", Text("events arriving per second")}},
    {{"readRate", Text("events read per second")}},
    {{"latency", Text("end-to-end latency")}, kAsTime},
    {{"subtasks", Text("subtasks")}, kAsNumber, false, {"maxSubtasks", Text("most subtasks"), MeasureUnit::number, Better::less}},
    {{"events", Text("events arrived")}},
    {{"eventsRead", Text("events read")}},
    {{"maxLag", Text("largest lag")}},
    {{"finalLag", Text("lag when the input ends")}},
    {{"meanLag", Text("mean lag")}},
    {{"meanInSystem", Text("mean events in the system")}},
    {{"meanLatency", Text("mean latency")}, kAsTime},
    {{"p50Latency", Text("median latency")}, kAsTime},
    {{"p95Latency", Text("latency, 95th percentile")}, kAsTime},
    {{"p99Latency", Text("latency, 99th percentile")}, kAsTime},
    {{"maxLatency", Text("longest latency")}, kAsTime},
};

constexpr MeasureDef kStreamingFigureTexts[] = {
    {"throughput", Text("throughput"), MeasureUnit::perSecond, Better::more},
    {"capacity", Text("bottleneck rate"), MeasureUnit::perSecond, Better::more},
    {"backpressure", Text("time under backpressure"), MeasureUnit::share, Better::less},
    {"meanSubtasks", Text("mean subtasks"), MeasureUnit::number, Better::less},
    {"checkpointTime", Text("longest checkpoint"), MeasureUnit::seconds, Better::less},
    {"replayedEvents", Text("events replayed"), MeasureUnit::number, Better::less},
    {"downtime", Text("time spent restarting"), MeasureUnit::seconds, Better::less},
    {"catchUpTime", Text("longest time to catch up"), MeasureUnit::seconds, Better::less},
    {"crashCatchUpTime", Text("time to catch up after a typical crash"), MeasureUnit::seconds, Better::less},
};

}  // namespace

SystemTexts streamingTexts() {
    SystemTexts texts{Text("operator"),
                      {std::begin(kStreamingRuleTexts), std::end(kStreamingRuleTexts)},
                      {std::begin(kStreamingGaugeTexts), std::end(kStreamingGaugeTexts)},
                      {std::begin(kStreamingFigureTexts), std::end(kStreamingFigureTexts)}};
    for (const GaugeText& gauge : kStreamingGaugeTexts) {
        // All other gauges measure lag, latency or resources.
        const std::string_view name = gauge.words.name;
        const Better better = name == "events" || name == "inputRate"      ? Better::neither
                              : name == "eventsRead" || name == "readRate" ? Better::more
                                                                           : Better::less;
        texts.figures.push_back({gauge.words.name, gauge.words.title,
                                 gauge.dimension == kAsTime ? MeasureUnit::seconds : MeasureUnit::number, better});
    }
    return texts;
}

}  // namespace loom
