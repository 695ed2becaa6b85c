#include "core/features/spark/system/spark_settings.h"

#include <algorithm>
#include <cctype>
#include <limits>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/param_defs.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/io/archive/run_schema.h"

namespace loom {

namespace {

constexpr double kSparkMebibyte = 1024.0 * 1024;
constexpr double kSparkReservedMemory = 300 * kSparkMebibyte;  // UnifiedMemoryManager.RESERVED_SYSTEM_MEMORY_BYTES
constexpr int kNewestSpark = 400;

// "3.5.1" is 305.
int sparkVersionOf(const std::string& text) {
    std::istringstream in(text);
    int major = 0, minor = 0;
    char dot = 0;
    return in >> major >> dot >> minor && major > 0 && major < 100 && minor >= 0 && minor < 100 ? major * 100 + minor
                                                                                                : kNewestSpark;
}

// A parameter as it is given, else as the log has it, else its default. What a log spells wrongly says nothing.
class SparkChoices {
public:
    SparkChoices(const Params& params, const DataflowSpec& flow) : params_(params), flow_(flow) {}

    [[nodiscard]] std::string logged(std::string_view key) const {
        if (!flow_.recorded) return {};
        const auto& settings = flow_.recorded->settings;
        const auto found = ranges::find_if(settings, [&](const auto& each) { return each.first == key; });
        std::string value = found == settings.end() ? "" : found->second;
        for (char& letter : value) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
        return value;
    }
    [[nodiscard]] bool flag(const char* name, std::string_view key, bool usual) const {
        const std::string word = params_.text(name) != "auto" ? params_.text(name) : logged(key);
        return word.empty() ? usual : word == "true";
    }
    [[nodiscard]] double number(const char* name, std::string_view key, double usual, double least, double most) const {
        if (params_.has(name)) return params_.number(name);
        const Result<double> value = parseQuantity(logged(key), Dimension::number);
        return value && *value >= least && *value <= most ? *value : usual;
    }
    // JavaUtils.timeStringAs: each setting has a unit for bare numbers, and "m" is minutes.
    [[nodiscard]] Time time(const char* name, std::string_view key, Time usual, const char* unit = "ms") const {
        if (params_.has(name)) return Time::fromSeconds(params_.number(name));
        std::string text = logged(key);
        if (text.empty()) return usual;
        if (text.back() == 'm') text += "in";
        if (std::isdigit(static_cast<unsigned char>(text.back())) != 0) text += unit;
        const Result<double> value = parseQuantity(text, Dimension::time);
        return value && *value >= 0 && *value <= 1e7 ? Time::fromSeconds(*value) : usual;
    }
    [[nodiscard]] Time time(const char* name) const { return Time::fromSeconds(params_.number(name)); }

private:
    const Params& params_;
    const DataflowSpec& flow_;
};

SparkSpeculationSettings sparkSpeculationOf(const Params& params, const SparkChoices& choose, int version) {
    SparkSpeculationSettings speculation;
    speculation.on = choose.flag("speculation", "spark.speculation", false);
    speculation.quantile = choose.number("quantile", "spark.speculation.quantile", version < 400 ? 0.75 : 0.9, 0, 1);
    speculation.multiplier = choose.number("multiplier", "spark.speculation.multiplier", version < 400 ? 1.5 : 3, 0, 1e6);
    speculation.interval = choose.time("speculationInterval");
    speculation.leastAge = choose.time("minTaskRuntime");
    if (params.has("durationThreshold")) speculation.threshold = choose.time("durationThreshold");
    speculation.efficiency = choose.flag("efficiency", "spark.speculation.efficiency.enabled", version >= 304);
    return speculation;
}

SparkAdaptive sparkAdaptiveOf(const Params& params, int version, const Platform& platform) {
    const double usualLeast = version >= 302 ? kSparkMebibyte : 0;
    return {params.boolean("coalesce"),
            params.boolean("skewJoin"),
            params.number("advisorySize"),
            params.numberOr("minPartitionSize", usualLeast),
            params.has("parallelism") ? params.count("parallelism") : std::max(platform.totalCores(), 2U),
            params.number("skewFactor"),
            params.number("skewThreshold")};
}

Status placeSparkProcesses(const Params& params, const Platform& platform, SparkSettings& settings) {
    const std::string& driver = params.text("driver");
    settings.driver = !driver.empty() ? platform.find(driver) : platform.storage().valid() ? platform.storage() : NodeId(0);
    if (!settings.driver.valid()) return failure("parameter 'driver' of spark: the platform has no node '%1'", {driver});
    std::istringstream names(params.text("killExecutor"));
    for (std::string name; names >> name;) {
        const NodeId node = platform.find(name);
        if (!node.valid() || !platform.computes(node))
            return failure("parameter 'killExecutor' of spark: the platform has no node '%1' that computes", {name});
        settings.killed.push_back(node);
    }
    std::uint32_t widest = 0;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        widest = std::max(widest, node.cores);
        if (node.cores > 0 && settings.unifiedMemory(node) <= 0)
            return failure("an executor reserves 300 MiB, and %1 has no more: set 'executorMemory' of spark", {node.name});
    }
    if (settings.cpusPerTask <= widest) return Done{};
    return failure("a task takes %1 cores ('cpusPerTask' of spark), and no node has more than %2",
                   {settings.cpusPerTask, widest});
}

// Defaults are those of org.apache.spark.internal.config.package and SQLConf.scala.
ParamDef sparkTime(const char* name, const char* value, const char* help, double least = 0) {
    return quantityParam(name, value, Dimension::time, least, 1e7, help);
}
ParamDef sparkSize(const char* name, const char* value, double least, const char* help) {
    return quantityParam(name, value, Dimension::memory, least, 1e18, help);
}
// A switch that the version or the log sets unless it is given.
ParamDef sparkSwitch(const char* name, const char* help) { return choiceParam(name, {"auto", "true", "false"}, help); }

std::vector<ParamDef> sparkSchedulingParams() {
    return {
        choiceParam("version", {"auto", "2.4", "3.0", "3.1", "3.2", "3.3", "3.4", "3.5", "4.0"},
                    "the version whose defaults apply; auto: that of the log, else 4.0"),
        choiceParam("mode", {"auto", "fifo", "fair"}, "order among jobs (spark.scheduler.mode); auto: fair if the job has pools"),
        integerParam("cpusPerTask", "", 1, 1e6, "cores of a task (spark.task.cpus); unset: as the job says"),
        sparkTime("taskOverhead", "6ms", "time of a task beside its run: launch, unpacking and report"),
        numberParam("overlap", "0", 0, 1, "share of a task's computing that goes on while its shuffle blocks arrive"),
        sparkTime("localityWait", "", "wait at each level of locality (spark.locality.wait); unset: 3 s"),
        sparkTime("processWait", "", "wait for the executor with the cached data (spark.locality.wait.process)"),
        sparkTime("nodeWait", "", "wait for a node with the data (spark.locality.wait.node)"),
        sparkTime("rackWait", "", "wait for a rack with the data (spark.locality.wait.rack)"),
        sparkSwitch("legacyReset",
                    "every launch restarts the wait (spark.locality.wait.legacyResetOnTaskLaunch); auto: before 3.1"),
        booleanParam("reducerLocality", true,
                     "reducers prefer nodes with a fifth of their input (spark.shuffle.reduceLocality.enabled)"),
        sparkTime("reviveInterval", "1s", "time between offers of all free cores (spark.scheduler.revive.interval); 0: at once"),
        sparkSwitch("speculation", "slow tasks get a speculative attempt (spark.speculation); auto: as the log says, else no"),
        numberParam("quantile", "", 0, 1,
                    "share of a stage that must be done first (spark.speculation.quantile); unset: 0.75, since 4.0 0.9"),
        numberParam("multiplier", "", 0, 1e6,
                    "multiple of the median above which a task is slow (spark.speculation.multiplier); unset: 1.5, since 4.0 3"),
        sparkTime("speculationInterval", "100ms", "time between checks for slow tasks (spark.speculation.interval)", 1e-3),
        sparkTime("minTaskRuntime", "100ms", "younger tasks get no speculative attempt (spark.speculation.minTaskRuntime)"),
        sparkTime("durationThreshold", "",
                  "age for a speculative attempt in stages that fit on one executor (spark.speculation.task.duration.threshold)"),
        sparkSwitch("efficiency",
                    "tasks that read fast enough get their speculative attempt later (spark.speculation.efficiency.enabled); "
                    "auto: since 3.4")};
}

std::vector<ParamDef> sparkFailureParams() {
    return {integerParam("maxFailures", "", 1, 1000, "failures of one task that end its job (spark.task.maxFailures); unset: 4"),
            integerParam("maxStageAttempts", "4", 1, 1000,
                         "failures of a stage in a row that end its job (spark.stage.maxConsecutiveAttempts)"),
            booleanParam(
                "excludeOnFailure", false,
                "a task avoids executors on which it failed, a stage those on which two did (spark.excludeOnFailure.enabled)"),
            sparkTime("timeout", "", "silence after which an executor is lost (spark.network.timeout); unset: 120 s"),
            integerParam("fetchRetries", "3", 0, 1000, "retries of a fetch (spark.shuffle.io.maxRetries)"),
            sparkTime("retryWait", "5s", "time between retries of a fetch (spark.shuffle.io.retryWait)"),
            sparkSwitch("shuffleService",
                        "shuffle files outlive their executor (spark.shuffle.service.enabled); auto: as the log says, else no"),
            textParam("killExecutor", "", "nodes, separated by blanks, whose executor exits while the node lives on")
                .names(Referent::selection)
                .injectsFault(),
            sparkTime("killAt", "0s", "when those executors exit").injectsFault(),
            sparkTime("executorRestart", "10s", "time until new ones have taken their place")};
}

std::vector<ParamDef> sparkDataParams() {
    return {
        sparkSize("executorMemory", "", 450.0 * 1024 * 1024,
                  "heap of an executor (spark.executor.memory); unset: the memory of its node"),
        numberParam("memoryFraction", "0.6", 0.001, 1,
                    "share of the heap less 300 MiB for tasks and the cache (spark.memory.fraction)"),
        numberParam("storageFraction", "0.5", 0, 1,
                    "share of that which tasks cannot take from the cache (spark.memory.storageFraction)"),
        numberParam("expansion", "1", 0.001, 1000, "bytes in memory for each byte in a file"),
        integerParam("replicas", "3", 1, 512, "replicas of stored output, unless the job says (dfs.replication)"),
        textParam("driver", "", "node that gets results and sends broadcasts; empty: the storage node, else the first")
            .names(Referent::place),
        sparkSwitch("adaptive", "partitions follow the sizes of the shuffle (spark.sql.adaptive.enabled); auto: since 3.2"),
        booleanParam("coalesce", true, "small partitions are merged (spark.sql.adaptive.coalescePartitions.enabled)"),
        sparkSize("advisorySize", "64MiB", 1,
                  "target size of a merged partition (spark.sql.adaptive.advisoryPartitionSizeInBytes)"),
        sparkSize(
            "minPartitionSize", "", 0,
            "least size of a merged partition (spark.sql.adaptive.coalescePartitions.minPartitionSize); unset: 1 MiB since 3.2"),
        integerParam("parallelism", "", 1, 1e9, "tasks that merging tries to keep (spark.default.parallelism); unset: all cores"),
        booleanParam("skewJoin", true, "large partitions of a join are split (spark.sql.adaptive.skewJoin.enabled)"),
        numberParam(
            "skewFactor", "5", 0, 1e9,
            "multiple of the median above which a partition is large (spark.sql.adaptive.skewJoin.skewedPartitionFactor)"),
        sparkSize("skewThreshold", "256MiB", 0,
                  "smaller partitions stay whole (spark.sql.adaptive.skewJoin.skewedPartitionThresholdInBytes)"),
        numberParam("dataScale", "1", 1e-3, 1e6, "for a log: the factor by which the input is scaled").since(kWithSites),
        choiceParam("partitions", {"auto", "fixed"},
                    "for a log: with auto, a stage that had a task for each core or executor follows the cluster")
            .since(kWithSites),
        numberParam("contention", "0.25", 0, 1,
                    "for a log: tasks that shuffle slow down with the number that run at once, to this power")
            .since(kWithSites)};
}

}  // namespace

