#include "core/features/streams/streaming_settings.h"

#include <bit>

#include "core/base/param_defs.h"
#include "core/io/archive/run_schema.h"

namespace loom {

namespace {

// The defaults of AutoScalerOptions in flink-kubernetes-operator.
constexpr StreamScalingPolicy kFlinkScalingPolicy{.window = 900,
                                                  .stabilisation = 300,
                                                  .utilisation = 0.7,
                                                  .boundary = 0.3,
                                                  .catchUp = 1800,
                                                  .scaleDownDelay = 3600,
                                                  .maxScaleDown = 0.6,
                                                  .backlog = 300,
                                                  .usesBusiest = true};
constexpr std::uint32_t kFlinkMaxParallelism = 200;

void readSlotSharingSettings(const Params& params, ModelRevision revision, StreamingSettings& settings) {
    if (revision <= ModelRevision::version18) {
        settings.execution.ignoresSpeed = true;
        return;
    }
    settings.execution = {.sharesSlots = params.boolean("slotSharing"), .bufferTimeout = params.number("bufferTimeout")};
    settings.keyGroups = params.optionalCount("keyGroups");
    settings.checkpointTimeout = params.number("checkpointTimeout");
    settings.tolerableFailedCheckpoints = params.count("tolerableFailedCheckpoints");
    settings.detectsIsolation = true;
}

}  // namespace

// The default is that of computeDefaultMaxParallelism in Flink's KeyGroupRangeAssignment.
std::uint32_t StreamingSettings::keyGroupsFor(std::uint32_t parallelism) const {
    return keyGroups.value_or(std::max(128U, std::bit_ceil(parallelism + parallelism / 2)));
}

std::uint32_t StreamingSettings::mostSubtasksOf(const StreamOperator& op) const {
    if (!op.keys || !keyGroups) return kMaxStreamParallelism;
    return std::min(kMaxStreamParallelism, *keyGroups > 0 ? *keyGroups : *op.keys);
}

RegistryEntry streamingEntry() {
    const auto span = [](const char* name, const char* value, double least, const char* help) {
        return quantityParam(name, value, Dimension::time, least, 1e6, help);
    };
    return {
        "streaming",
        "Stream operators with backpressure, checkpoints and rescaling, as in Flink",
        "Carbone et al., VLDB 2017; Kalavri et al., OSDI 2018; Apache Flink",
        {span("checkpointInterval", "1min", 0, "time between checkpoints (assumed); with 0 a failure replays the whole stream"),
         span("checkpointPause", "0", 0, "time for which each checkpoint stops all operators"),
         quantityParam("stateBandwidth", "100MBps", Dimension::bandwidth, 1, 1e15,
                       "rate at which each node writes and reads checkpoints (assumed)"),
         span("timeout", "50s", 0, "silence after which a node is dead: heartbeat.timeout"),
         span("restart", "10s", 0, "time to restart or rescale the job, without reading its state (assumed)"),
         span("resourceTimeout", "1h", 1e-3, "time without enough cores after which the job fails (assumed)"),
         integerParam("maxRestarts", "1000", 0, 50'000, "the number of failures that the job survives"),
         booleanParam("adaptive", true, "while cores are missing, the job runs with fewer subtasks instead of waiting"),
         choiceParam("autoscaler", {"none", "ds2", "flink"},
                     "ds2 sets the parallelism by true processing rates; flink adds headroom, catching up and delays"),
         integerParam("maxParallelism", "", 1, kMaxStreamParallelism,
                      "the most subtasks that are chosen for an operator; unset: 4096, with flink 200"),
         span("window", "", 1e-3, "time over which the autoscaler measures; unset: 1 min, with flink 15 min"),
         span("stabilisation", "", 0, "time after a start before it measures; unset: 0, with flink 5 min"),
         numberParam("utilisation", "", 0.01, 1, "target utilisation of the subtasks; unset: 1, with flink 0.7"),
         numberParam("boundary", "", 0, 1, "deviation from that target which is tolerated; unset: 0, with flink 0.3"),
         span("catchUp", "", 0, "time in which the lag should be cleared; unset: the lag is ignored, with flink 30 min"),
         span("scaleDownDelay", "", 0, "time for which fewer subtasks must have been enough; unset: 0, with flink 1 h"),
         booleanParam("slotSharing", true, "a slot holds one subtask of every operator; otherwise each subtask takes a core")
             .since(kWithSlotSharing),
         integerParam(
             "keyGroups", "", 0, 32'768,
             "groups into which keys are hashed: pipeline.max-parallelism; unset: at least 128; 0: keys are dealt out in turn")
             .since(kWithSlotSharing),
         span("bufferTimeout", "100ms", 0, "longest wait of an event in a network buffer: execution.buffer-timeout")
             .since(kWithSlotSharing),
         span("checkpointTimeout", "10min", 1e-3, "time after which a checkpoint expires: execution.checkpointing.timeout")
             .since(kWithSlotSharing),
         integerParam("tolerableFailedCheckpoints", "0", 0, 1e9, "checkpoints that may expire in a row before the job restarts")
             .since(kWithSlotSharing)}};
}

StreamingSettings streamingSettings(const Params& params, ModelRevision revision, Messages& warnings) {
    const bool isFlink = params.text("autoscaler") == "flink";
    StreamingSettings settings{
        .checkpointInterval = params.number("checkpointInterval"),
        .checkpointPause = params.number("checkpointPause"),
        .stateBandwidth = params.number("stateBandwidth"),
        .timeout = params.number("timeout"),
        .restart = params.number("restart"),
        .resourceTimeout = params.number("resourceTimeout"),
        .maxRestarts = params.count("maxRestarts"),
        .maxParallelism = params.optionalCount("maxParallelism").value_or(isFlink ? kFlinkMaxParallelism : kMaxStreamParallelism),
        .isAdaptive = params.boolean("adaptive"),
        .autoscales = params.text("autoscaler") != "none",
        .scaling = isFlink ? kFlinkScalingPolicy : StreamScalingPolicy()};
    if (settings.checkpointPause > 0 && settings.checkpointInterval == 0 && !settings.autoscales)
        warnings.push_back(Message("streaming: with a `checkpointInterval` of 0, `checkpointPause` applies only to rescaling"));
    const auto read = [&](const char* name, double& value) {
        value = params.numberOr(name, value);
        if (params.has(name) && !settings.autoscales)
            warnings.push_back(
                Message("streaming: `%1` has no effect without an `autoscaler`", {name}).tagged(MessageTag::unusedSetting));
    };
    StreamScalingPolicy& policy = settings.scaling;
    read("window", policy.window);
    read("stabilisation", policy.stabilisation);
    read("utilisation", policy.utilisation);
    read("boundary", policy.boundary);
    read("catchUp", policy.catchUp);
    read("scaleDownDelay", policy.scaleDownDelay);
    policy.restart = settings.restart;
    readSlotSharingSettings(params, revision, settings);
    return settings;
}

}  // namespace loom
