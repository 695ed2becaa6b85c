#include <utility>

#include "core/base/param_defs.h"
#include "core/base/ranges.h"
#include "core/features/scaling/autoscaler.h"
#include "core/features/scaling/by_alerts.h"
#include "core/features/scaling/cluster_autoscaler.h"
#include "core/features/scaling/dask_adaptive.h"
#include "core/features/scaling/failover_rule.h"
#include "core/features/scaling/hpa.h"
#include "core/features/scaling/queue_rule.h"
#include "core/features/scaling/spark_allocation.h"
#include "core/features/scaling/weekly_hours.h"
#include "core/io/archive/run_schema.h"

namespace loom {

namespace {

constexpr double kShortestScalingPeriod = 1e-3;  // s
constexpr double kLongestScalingTime = 7 * kSecondsInDay;

const std::vector<std::string>& hpaSelectWords() {
    static const std::vector<std::string> words{"max", "min", "disabled"};
    return words;
}

const std::vector<std::string>& expanderWords() {
    static const std::vector<std::string> words{"least-waste", "random", "most-pods", "least-nodes", "price", "priority"};
    return words;
}

ParamDef scalingTimeParam(const char* name, const char* value, const char* help, double low = 0) {
    return quantityParam(name, value, Dimension::time, low, kLongestScalingTime, help);
}

// The common parameters, followed by the rule's own.
std::vector<ParamDef> withScalingLimits(const char* period, const std::vector<ParamDef>& own, int least = 0) {
    std::vector<ParamDef> params{
        textParam("nodes", "*", "the nodes it manages: names, labels, groups or ranges such as n4..n9, separated by spaces")
            .names(Referent::selection, IfDeleted::dropEntry),
        integerParam("min", std::to_string(least), least, kMaxScaledNodes, "minimum number of nodes"),
        integerParam("max", "", 1, kMaxScaledNodes, "maximum number of nodes; unset: all managed nodes"),
        integerParam("initial", "", 0, kMaxScaledNodes, "nodes that are up at the start; unset: the minimum at that time"),
        scalingTimeParam("startup", "60s", "start-up time of a node; billing begins when it is ordered"),
        scalingTimeParam("period", period, "time between two evaluations of the cluster", kShortestScalingPeriod)};
    params.insert(params.end(), own.begin(), own.end());
    return params;
}

RegistryEntry hpaEntry() {
    return {"hpa", "Kubernetes' horizontal pod autoscaler: keeps the utilisation of the nodes near a target",
            "kubernetes/kubernetes, pkg/controller/podautoscaler",
            withScalingLimits(
                "15s",
                {integerParam("target", "80", 1, 1000, "target utilisation of the cores, in per cent"),
                 numberParam("tolerance", "0.1", 0, 1, "no scaling while the ratio of utilisation to target is this close to 1"),
                 integerParam("upPods", "4", 0, kMaxScaledNodes, "nodes it may add in one upPeriod; 0: no such policy"),
                 integerParam("upPercent", "100", 0, 1e6, "per cent it may add in one upPeriod; 0: no such policy"),
                 scalingTimeParam("upPeriod", "15s", "the period of the scale-up policies"),
                 choiceParam("upSelect", hpaSelectWords(),
                             "which scale-up policy applies: that of the largest or smallest step, or none"),
                 scalingTimeParam("upWindow", "0s", "scale-up stabilisation window: its lowest recommendation applies"),
                 integerParam("downPods", "0", 0, kMaxScaledNodes, "nodes it may remove in one downPeriod; 0: no such policy"),
                 integerParam("downPercent", "100", 0, 100, "per cent it may remove in one downPeriod; 0: no such policy"),
                 scalingTimeParam("downPeriod", "15s", "the period of the scale-down policies"),
                 choiceParam("downSelect", hpaSelectWords(),
                             "which scale-down policy applies: that of the largest or smallest step, or none"),
                 scalingTimeParam("downWindow", "300s", "scale-down stabilisation window: its highest recommendation applies")},
                1)};
}

RegistryEntry clusterAutoscalerEntry() {
    return {"cluster-autoscaler", "Kubernetes' cluster autoscaler: packs the tasks that fit nowhere onto new nodes",
            "kubernetes/autoscaler, cluster-autoscaler",
            withScalingLimits(
                "10s",
                {choiceParam("expander", expanderWords(), "how it chooses among kinds of nodes"),
                 integerParam("pods", "110", 1, 1e6, "maximum number of tasks per node"),
                 integerParam("threshold", "50", 0, 100, "per cent of cores and memory in use below which a node may be removed"),
                 scalingTimeParam("unneeded", "10min", "how long a node is not needed before it is removed"),
                 scalingTimeParam("afterAdd", "10min", "scale-down delay after a node was ordered"),
                 integerParam("emptyAtOnce", "10", 1, kMaxScaledNodes, "maximum number of empty nodes removed per evaluation"),
                 booleanParam("evict", true, "evict tasks that fit on other nodes; false: remove only empty nodes")})};
}

template <class Choice>
Choice scalingChoice(const Params& params, const std::string& name, const std::vector<std::string>& words) {
    return static_cast<Choice>(ranges::find(words, params.text(name)) - words.begin());
}

// Checked parameters, in the types that rules take.
struct ScalingParams {
    const Params& params;
    [[nodiscard]] Time time(const std::string& name) const { return Time::fromSeconds(params.number(name)); }
    [[nodiscard]] std::uint32_t count(const std::string& name) const { return static_cast<std::uint32_t>(params.integer(name)); }
    [[nodiscard]] std::optional<std::uint32_t> stated(const std::string& name) const {
        return params.has(name) ? std::optional(count(name)) : std::nullopt;
    }
    [[nodiscard]] HpaRules rules(const std::string& way) const {
        return {count(way + "Pods"), count(way + "Percent"), time(way + "Period"), time(way + "Window"),
                scalingChoice<HpaRules::Select>(params, way + "Select", hpaSelectWords())};
    }
};

Result<std::unique_ptr<Autoscaler>> makeScalingRule(const std::string& name, const Params& params, WallTime begins,
                                                    std::uint64_t seed) {
    using Rule = std::unique_ptr<Autoscaler>;
    const ScalingParams p{params};
    if (name == "hpa")
        return Rule(std::make_unique<HpaRule>(params.integer("target"), params.number("tolerance"), p.time("period"),
                                              HpaBehaviour(p.rules("up"), p.rules("down"))));
    if (name == "cluster-autoscaler")
        return Rule(std::make_unique<ClusterAutoscaler>(
            ClusterAutoscaler::Settings{scalingChoice<Expander>(params, "expander", expanderWords()), p.count("pods"),
                                        static_cast<double>(p.count("threshold")), p.time("unneeded"), p.time("afterAdd"),
                                        p.count("emptyAtOnce"), params.boolean("evict")},
            seed));
    if (name == "alerts") return Rule(std::make_unique<ScaledByAlerts>());
    if (name == "spark")
        return Rule(std::make_unique<SparkAllocation>(
            SparkAllocation::Settings{p.count("min"), p.stated("max").value_or(kMaxScaledNodes), params.number("ratio"),
                                      p.time("backlog"), p.time("sustained"), p.time("idle"), p.time("period")}));
    if (name == "dask")
        return Rule(std::make_unique<DaskAdaptive>(p.time("targetDuration"), p.count("waitCount"), p.time("period")));
    if (name == "queue")
        return Rule(std::make_unique<QueueLengthRule>(params.has("length") ? params.number("length") : 0, p.count("spare"),
                                                      p.time("idle")));
    if (name == "burst") return Rule(std::make_unique<QueueLengthRule>(0, 0, p.time("idle"), p.count("above")));
    if (name == "failover") return Rule(std::make_unique<FailoverRule>(p.time("after")));
    Result<std::vector<WeeklyHours>> hours = parseWeeklyHours(params.text("hours"));
    if (!hours) return failure("parameter 'hours' of timetable: %1", {hours.error().cause});
    return Rule(std::make_unique<TimetableRule>(std::move(*hours), begins, p.time("lead")));
}

}  // namespace

const std::vector<RegistryEntry>& autoscalerRegistry() {
    static const std::vector<RegistryEntry> table{
        hpaEntry(),
        clusterAutoscalerEntry(),
        {"spark", "Spark's dynamic allocation: doubles its request for as long as tasks wait",
         "apache/spark, ExecutorAllocationManager.scala",
         withScalingLimits("100ms", {numberParam("ratio", "1", 1e-6, 1, "share of the tasks that it wants nodes for"),
                                     scalingTimeParam("backlog", "1s", "how long tasks wait before the first request"),
                                     scalingTimeParam("sustained", "1s", "time between further requests", kShortestScalingPeriod),
                                     scalingTimeParam("idle", "60s", "how long a node is idle before it is removed")})},
        {"dask", "Dask's adaptive cluster: as many nodes as would do the known work in a given time",
         "dask/distributed, scheduler.py and deploy/adaptive_core.py",
         withScalingLimits(
             "1s",
             {scalingTimeParam("targetDuration", "5s", "time in which the known work should be done", kShortestScalingPeriod),
              integerParam("waitCount", "3", 1, 1e6, "consecutive evaluations that find a node idle before it is removed")})},
        {"queue", "the busy nodes, and one more for every so many waiting tasks", "",
         withScalingLimits("30s",
                           {numberParam("length", "", 1e-3, 1e9, "waiting tasks for each new node; unset: as many as fit on one"),
                            integerParam("spare", "0", 0, kMaxScaledNodes, "additional idle nodes to keep as headroom"),
                            scalingTimeParam("idle", "5min", "how long a node is idle before it is removed")})},
        {"timetable", "a set number of nodes at stated hours of the week, and the minimum at other times", "",
         withScalingLimits("1s", {textParam("hours", "Mon-Fri 08:00-18:00 4",
                                            "days, times and nodes, with semicolons between several; without days: daily"),
                                  scalingTimeParam("lead", "0s", "how long before their hours nodes are ordered")})},
        {"alerts", "keeps its nodes until the action of an alert scales them", "", withScalingLimits("15s", {}, 1),
         kWithFailures},
        {"burst", "cloud bursting: rents its nodes while too many tasks wait for the other nodes", "",
         withScalingLimits("10s", {integerParam("above", "0", 0, 1e9, "tasks that may wait before nodes are rented"),
                                   scalingTimeParam("idle", "60s", "how long a node is idle before it is removed")}),
         kWithSites},
        {"failover", "a standby: its nodes replace the cores of the other nodes while those are down", "",
         withScalingLimits("1s", {scalingTimeParam("after", "60s", "time to detect the outage and redirect the work")}),
         kWithSites},
    };
    return table;
}

Result<AutoscalerSetup> makeAutoscaler(const Spec& spec, WallTime begins, std::uint64_t seed) {
    const Result<const RegistryEntry*> entry = findEntry(autoscalerRegistry(), spec.name, Message("autoscaler"));
    if (!entry) return entry.error();
    const Result<Params> params = checkParams(spec, **entry);
    if (!params) return params.error();
    const ScalingParams p{*params};
    ScalingLimits limits{params->text("nodes"), p.count("min"),    p.stated("max"),
                         p.stated("initial"),   p.time("startup"), p.time("period")};
    const std::uint32_t most = limits.most.value_or(kMaxScaledNodes), initial = limits.initial.value_or(limits.least);
    if (limits.least > most) return failure("min is %1, more than max, which is %2", {limits.least, most});
    if (initial > most) return failure("initial is %1, more than max, which is %2", {initial, most});
    Result<std::unique_ptr<Autoscaler>> rule = makeScalingRule((*entry)->name, *params, begins, seed);
    if (!rule) return rule.error();
    return AutoscalerSetup{std::move(limits), std::move(*rule)};
}

}  // namespace loom