double SparkSettings::unifiedMemory(const NodeInfo& node) const {
    const double heap = executorMemory > 0 ? executorMemory : node.memory;
    return heap > 0 ? (heap - kSparkReservedMemory) * memoryFraction : std::numeric_limits<double>::infinity();
}

Result<SparkSettings> sparkSettings(const Params& params, const DataflowSpec& flow, const Platform& platform) {
    const SparkChoices choose(params, flow);
    SparkSettings settings;
    settings.dataScale = params.number("dataScale");
    settings.contention = params.number("contention");
    settings.partitionsFollow = params.text("partitions") == "auto";
    const std::string& version = params.text("version");
    settings.version = sparkVersionOf(version == "auto" && flow.recorded ? flow.recorded->version : version);
    const std::string mode = params.text("mode") != "auto" ? params.text("mode") : choose.logged("spark.scheduler.mode");
    const auto hasPool = [](const DataflowAction& action) { return !action.pool.empty(); };
    settings.fair =
        mode == "fair" || (mode.empty() && !flow.recorded && (!flow.pools.empty() || ranges::any_of(flow.actions, hasPool)));
    settings.cpusPerTask = params.has("cpusPerTask") ? params.count("cpusPerTask") : flow.taskCores;
    settings.taskOverhead = choose.time("taskOverhead");
    settings.overlap = params.number("overlap");

    const Time wait = choose.time("localityWait", "spark.locality.wait", Time::fromSeconds(3));
    settings.waits = {choose.time("processWait", "spark.locality.wait.process", wait),
                      choose.time("nodeWait", "spark.locality.wait.node", wait),
                      choose.time("rackWait", "spark.locality.wait.rack", wait)};
    settings.legacyReset = choose.flag("legacyReset", "spark.locality.wait.legacyResetOnTaskLaunch", settings.version < 301);
    settings.reducerLocality = params.boolean("reducerLocality");
    settings.revive = choose.time("reviveInterval");
    settings.speculation = sparkSpeculationOf(params, choose, settings.version);

    settings.maxFailures = static_cast<std::uint32_t>(choose.number("maxFailures", "spark.task.maxFailures", 4, 1, 1000));
    settings.maxStageAttempts = params.count("maxStageAttempts");
    settings.fetchRetries = params.count("fetchRetries");
    settings.timeout = choose.time("timeout", "spark.network.timeout", Time::fromSeconds(120), "s");
    settings.retryWait = choose.time("retryWait");
    settings.shuffleService = choose.flag("shuffleService", "spark.shuffle.service.enabled", false);
    settings.excludeOnFailure = params.boolean("excludeOnFailure");
    settings.killAt = choose.time("killAt");
    settings.executorRestart = choose.time("executorRestart");

    settings.executorMemory = params.numberOr("executorMemory", 0);
    settings.memoryFraction = params.number("memoryFraction");
    settings.storageFraction = params.number("storageFraction");
    settings.expansion = params.number("expansion");
    settings.replicas = params.count("replicas");
    // The partitions of a log are those that adaptive execution has left.
    if (params.text("adaptive") == "auto" ? settings.version >= 302 && !flow.recorded : params.text("adaptive") == "true")
        settings.adaptive = sparkAdaptiveOf(params, settings.version, platform);
    if (const Status placed = placeSparkProcesses(params, platform, settings); !placed) return placed.error();
    return settings;
}

RegistryEntry sparkEntry() {
    RegistryEntry entry{
        "spark", "Apache Spark: stages of tasks on executors, with shuffle files, a cache and recovery by lineage",
        "apache/spark: DAGScheduler.scala, TaskSchedulerImpl.scala, TaskSetManager.scala", sparkSchedulingParams()};
    for (const std::vector<ParamDef>& more : {sparkFailureParams(), sparkDataParams()})
        entry.params.insert(entry.params.end(), more.begin(), more.end());
    return entry;
}

}  // namespace loom
