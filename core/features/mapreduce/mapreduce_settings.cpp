#include "core/features/mapreduce/mapreduce_settings.h"

#include <algorithm>
#include <array>
#include <string>

#include "core/base/param_defs.h"
#include "core/base/ranges.h"
#include "core/model/platform/computing_nodes.h"

namespace loom {

namespace {

constexpr double kMapReduceMiB = 1024.0 * 1024;
constexpr double kMapReduceDay = 86'400;
// yarn.scheduler.capacity.node-locality-delay: heartbeats of any nodes that a job lets pass for a local one.
constexpr int kYarnMissedOffers = 40;

using MapReduceByVersion = std::array<double, 5>;  // hadoop3, hadoop2, hadoop1, google, ideal

struct MapReduceCount {
    const char* name;
    std::uint32_t MapReduceSettings::*member;
    double low, high;
    MapReduceByVersion preset;
    const char* help;
};

struct MapReduceAmount {
    const char* name;
    double MapReduceSettings::*member;
    Dimension dimension;
    double low, high;
    MapReduceByVersion preset;
    const char* help;
};

// Hadoop's values are those of its mapred-default.xml and hdfs-default.xml, Google's those of Dean, Ghemawat 2004.
// resources/manual/explanations/mapreduce.md says which have no such source.
constexpr MapReduceCount kMapReduceCounts[] = {
    {"mapSlots",
     &MapReduceSettings::mapSlots,
     0,
     1e6,
     {0, 0, 2, 1, 0},
     "maps that a node runs at once; 0 = one per core (mapred.tasktracker.map.tasks.maximum); unset: by version"},
    {"reduceSlots",
     &MapReduceSettings::reduceSlots,
     0,
     1e6,
     {0, 0, 2, 1, 0},
     "reduces that a node runs at once; 0 = one per core (mapred.tasktracker.reduce.tasks.maximum); unset: by version"},
    {"parallelCopies",
     &MapReduceSettings::parallelCopies,
     0,
     1e6,
     {5, 5, 5, 5, 0},
     "nodes that a reduce fetches from at once; 0 = all (mapreduce.reduce.shuffle.parallelcopies); unset: by version"},
    {"mergeFactor",
     &MapReduceSettings::mergeFactor,
     2,
     1e6,
     {10, 10, 10, 10, 10},
     "sorted runs that are merged at once (mapreduce.task.io.sort.factor)"},
    {"replicas",
     &MapReduceSettings::replicas,
     1,
     16,
     {3, 3, 3, 3, 3},
     "replicas of a file for which the job names no number (dfs.replication)"},
    {"maxAttempts",
     &MapReduceSettings::maxAttempts,
     1,
     1000,
     {4, 4, 4, 4, 4},
     "failed attempts of one task that end its job (mapreduce.map.maxattempts)"},
    {"fetchFailures",
     &MapReduceSettings::fetchFailures,
     0,
     1000,
     {3, 3, 3, 0, 0},
     "failed fetches after which map outputs count as lost; 0 = never "
     "(mapreduce.reduce.shuffle.max-fetch-failures-notifications); unset: by version"},
    {"nodeFailures",
     &MapReduceSettings::nodeFailures,
     0,
     1000,
     {3, 3, 4, 0, 0},
     "failed attempts after which a job blacklists a node; 0 = never (mapreduce.job.maxtaskfailures.per.tracker); unset: by "
     "version"},
    {"masterAttempts",
     &MapReduceSettings::masterAttempts,
     1,
     1000,
     {2, 2, 1, 1, 1},
     "attempts of the master (mapreduce.am.max-attempts); unset: by version"},
};

constexpr MapReduceAmount kMapReduceAmounts[] = {
    {"jobStartup",
     &MapReduceSettings::jobStartup,
     Dimension::time,
     0,
     kMapReduceDay,
     {10, 10, 20, 40, 0},
     "from the submission of a job until its first task may begin, s; unset: by version"},
    {"workerRamp",
     &MapReduceSettings::workerRamp,
     Dimension::time,
     0,
     kMapReduceDay,
     {0, 0, 0, 60, 0},
     "time after that over which the nodes join a job, s; unset: by version"},
    {"taskStartup",
     &MapReduceSettings::taskStartup,
     Dimension::time,
     0,
     kMapReduceDay,
     {1, 1, 1, 0, 0},
     "time to launch an attempt, s; unset: by version"},
    {"heartbeat",
     &MapReduceSettings::heartbeat,
     Dimension::time,
     0,
     kMapReduceDay,
     {1, 1, 3, 0, 0},
     "time between two requests of a node for tasks, s; 0 = free slots are filled at once "
     "(yarn.resourcemanager.nodemanagers.heartbeat-interval-ms); unset: by version"},
    {"slowStart",
     &MapReduceSettings::slowStart,
     Dimension::number,
     0,
     1,
     {0.05, 0.05, 0.05, 0, 1},
     "share of the maps that must be done before a reduce begins (mapreduce.job.reduce.slowstart.completedmaps); unset: by "
     "version"},
    {"reduceRampUp",
     &MapReduceSettings::reduceRampUp,
     Dimension::number,
     0,
     1,
     {0.5, 0.5, 0.5, 0.5, 0.5},
     "share of the cores that reduces may take from waiting maps (yarn.app.mapreduce.am.job.reduce.rampup.limit)"},
    {"fetchRate",
     &MapReduceSettings::fetchRate,
     Dimension::bandwidth,
     0,
     1e18,
     {0, 0, 0, 0, 0},
     "highest rate at which one reduce fetches from other nodes, B/s; 0 = no limit"},
    {"compression",
     &MapReduceSettings::compression,
     Dimension::number,
     1e-6,
     1,
     {1, 1, 1, 1, 1},
     "share of the map output that is left when it is compressed (mapreduce.map.output.compress)"},
    {"sortBuffer",
     &MapReduceSettings::sortBuffer,
     Dimension::memory,
     0,
     1e18,
     {100 * kMapReduceMiB, 100 * kMapReduceMiB, 100 * kMapReduceMiB, 0, 0},
     "memory in which a map sorts its output, B; 0 = all fits (mapreduce.task.io.sort.mb); unset: by version"},
    {"spillAt",
     &MapReduceSettings::spillAt,
     Dimension::number,
     0.01,
     1,
     {0.8, 0.8, 0.8, 0.8, 0.8},
     "share of sortBuffer at which it is spilled (mapreduce.map.sort.spill.percent)"},
    {"heap",
     &MapReduceSettings::heap,
     Dimension::memory,
     0,
     1e18,
     {820 * kMapReduceMiB, 200 * kMapReduceMiB, 200 * kMapReduceMiB, 0, 0},
     "memory of a reduce, B; 0 = all fits (-Xmx of mapreduce.reduce.java.opts); unset: by version"},
    {"shuffleBuffer",
     &MapReduceSettings::shuffleBuffer,
     Dimension::number,
     0.01,
     1,
     {0.7, 0.7, 0.7, 0.7, 0.7},
     "share of the heap that holds fetched map outputs (mapreduce.reduce.shuffle.input.buffer.percent)"},
    {"reduceBuffer",
     &MapReduceSettings::reduceBuffer,
     Dimension::number,
     0,
     1,
     {0, 0, 0, 0, 0},
     "share of the heap in which they may stay while the reduce computes (mapreduce.reduce.input.buffer.percent)"},
    {"sortWork",
     &MapReduceSettings::sortWork,
     Dimension::work,
     0,
     1e9,
     {0, 0, 0, 0, 0},
     "work of a reduce's merge for each byte and each doubling of the maps, flop; 0 = it is part of the job's work"},
    {"block",
     &MapReduceSettings::block,
     Dimension::bytes,
     1e3,
     1e18,
     {128 * kMapReduceMiB, 128 * kMapReduceMiB, 64 * kMapReduceMiB, 64 * kMapReduceMiB, 128 * kMapReduceMiB},
     "split of the files between two jobs, B (dfs.blocksize); unset: by version"},
    {"fileSystemRate",
     &MapReduceSettings::fileSystemRate,
     Dimension::bandwidth,
     0,
     1e18,
     {0, 0, 0, 0, 0},
     "highest rate at which the file system writes, all replicas together, B/s; 0 = what disks and links allow"},
    {"backupShare",
     &MapReduceSettings::backupShare,
     Dimension::number,
     0,
     1,
     {0.05, 0.05, 0.05, 0.05, 0.05},
     "speculation=remaining: share of the maps or reduces that may remain when speculative execution begins"},
    {"expiry",
     &MapReduceSettings::expiry,
     Dimension::time,
     0,
     kMapReduceDay,
     {600, 600, 600, 60, 0},
     "silence after which a node counts as dead, s (yarn.nm.liveness-monitor.expiry-interval-ms); unset: by version"},
};

// What all versions agree on is the parameter's own default.
std::string mapReduceDefault(const MapReduceByVersion& preset) {
    return ranges::count(preset, preset.front()) == std::ssize(preset) ? exactNumber(preset.front()) : "";
}

MapReduceSpeculation mapReduceSpeculationOf(const std::string& word, MapReduceVersion version) {
    if (word == "false" || (word == "preset" && version == MapReduceVersion::ideal)) return MapReduceSpeculation::none;
    if (word == "remaining") return MapReduceSpeculation::remaining;
    if (word == "gap") return MapReduceSpeculation::gap;
    if (word == "estimate" || version <= MapReduceVersion::hadoop2) return MapReduceSpeculation::estimate;
    return version == MapReduceVersion::hadoop1 ? MapReduceSpeculation::gap : MapReduceSpeculation::remaining;
}

Status checkMapReduceSettings(const MapReduceSettings& settings) {
    if (settings.heartbeat > 0 && settings.heartbeat < 1e-3) return failure("parameter 'heartbeat' must be 0 or at least 1 ms");
    for (const auto& [name, value] : {std::pair{"sortBuffer", settings.sortBuffer}, {"heap", settings.heap}})
        if (value > 0 && value < 1e5) return failure("parameter '%1' must be 0 or at least 100 kB", {name});
    for (const auto& [name, value] : {std::pair{"fetchRate", settings.fetchRate}, {"fileSystemRate", settings.fileSystemRate}})
        if (value > 0 && value < 1e3) return failure("parameter '%1' must be 0 or at least 1 kB/s", {name});
    return Done{};
}

}  // namespace

std::uint32_t MapReduceSettings::slots(const Platform& platform, NodeId node, MapReduceSide side, std::uint32_t cores) const {
    const std::uint32_t room = platform.node(node).cores < cores ? 0 : platform.lanes(node) / cores;
    const std::uint32_t wanted = side == kMapSide ? mapSlots : reduceSlots;
    return wanted == 0 ? room : std::min(wanted, room);
}

std::vector<ParamDef> mapReduceParams() {
    std::vector<ParamDef> params{
        choiceParam("version", {"hadoop3", "hadoop2", "hadoop1", "google", "ideal"},
                    "selects the defaults: Hadoop 3, 2 or 1.0, Google's of 2004, or the textbook's without any overhead"),
        choiceParam("speculation", {"preset", "false", "true", "remaining", "gap", "estimate"},
                    "speculative execution: for all that remain near the end (Google), for those 20 % behind (Hadoop 1), or by "
                    "estimated gain (Hadoop 2 and 3); true: the version's rule"),
        choiceParam("speculated", {"both", "maps", "reduces"},
                    "which tasks get speculative attempts (mapreduce.map.speculative, mapreduce.reduce.speculative)")};
    for (const MapReduceCount& row : kMapReduceCounts)
        params.push_back(integerParam(row.name, mapReduceDefault(row.preset), row.low, row.high, row.help));
    for (const MapReduceAmount& row : kMapReduceAmounts)
        params.push_back(quantityParam(row.name, mapReduceDefault(row.preset), row.dimension, row.low, row.high, row.help));
    params.push_back(quantityParam("localityWait", "", Dimension::time, 0, kMapReduceDay,
                                   "time that a job waits for a node with a split, and again for a rack with one, s "
                                   "(yarn.scheduler.capacity.node-locality-delay); unset: by version"));
    params.push_back(
        booleanParam("outOfBand", false, "a node also asks when a task has ended (mapreduce.tasktracker.outofband.heartbeat)"));
    params.push_back(booleanParam("skipBadRecords", false, "a record on which a task has failed twice is skipped"));
    params.push_back(
        textParam("master", "", "the node on which the master runs; empty = one outside the cluster, which never fails")
            .names(Referent::place));
    return params;
}

Result<MapReduceSettings> mapReduceSettings(const Params& params, const Platform& platform) {
    MapReduceSettings settings;
    const auto version = params.choice<std::size_t>("version");
    settings.version = static_cast<MapReduceVersion>(version);
    for (const MapReduceCount& row : kMapReduceCounts)
        settings.*row.member = params.has(row.name) ? params.count(row.name) : static_cast<std::uint32_t>(row.preset[version]);
    for (const MapReduceAmount& row : kMapReduceAmounts) settings.*row.member = params.numberOr(row.name, row.preset[version]);

    const int nodes = computingNodeCount(platform);
    if (params.has("localityWait"))
        settings.localityWait = params.number("localityWait");
    else if (settings.version <= MapReduceVersion::hadoop2)
        settings.localityWait = settings.heartbeat * std::min(kYarnMissedOffers, nodes) / nodes;
    settings.outOfBand = params.boolean("outOfBand");
    settings.skipBadRecords = params.boolean("skipBadRecords");
    settings.speculation = mapReduceSpeculationOf(params.text("speculation"), settings.version);
    settings.speculatesMaps = params.text("speculated") != "reduces";
    settings.speculatesReduces = params.text("speculated") != "maps";
    if (const std::string& master = params.text("master"); !master.empty()) {
        settings.master = platform.find(master);
        if (!settings.master.valid()) return failure("parameter 'master': the cluster has no node '%1'", {master});
    }
    if (const Status status = checkMapReduceSettings(settings); !status) return status.error();
    return settings;
}

}  // namespace loom
