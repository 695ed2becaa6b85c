#include "core/features/pregel/system/pregel_settings.h"

#include <algorithm>
#include <string>
#include <vector>

#include "core/base/param_defs.h"
#include "core/systems/stated_times.h"

namespace loom {

namespace {

struct PregelPreset {
    double vertexTime = 0, messageTime = 0;  // s; 0: by the job's work
    double barrier = 0.005;                  // s; assumed
    double timeout = 10;                     // s; assumed
    bool overlaps = false, loads = true, restarts = true, squaresWorkers = false;
};

// Malewicz et al., SIGMOD 2010, figure 7: shortest paths on a binary tree of 1e9 vertices take 174 s on 50 workers and 17.3 s on
// 800, without building the graph. T = A / workers + C through both points gives the time of a vertex and, over 31 supersteps,
// that of a barrier. A vertex is active twice and reads one message, which is assumed to cost half as much as being active.
PregelPreset pregelPaperPreset() {
    constexpr double kWorkerSeconds = (174 - 17.3) / (1.0 / 50 - 1.0 / 800);
    constexpr double kMessageTime = kWorkerSeconds / 1e9 / 5;
    return {.vertexTime = 2 * kMessageTime,
            .messageTime = kMessageTime,
            .barrier = (174 - kWorkerSeconds / 50) / 31,
            .overlaps = true,
            .loads = false};
}

// Apache Giraph 1: GiraphConstants (zkSessionMsecTimeout, masterPartitionCountMultiplier), PartitionUtils.computePartitionCount,
// and BspServiceMaster.getLastGoodCheckpoint, which fails the job where there is none.
PregelPreset giraphPreset() { return {.timeout = 60, .overlaps = true, .restarts = false, .squaresWorkers = true}; }

PregelPreset pregelPresetOf(const std::string& version) {
    if (version == "2010") return pregelPaperPreset();
    return version == "giraph" ? giraphPreset() : PregelPreset{};
}

Status settlePregelScheme(const Params& params, const PregelPreset& preset, const VertexJob& job, const Platform& platform,
                          PregelSettings& settings) {
    std::int64_t room = 0;
    for (std::size_t node = 0; node < platform.nodeCount(); ++node) room += platform.node(NodeId(node)).cores / settings.threads;
    if (room == 0) return failure("pregel: no node has the %1 cores that `threads` asks for", {settings.threads});
    const std::int64_t given = params.has("partitions") ? params.integer("partitions") : job.partitions;
    const std::int64_t workers =
        params.has("workers") ? params.integer("workers") : std::min<std::int64_t>(room, given > 0 ? given : kMaxPartitions);
    if (workers > room) return failure("pregel: %1 workers do not fit: the cluster has the cores for %2", {workers, room});
    if (given > 0 && given < workers)
        return failure("pregel: %1 workers need at least as many partitions, not %2", {workers, given});
    const std::int64_t each = std::max<std::int64_t>(settings.threads, preset.squaresWorkers ? workers : 1);
    const std::int64_t partitions = given > 0 ? given : workers * std::min(each, kMaxPartitions / workers);
    settings.scheme = {params.choice<PartitionRule>("partitioner"), static_cast<std::uint32_t>(partitions),
                       static_cast<std::uint32_t>(workers), params.boolean("combiner")};
    return Done{};
}

}  // namespace

RegistryEntry pregelEntry() {
    const std::vector<std::string> byVersion{"version", "true", "false"};
    const auto time = [](const char* name, double least, double most, const char* help) {
        return quantityParam(name, "", Dimension::time, least, most, help);
    };
    return {
        "pregel",
        "Vertex programs in supersteps, with a barrier after each",
        "Malewicz et al., SIGMOD 2010; Valiant, CACM 1990; Apache Giraph",
        {choiceParam(
             "version", {"bsp", "2010", "giraph"},
             "preset: bsp is the textbook's model, 2010 has the times of the paper's cluster, giraph the defaults of Giraph 1"),
         integerParam("workers", "", 1, kMaxPartitions, "giraph.maxWorkers; unset: as many as the cores hold"),
         integerParam("threads", "1", 1, 4096,
                      "cores of a worker, each taking one partition at a time: giraph.numComputeThreads"),
         integerParam("partitions", "", 1, kMaxPartitions,
                      "giraph.userPartitionCount; unset: one per thread, with giraph workers squared"),
         choiceParam("partitioner", {"hash", "range", "balanced", "greedy"},
                     "hash: id mod partitions; range: consecutive ids; balanced: equal sums of degrees; greedy: that, with few "
                     "cut edges"),
         booleanParam("combiner", false, "a worker merges its messages for one vertex: giraph.messageCombinerClass"),
         choiceParam("overlap", byVersion, "messages travel while workers compute; by version: not with bsp"),
         time("barrier", 0, 1e6, "time of a barrier with its aggregators; unset: 5 ms, with 2010 221 ms"),
         time("vertexTime", 0, 1e6, "time per active vertex on a core of 1 Gflop/s; unset: by the job's work, with 2010 3.34 us"),
         time("messageTime", 0, 1e6,
              "time to read a message on a core of 1 Gflop/s; unset: by the job's work, with 2010 1.67 us"),
         choiceParam("load", byVersion, "the graph is read and sent to its workers first; by version: not with 2010"),
         integerParam("checkpointEvery", "0", 0, kMaxSupersteps,
                      "supersteps between checkpoints, 0 for none: giraph.checkpointFrequency"),
         choiceParam("checkpointRule", {"supersteps", "young", "daly"},
                     "young, daly: checkpoints follow that interval in place of checkpointEvery"),
         time("mtbf", 1e-3, 1e12, "mean time between failures of the whole job, for young and daly; unset: by the failure plan"),
         integerParam("replicas", "3", 1, 16, "replicas of the input and of checkpoints: dfs.replication"),
         choiceParam("recovery", {"basic", "confined"},
                     "basic: all go back; confined: only lost partitions, fed from logs of messages"),
         choiceParam("restart", byVersion,
                     "without a checkpoint the job begins again, else it fails; by version: not with giraph"),
         time("timeout", 1e-3, 1e6,
              "silence after which a worker is dead: giraph.zkSessionMsecTimeout; unset: 10 s, with giraph 60 s"),
         integerParam("maxRecoveries", "1000", 0, 50'000, "the number of failures that the job survives")}};
}

Result<PregelSettings> pregelSettings(const SystemInput& input, const VertexJob& job, SystemPlan& plan) {
    const Params& params = input.params;
    const Platform& platform = input.platform;
    const PregelPreset preset = pregelPresetOf(params.text("version"));
    const auto flag = [&](const char* name, bool usual) {
        return params.text(name) == "version" ? usual : params.text(name) == "true";
    };
    PregelSettings settings;
    settings.threads = params.count("threads");
    if (const Status settled = settlePregelScheme(params, preset, job, platform, settings); !settled) return settled.error();
    double factor = 1;
    for (std::size_t node = 0; node < platform.nodeCount(); ++node) {
        const NodeInfo& info = platform.node(NodeId(node));
        if (info.cores < settings.threads || info.speed <= settings.fastestSpeed) continue;
        settings.fastestSpeed = info.speed;
        factor = statedTimeFactor(info);
    }
    if (params.has("vertexTime") || params.has("messageTime") || preset.vertexTime + preset.messageTime > 0)
        factor = timeFactorInForce(factor, input.setting, plan);
    const auto timeOf = [&](const char* name, double usual, double work) {
        return params.has(name) || usual > 0 ? params.numberOr(name, usual) * factor : work / settings.fastestSpeed;
    };
    settings.vertexTime = timeOf("vertexTime", preset.vertexTime, job.vertexWork);
    settings.messageTime = timeOf("messageTime", preset.messageTime, job.messageWork);
    settings.edgeTime = job.edgeWork / settings.fastestSpeed;
    settings.barrier = params.numberOr("barrier", preset.barrier);
    settings.overlaps = flag("overlap", preset.overlaps);
    settings.loads = flag("load", preset.loads);
    settings.checkpointRule = params.choice<PregelCheckpointRule>("checkpointRule");
    settings.checkpointEvery = params.count("checkpointEvery");
    if (settings.checkpointEvery > 0 && settings.checkpointRule != PregelCheckpointRule::supersteps)
        return failure("pregel: give checkpointEvery or checkpointRule, not both");
    settings.mtbf = params.numberOr("mtbf", 0);
    settings.replicas = params.count("replicas");
    settings.confined = params.text("recovery") == "confined";
    settings.restarts = flag("restart", preset.restarts);
    settings.timeout = params.numberOr("timeout", preset.timeout);
    settings.maxRecoveries = params.count("maxRecoveries");
    return settings;
}

}  // namespace loom
