// Defaults are those of distributed/distributed.yaml in the releases 2026.8.0, 2022.12.1 and 2022.8.1.
#include "core/features/dask/dask_settings.h"

#include <limits>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/param_defs.h"
#include "core/base/units.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

constexpr double kDaskOff = std::numeric_limits<double>::infinity();

ParamDef daskTime(const char* name, const char* value, double least, const char* help) {
    return quantityParam(name, value, Dimension::time, least, 1e7, help);
}

ParamDef daskBytes(const char* name, const char* value, const char* help) {
    return quantityParam(name, value, Dimension::memory, 0, 1e18, help);
}

std::vector<ParamDef> daskSchedulerParams() {
    return {
        choiceParam("version", {"2026.8", "2022.12", "2022.8"},
                    "selects the defaults: 2022.12 steals every 100 ms; 2022.8 also has no queuing and keeps replicas"),
        textParam("saturation", "", "worker-saturation: tasks per thread before roots are queued (1.1), or inf: no queuing"),
        booleanParam("stealing", true, "work-stealing: idle workers take tasks that others have not begun"),
        daskTime("stealInterval", "", 1e-3, "work-stealing-interval: time between two rounds (1 s)"),
        integerParam("stealRounds", "0", 0, 1e9,
                     "stealing stops after so many rounds, from the first that asks for a task; 0: never"),
        booleanParam("allowOtherWorkers", false,
                     "allow_other_workers: a task goes to the nodes that it names, but may be stolen"),
        booleanParam("persist", true, "the client keeps futures of the final results, which stay on the workers"),
        quantityParam("bandwidth", "100MBps", Dimension::bandwidth, 1, 1e18, "bandwidth: the scheduler's initial estimate"),
        daskTime("unknownDuration", "500ms", 1e-9, "unknown-task-duration: the estimate for a kind of task that has not run"),
        textParam("taskDurations", "",
                  "default-task-durations: initial estimates, as load:2s;sum:10ms, or one time for all kinds"),
        integerParam("allowedFailures", "3", 0, 1000, "allowed-failures: deaths of its workers that a task survives"),
        integerParam("retries", "0", 0, 1000, "retries: how often a task that raises an error runs again"),
        daskTime("workerTtl", "5min", 1e-3, "worker-ttl: a worker that stands still for so long is removed"),
        daskTime("crashNotice", "0", 0,
                 "time until a crash is detected: 0 for a process, comm.timeouts.tcp (30 s) for a machine"),
        daskTime("perTask", "0.35ms", 0, "the scheduler's overhead per task; it handles one at a time"),
        daskTime("tell", "4.6ms", 0, "latency from the scheduler to a worker"),
        daskTime("hear", "1.9ms", 0, "latency from a worker to the scheduler"),
    };
}

std::vector<ParamDef> daskWorkerParams() {
    return {
        daskBytes("memoryLimit", "0", "memory_limit of a worker; 0: the memory of its node"),
        numberParam("target", "0.6", 0, 1, "memory.target: share of the limit above which results are spilled; 0: off"),
        numberParam("spill", "0.7", 0, 1, "memory.spill: the same for the memory of the process; 0: off"),
        numberParam("pause", "0.8", 0, 1, "memory.pause: above this share a worker starts and fetches nothing; 0: off"),
        numberParam("terminate", "0.95", 0, 1, "memory.terminate: above this share the nanny restarts the worker; 0: off"),
        numberParam("transferShare", "", 0, 1, "memory.transfer: share of the limit that may be on its way in (0.1); 0: off"),
        daskBytes("maxSpill", "", "memory.max-spill: most bytes on a worker's disk; unset: no limit"),
        daskBytes("unmanaged", "0", "memory of a worker's process without tasks and results"),
        daskBytes("leak", "0", "unmanaged memory that each task leaves behind until its worker restarts"),
        daskTime("monitorInterval", "100ms", 1e-3, "memory.monitor-interval: time between checks of the memory of the process"),
        daskTime("replicaInterval", "", 0, "active-memory-manager.interval: time between drops of spare replicas (2 s); 0: off"),
        daskTime("restartTime", "1s", 0, "time that the nanny takes to restart a worker"),
        daskBytes("messageBytes", "50MB", "transfer.message-bytes-limit: results fetched from one worker together"),
        integerParam("outgoing", "50", 1, 1e6, "connections.outgoing: workers that one fetches from at once"),
        integerParam("incoming", "10", 1, 1e6, "connections.incoming: workers that one serves at once"),
        daskTime("start", "1ms", 0, "a worker's overhead before each task"),
        daskTime("transfer", "1.1ms", 0, "latency of a fetch"),
    };
}

