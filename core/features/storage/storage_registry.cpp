#include "core/features/storage/storage_registry.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/base/param_defs.h"
#include "core/features/storage/block_placement.h"
#include "core/features/storage/object_store_settings.h"

namespace loom {

namespace {

constexpr double kLongestStoreTime = 1e9;  // s

ParamDef storeTimeParam(std::string_view name, std::string_view value, double low, std::string_view help) {
    return quantityParam(name, value, Dimension::time, low, kLongestStoreTime, help);
}

// Defaults are Hadoop's (DFSConfigKeys.java), but for capacity, timeout, failover and decode.
std::vector<ParamDef> fileSystemParams() {
    return {
        integerParam("replicas", "3", 1, Redundancy::kMaxUnits, "replicas of a block"),
        choiceParam("code", {"none", "rs"}, "rs: a Reed-Solomon erasure code instead of replicas"),
        integerParam("data", "6", 2, Redundancy::kMaxUnits - 1, "data units of the erasure code"),
        integerParam("parity", "3", 1, Redundancy::kMaxUnits - 2, "parity units of the erasure code"),
        textParam("placement", "rack", "where replicas go: rack, spread, random, window[size=N] or copysets[scatter=N]"),
        quantityParam("block", "128MiB", Dimension::bytes, 1, 1e15, "size of a block, or of one unit of a code, B"),
        quantityParam("packet", "64KiB", Dimension::bytes, 1, 1e15, "packet size of the write pipeline, B"),
        quantityParam("capacity", "0", Dimension::bytes, 0, 1e21, "storage capacity of a node, B; 0 = unlimited"),
        storeTimeParam("heartbeat", "3s", 0, "time between two heartbeats of a node, s"),
        storeTimeParam("recheck", "300s", 0, "time between two searches for dead nodes, s"),
        storeTimeParam("stale", "30s", 0, "silence after which clients avoid a node, s"),
        storeTimeParam("dead", "", 0, "silence after which a node's blocks are re-replicated, s; else 2 recheck + 10 heartbeat"),
        storeTimeParam("timeout", "0", 0, "time that a client loses on a node that is down and not yet stale, s"),
        choiceParam("crash", {"keeps", "wipes"}, "whether a node that is repaired still has its blocks"),
        storeTimeParam("failover", "30s", 0, "failover time of the name server, s"),
        storeTimeParam("interval", "3s", 1e-3, "time between two rounds of repairs, s"),
        integerParam("work", "2", 0, 1e6, "repairs begun in a round, for each live node; 0 = nothing is repaired"),
        integerParam("streams", "2", 1, 1e4, "repairs that a node sends at once"),
        integerParam("hardStreams", "4", 1, 1e4, "repairs that a node sends at once for blocks that one more failure would lose"),
        quantityParam("rate", "0", Dimension::bandwidth, 0, 1e18,
                      "maximum bandwidth of one stream of a repair, B/s; 0 = unlimited"),
        storeTimeParam("retry", "300s", 1e-3, "time from ordering a repair to its retry if it fails, s"),
        quantityParam("decode", "2GBps", Dimension::bandwidth, 1, 1e18, "how fast a node decodes the units it has read, B/s"),
        booleanParam("checksums", true, "a corrupt replica is found when it is read or scanned; else it is served and copied"),
        storeTimeParam("scan", "21d", 0, "time in which a node verifies all its blocks, s; 0 = never"),
        booleanParam("balancer", false, "move blocks from full nodes to empty ones"),
        quantityParam("threshold", "10%", Dimension::number, 1e-4, 1,
                      "how far from the mean a node may be, as a share of its capacity, or of the mean where that is unlimited"),
        quantityParam("balanceRate", "10MiBps", Dimension::bandwidth, 1, 1e18, "bandwidth of a node for the balancer, B/s"),
    };
}

Status readRedundancy(const Spec& written, const Params& params, FileSystemSettings& settings) {
    const bool coded = params.text("code") == "rs";
    if (coded && written.find("replicas") != nullptr) return failure("a code takes the place of 'replicas'; give one of the two");
    if (!coded && (written.find("data") != nullptr || written.find("parity") != nullptr))
        return failure("'data' and 'parity' need an erasure code; add code=rs");
    settings.needed = coded ? static_cast<std::uint32_t>(params.integer("data")) : 1;
    settings.width = static_cast<std::uint32_t>(coded ? settings.needed + params.integer("parity") : params.integer("replicas"));
    if (settings.width > Redundancy::kMaxUnits)
        return failure("the code has %1 units; at most %2 are accepted", {settings.width, Redundancy::kMaxUnits});
    Result<Spec> placement = parseSpec(params.text("placement"));
    if (placement) placement = asRegistered(*placement, blockPlacementRegistry(), Message("placement"));
    if (!placement) return placement.error();
    settings.placement = std::move(*placement);
    return Done{};
}

}  // namespace

const std::vector<RegistryEntry>& storageRegistry() {
    static const std::vector<RegistryEntry> table{
        {kFileSystemName, "a file system on the nodes' disks: replicated or erasure-coded blocks, repaired after failures",
         "Shvachko et al., The Hadoop Distributed File System, 2010", fileSystemParams()},
        objectStoreEntry(),
    };
    return table;
}

Result<FileSystemSettings> fileSystemSettings(const Spec& written, const Params& params) {
    FileSystemSettings settings;
    if (const Status status = readRedundancy(written, params, settings); !status) return status.error();
    const auto time = [&](const char* name) { return Time::fromSeconds(params.number(name)); };
    const auto count = [&](const char* name) { return static_cast<std::uint32_t>(params.integer(name)); };
    settings.block = params.number("block");
    settings.packet = params.number("packet");
    if (params.number("capacity") > 0) settings.capacity = params.number("capacity");
    settings.dead =
        params.has("dead") ? time("dead") : Time::fromSeconds(2 * params.number("recheck") + 10 * params.number("heartbeat"));
    settings.stale = std::min(time("stale"), settings.dead);
    settings.timeout = time("timeout");
    settings.failover = time("failover");
    settings.crashWipes = params.text("crash") == "wipes";
    settings.interval = time("interval");
    settings.work = count("work");
    settings.streams = count("streams");
    settings.hardStreams = std::max(settings.streams, count("hardStreams"));
    settings.rate = params.number("rate");
    settings.retry = time("retry");
    settings.decode = params.number("decode");
    settings.checksums = params.boolean("checksums");
    settings.scan = time("scan");
    settings.balancer = params.boolean("balancer");
    settings.threshold = params.number("threshold");
    settings.balanceRate = params.number("balanceRate");
    return settings;
}

}  // namespace loom
