// Defaults are those of src/ray/common/ray_config_def.h and python/ray/_private/ray_constants.py. Costs come from rows of the
// benchmarks that Ray publishes with each release.
#include "core/features/ray/system/ray_settings.h"

#include <algorithm>
#include <array>
#include <vector>

#include "core/base/param_defs.h"
#include "core/io/archive/run_schema.h"

namespace loom {

namespace {

struct RayPreset {
    const char* version;
    // Rows of microbenchmark.json, in 1/s; one of `gigabytes` is 2^20 kB.
    double tasksSync, tasksAsync, actorAsync, puts, gets, gigabytes;
    double topFraction;
    double deadAfter, hungAfter;  // s
    double memoryPeriod;          // s
};

// 2.x: release/perf_metrics at commit 0e1bad6; the others: release/release_logs/VERSION. Five health checks, 3 s apart, fail at
// once or after 10 s each. 2.0 waits for 30 heartbeats of 1 s, takes the best node without a draw, and has no memory monitor.
constexpr std::array<RayPreset, 3> kRayPresets{{{"2.x", 974.46, 7378.7, 8766.4, 5286.0, 10500.7, 20.469, 0.2, 15, 65, 0.25},
                                                {"2.9", 896.30, 8721.3, 8802.6, 5446.4, 8572.4, 20.910, 0.2, 15, 65, 0.25},
                                                {"2.0", 1424.34, 13149.8, 6146.4, 5389.5, 5402.8, 19.667, 0, 30, 30, 0}}};

ParamDef rayTime(const char* name, const char* value, const char* help, double low = 0) {
    return quantityParam(name, value, Dimension::time, low, 1e6, help);
}
ParamDef rayBytes(const char* name, const char* value, const char* help, double low = 0) {
    return quantityParam(name, value, Dimension::bytes, low, 1e18, help);
}

}  // namespace

RegistryEntry rayEntry() {
    std::vector<std::string> versions;
    versions.reserve(std::size(kRayPresets));
    for (const RayPreset& preset : kRayPresets) versions.emplace_back(preset.version);
    return {
        "ray",
        "Ray: owners lease workers from raylets; object store, actors, tasks that start tasks, placement groups.",
        "Wang et al., NSDI 2021; ray_config_def.h; release/perf_metrics/microbenchmark.json",
        {choiceParam("version", versions, "Sets the costs from that release's benchmarks, and its health checks and policies."),
         textParam("head", "", "The node of the driver and the GCS; empty: the first that has cores.").names(Referent::place),
         booleanParam("headWorks", true, "Tasks and actors may run on the head (false: ray start --head --num-cpus=0)."),
         rayTime("submitCost", "", "What submitting one call costs its owner; by version."),
         rayTime("rpcTime", "", "Round trip of a request between two processes, without the network; by version.", 1e-6),
         rayTime("executeCost", "", "The part of that round trip for which a call occupies its worker; by version."),
         rayTime("putCost", "", "What storing one object costs, besides copying it; by version."),
         quantityParam("putRate", "", Dimension::bandwidth, 1, 1e18, "Rate of copying into the object store; by version."),
         quantityParam("firstPutRate", "", Dimension::bandwidth, 1, 1e18,
                       "The same into memory that the store has not used yet; empty: 3 GB/s, or putRate where that is given.")
             .since(kWithSites),
         rayTime("getCost", "", "What ray.get of stored objects costs; by version."),
         rayTime("actorCost", "1.52 ms", "What creating one actor costs the GCS, which does one at a time."),
         numberParam("spreadThreshold", "0.5", 0, 1, "Utilisation up to which nodes are packed (scheduler_spread_threshold)."),
         numberParam("topFraction", "", 0, 1,
                     "Share of the nodes among which one is drawn (scheduler_top_k_fraction); by version."),
         rayTime("viewDelay", "100 ms", "Time between the reports of raylets (raylet_report_resources_period_milliseconds)."),
         rayTime("leaseTimeout", "500 ms", "Age from which a lease takes no further task (worker_lease_timeout_milliseconds)."),
         integerParam(
             "pendingRequests", "0", 0, 1e6,
             "Open lease requests of one shape (max_pending_lease_requests_per_scheduling_category); 0: as many as nodes, "
             "at least 10."),
         booleanParam("locality", true, "Ask the raylet that holds most argument bytes first (locality_aware_leasing_enabled)."),
         booleanParam("workerCap", true,
                      "Delay leases of one function beyond what the CPUs of a node hold (worker_cap_enabled)."),
         rayTime("workerStart", "500 ms", "Time to start a worker process; one for each core is there from the start."),
         quantityParam("workerMemory", "0", Dimension::memory, 0, 1e15, "Memory of a worker process before it runs anything."),
         rayBytes("inlineBytes", "100 KiB", "Results up to this size return to the owner (max_direct_call_object_size)."),
         quantityParam("objectStore", "", Dimension::memory, 1, 1e18, "Size of each object store (object_store_memory)."),
         numberParam("storeFraction", "0.3", 0.001, 0.99,
                     "Without objectStore: the store's share of the memory of a node, up to 200 GB."),
         numberParam("spillThreshold", "0.8", 0, 1,
                     "Share of the store from which primary copies are spilled (object_spilling_threshold)."),
         rayBytes("spillBatch", "100 MiB", "Objects are spilled together until they have this size (min_spilling_size)."),
         integerParam("ioWorkers", "4", 1, 1000, "Spills of one node at a time (max_io_workers)."),
         rayBytes("bytesInFlight", "2 GiB", "What one node sends at a time (object_manager_max_bytes_in_flight)."),
         rayTime("pullTimeout", "10 s", "Time after which a pull asks another holder (object_manager_pull_timeout_ms).", 1e-3),
         integerParam("maxRetries", "3", 0, 1000, "Retries and reconstructions of a task that does not say (max_retries)."),
         choiceParam("taskErrors", {"crash", "exception", "retried-exception"},
                     "An error of the failure plan ends the worker process, or is raised (retry_exceptions false or true)."),
         rayBytes("lineageBytes", "1 GiB", "Lineage that an owner keeps before it evicts half (max_lineage_bytes)."),
         rayTime("deadAfter", "", "Time until a node that refuses health checks is dead (health_check_period_ms); by version."),
         rayTime("hungAfter", "", "The same for a node that hangs (health_check_timeout_ms); by version."),
         numberParam("memoryThreshold", "0.95", 0, 1, "Share of memory from which workers are killed (memory_usage_threshold)."),
         rayTime("memoryPeriod", "",
                 "Time between checks of the memory monitor (memory_monitor_refresh_ms), 0: none; by version.")}};
}

Result<RaySettings> raySettings(const Params& params) {
    const RayPreset& preset = kRayPresets[params.choice<std::size_t>("version")];
    const auto number = [&](const char* name, double otherwise = 0) { return params.numberOr(name, otherwise); };
    const auto time = [&](const char* name, double otherwise = 0) { return Time::fromSeconds(number(name, otherwise)); };
    RaySettings settings;
    settings.head = params.text("head");
    settings.headWorks = params.boolean("headWorks");
    // A task that is awaited is submitted, and takes two requests: for its lease, and to its worker.
    settings.submitCost = time("submitCost", 1 / preset.tasksAsync);
    settings.rpcTime = time("rpcTime", (1 / preset.tasksSync - 1 / preset.tasksAsync) / 2);
    settings.executeCost = time("executeCost", std::min(1 / preset.actorAsync, settings.rpcTime.seconds()));
    if (settings.executeCost > settings.rpcTime) return failure("executeCost is a part of rpcTime, and cannot be longer");
    settings.putCost = time("putCost", 1 / preset.puts);
    settings.putRate = number("putRate", preset.gigabytes * 1'048'576'000);
    // Page faults in shared memory: ray-project/ray issue 30711 measured 3.0 GB/s.
    settings.firstPutRate = number("firstPutRate", number("putRate", 3e9));
    if (number("firstPutRate", 0) > settings.putRate) return failure("firstPutRate cannot be above putRate");
    settings.getCost = time("getCost", 1 / preset.gets);
    settings.actorCost = time("actorCost");
    settings.spreadThreshold = number("spreadThreshold");
    settings.topFraction = number("topFraction", preset.topFraction);
    settings.viewDelay = time("viewDelay");
    settings.leaseTimeout = time("leaseTimeout");
    settings.pendingRequests = params.count("pendingRequests");
    settings.locality = params.boolean("locality");
    settings.workerCap = params.boolean("workerCap");
    settings.workerStart = time("workerStart");
    settings.workerMemory = number("workerMemory");
    settings.inlineBytes = number("inlineBytes");
    settings.objectStore = number("objectStore");
    settings.storeFraction = number("storeFraction");
    settings.spillThreshold = number("spillThreshold");
    settings.spillBatch = number("spillBatch");
    settings.ioWorkers = params.count("ioWorkers");
    settings.bytesInFlight = number("bytesInFlight");
    settings.pullTimeout = time("pullTimeout");
    settings.maxRetries = params.count("maxRetries");
    if (params.text("taskErrors") == "exception") settings.taskErrors = RayTaskErrors::exception;
    if (params.text("taskErrors") == "retried-exception") settings.taskErrors = RayTaskErrors::retriedException;
    settings.lineageBytes = number("lineageBytes");
    settings.deadAfter = time("deadAfter", preset.deadAfter);
    settings.hungAfter = time("hungAfter", preset.hungAfter);
    settings.memoryThreshold = number("memoryThreshold");
    settings.memoryPeriod = time("memoryPeriod", preset.memoryPeriod);
    return settings;
}

}  // namespace loom