Result<double> daskSaturation(const std::string& text, double preset) {
    if (text.empty()) return preset;
    if (text == "inf") return kDaskOff;
    const Result<double> number = parseQuantity(text, Dimension::number);
    if (!number || *number <= 0 || *number > 1000)
        return failure("saturation: a number above 0 and up to 1000, or inf, not '%1'", {text});
    return *number;
}

Result<std::map<std::string, double>> daskDurations(const std::string& text) {
    std::map<std::string, double> durations{
        {"rechunk-split", 1e-6}, {"split-shuffle", 1e-6}, {"split-taskshuffle", 1e-6}, {"split-stage", 1e-6}};
    std::vector<std::string_view> items;
    splitFields(text, ';', items);
    for (const std::string_view item : items) {
        if (item.empty()) continue;
        const std::size_t colon = item.rfind(':');
        const bool named = colon != std::string_view::npos;
        const Result<double> seconds = parseQuantity(named ? item.substr(colon + 1) : item, Dimension::time);
        if (!seconds || *seconds > 1e7)
            return failure("taskDurations: '%1' is neither KIND:TIME nor a time of at most 1e7 s", {item});
        durations[std::string(named ? item.substr(0, colon) : "")] = *seconds;
    }
    return durations;
}

DaskMemorySettings daskMemorySettings(const Params& params, bool oldest) {
    const auto share = [&](const char* name, double preset = 0) {
        return params.numberOr(name, preset) > 0 ? params.numberOr(name, preset) : kDaskOff;
    };
    return {.limit = params.number("memoryLimit"),
            .target = share("target"),
            .spill = share("spill"),
            .pause = share("pause"),
            .terminate = share("terminate"),
            .transfer = share("transferShare", oldest ? 0 : 0.1),
            .maxSpilled = params.numberOr("maxSpill", kDaskOff),
            .unmanaged = params.number("unmanaged"),
            .leak = params.number("leak"),
            .monitorInterval = Time::fromSeconds(params.number("monitorInterval")),
            .replicaInterval = Time::fromSeconds(share("replicaInterval", oldest ? 0 : 2))};
}

}  // namespace

RegistryEntry daskEntry() {
    std::vector<ParamDef> params = daskSchedulerParams();
    for (ParamDef& param : daskWorkerParams()) params.push_back(std::move(param));
    return {"dask", "Dask distributed: queued roots, work stealing, and workers that spill, pause and restart",
            "github.com/dask/distributed: scheduler.py, stealing.py, worker_state_machine.py, worker_memory.py",
            std::move(params)};
}

Result<DaskSettings> daskSettings(const Params& params) {
    const bool newest = params.text("version") == "2026.8", oldest = params.text("version") == "2022.8";
    const Result<double> saturation = daskSaturation(params.text("saturation"), oldest ? kDaskOff : 1.1);
    if (!saturation) return saturation.error();
    Result<std::map<std::string, double>> durations = daskDurations(params.text("taskDurations"));
    if (!durations) return durations.error();
    const auto time = [&](const char* name) { return Time::fromSeconds(params.number(name)); };
    DaskSettings settings{
        .saturation = *saturation,
        .stealing = params.boolean("stealing"),
        .stealInterval = params.has("stealInterval") ? time("stealInterval") : Time::fromSeconds(newest ? 1 : 0.1),
        .shortestStolen = oldest ? 0.005 : 0,
        .stealRounds = params.count("stealRounds"),
        .allowOtherWorkers = params.boolean("allowOtherWorkers"),
        .persist = params.boolean("persist"),
        .bandwidth = params.number("bandwidth"),
        .unknownDuration = params.number("unknownDuration"),
        .durations = std::move(*durations),
        .memory = daskMemorySettings(params, oldest),
        .messageBytes = params.number("messageBytes"),
        .maxFetches = params.count("outgoing"),
        .maxServed = params.count("incoming"),
        .allowedFailures = params.count("allowedFailures"),
        .retries = params.count("retries"),
        .workerTtl = time("workerTtl"),
        .crashNotice = time("crashNotice"),
        .restartTime = time("restartTime"),
        .perTask = time("perTask"),
        .tell = time("tell"),
        .hear = time("hear"),
        .start = time("start"),
        .transfer = time("transfer")};
    if (settings.memory.replicaInterval < Time::fromSeconds(1e-3)) return failure("replicaInterval: at least 1 ms, or 0 for off");
    return settings;
}

}  // namespace loom
