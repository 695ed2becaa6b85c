#include "core/features/training/data_parallel/data_parallel_settings.h"

#include <algorithm>
#include <string>
#include <vector>

#include "core/base/param_defs.h"

namespace loom {

namespace {

std::vector<std::string> gradientAlgorithmNames() {
    std::vector<std::string> names{collectiveNamesOf(CollectiveAlgorithm::automatic).name};
    for (const CollectiveAlgorithm each : algorithmsOf(CollectiveKind::allReduce))
        names.emplace_back(collectiveNamesOf(each).name);
    return names;
}

// The sizes of buckets are kDefaultFirstBucketBytes and kDefaultBucketBytesCap of PyTorch's c10d/reducer.hpp.
std::vector<ParamDef> dataParallelParams(const std::vector<ParamDef>& own) {
    std::vector<ParamDef> all{
        integerParam("workers", "", 1, kMaxDataParallelWorkers,
                     "number of workers, each with one core or GPU; unset: one per node, at most one per sample of the batch")};
    const std::vector<ParamDef> shared{
        choiceParam("buckets", {"size", "single", "layer"},
                    "gradients travel in buckets of a size, all in a single one, or layer by layer"),
        quantityParam("bucket", "25MiB", Dimension::bytes, 1, 1e15, "the size of a bucket: bucket_cap_mb"),
        quantityParam("firstBucket", "1MiB", Dimension::bytes, 1, 1e15, "the size of the first bucket of a step"),
        booleanParam("overlap", true, "a bucket travels as soon as the backward pass has filled it"),
        integerParam("accumulate", "", 1, 1e6, "passes of a worker in a step; unset: 1, of a transformer one for each sequence"),
        numberParam("compression", "1", 1, 1e6, "compression ratio of gradients; it does not change what is learnt"),
        quantityParam("codecRate", "", Dimension::bandwidth, 1, 1e18,
                      "rate at which gradients are compressed and expanded again; unset: it takes no time"),
        integerParam("slowWorkers", "0", 0, kMaxDataParallelWorkers,
                     "number of workers, counted from the last, that are always slow")
            .injectsFault(),
        numberParam("slowFactor", "4", 1, 1e6, "slowdown factor of the slow workers"),
        numberParam("speedSpread", "0", 0, 3, "sigma of a lognormal factor that each worker's computing always has"),
        numberParam("stragglerChance", "0", 0, 1, "probability that a worker straggles in a step").injectsFault(),
        numberParam("stragglerFactor", "5", 1, 1e6, "slowdown factor of a straggling worker"),
        integerParam("simulate", "", 1, 1e9,
                     "steps that are simulated before any is repeated; unset: about 10,000 flows' worth")};
    for (const std::vector<ParamDef>& part : {own, shared, gangParams(kDataParallelGang)})
        all.insert(all.end(), part.begin(), part.end());
    return all;
}

DataParallelSettings sharedDataParallelSettings(const char* system, const Params& params) {
    return {.system = system,
            .workers = params.optionalCount("workers"),
            .passes = params.optionalCount("accumulate"),
            .simulatedSteps = params.optionalCount("simulate"),
            .bucketing = params.choice<Bucketing>("buckets"),
            .firstBucket = params.number("firstBucket"),
            .bucket = params.number("bucket"),
            .overlaps = params.boolean("overlap"),
            .compression = params.number("compression"),
            .codecRate = params.numberOr("codecRate", 0),
            .stragglers = {params.count("slowWorkers"), params.number("slowFactor"), params.number("speedSpread"),
                           params.number("stragglerChance"), params.number("stragglerFactor")}};
}

}  // namespace

RegistryEntry ddpEntry() {
    return {"ddp", "Data-parallel training that all-reduces buckets of gradients beside the backward pass",
            "Li et al., VLDB 2020; Rajbhandari et al., SC 2020; Zhao et al., VLDB 2023",
            dataParallelParams(
                {choiceParam("algorithm", gradientAlgorithmNames(), "the all-reduce algorithm, unless the library chooses it"),
                 choiceParam("library", collectiveNamesOf(CollectiveLibrary::nccl).name, collectiveLibraryNames(),
                             "the library whose table chooses the algorithms of collectives"),
                 integerParam("zero", "", 0, 3,
                              "ZeRO: 1 shards the optimiser, 2 also the gradients, 3 (FSDP) also the weights; unset: the least "
                              "that fits"),
                 integerParam("minWorkers", "", 1, kMaxDataParallelWorkers,
                              "elastic training: the fewest workers that continue after an interruption; unset: all")})};
}

RegistryEntry parameterServerEntry() {
    return {
        "parameter-server", "Data-parallel training in which workers pull weights from servers and push gradients to them",
        "Li et al., OSDI 2014; Ho et al., NIPS 2013; Chen et al. 2016",
        dataParallelParams(
            {choiceParam("consistency", {"sync", "stale", "async"},
                         "sync: one update of all gradients; async: each is applied as it comes; stale: that, within `slack`"),
             integerParam("slack", "3", 0, 1e6, "with stale: steps that a worker may be ahead of the slowest"),
             integerParam("backups", "0", 0, kMaxDataParallelWorkers,
                          "with sync: number of backup workers; a step does not wait for that many of the slowest"),
             choiceParam("damping", {"none", "workers", "staleness"},
                         "with stale and async: the rate is divided by nothing, by the workers, or by 1 + the staleness"),
             integerParam("shards", "", 1, kMaxDataParallelWorkers,
                          "equal parts of the weights; unset: one per machine, or if dedicated one for four machines"),
             booleanParam("dedicated", false, "each shard has a machine of its own; else they are on those of the workers"),
             booleanParam("aggregate", true,
                          "with sync and no backups: the workers of a machine pull once and add their gradients first")})};
}

Result<DataParallelSettings> ddpSettings(const Params& params) {
    DataParallelSettings settings = sharedDataParallelSettings("ddp", params);
    settings.algorithm = *parseCollectiveAlgorithm(params.text("algorithm"));
    settings.library = params.choice<CollectiveLibrary>("library");
    settings.zero = params.optionalCount("zero");
    settings.leastWorkers = params.optionalCount("minWorkers").value_or(0);
    return settings;
}

Result<DataParallelSettings> parameterServerSettings(const Params& params) {
    DataParallelSettings settings = sharedDataParallelSettings("parameter-server", params);
    ServerSettings& servers = settings.servers.emplace();
    servers.shards = params.optionalCount("shards");
    servers.dedicated = params.boolean("dedicated");
    servers.consistency = params.choice<Consistency>("consistency");
    servers.slack = params.count("slack");
    servers.backups = params.count("backups");
    servers.damping = params.choice<RateDamping>("damping");
    servers.aggregates = params.boolean("aggregate") && settings.isSynchronous() && servers.backups == 0;
    if (servers.backups > 0 && !settings.isSynchronous())
        return settings.refusal(Message("`backups` need consistency=sync: otherwise no step waits for all workers"));
    return settings;
}

}  // namespace loom
