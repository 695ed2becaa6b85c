#include "core/features/scaling/autoscaling_file.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "core/features/scaling/autoscaler.h"
#include "core/features/scaling/managed_pools.h"
#include "core/io/fields/fields.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

namespace {

constexpr double kLongestProviderTime = 7 * kSecondsInDay;
constexpr double kMaxPoolPriority = 1e9;
constexpr const char* kNodeSetHelp = "names, labels or groups of nodes, ranges such as n4..n9, or *, with blanks between";

void describeNodePool(Fields& f, NodePool& pool) {
    constexpr NumberRange kPoolSize{Dimension::number, 0, kMaxScaledNodes, true};
    f.title(Text("pool %1"), {pool.nodes});
    f.key("nodes", kNodeSetHelp).names(Referent::selection, IfDeleted::dropEntry).required().text(pool.nodes);
    f.key("min", "minimum number of nodes").slider(Text("minimum nodes"), kPoolSize).whole(pool.least, 0, kMaxScaledNodes);
    f.key("max", "maximum number of nodes; absent: all")
        .slider(Text("maximum nodes"), kPoolSize)
        .whole(pool.most, 0, kMaxScaledNodes);
    f.key("startup", "time from requesting a node until it takes work; default: the autoscaler's")
        .slider(Text("start-up time"))
        .quantity(pool.startup, Dimension::time, 0, kLongestProviderTime);
    f.key("priority", "pools with a higher priority grow first")
        .slider(Text("priority"))
        .number(pool.priority, -kMaxPoolPriority, kMaxPoolPriority);
}

void describeAutoscaler(Fields& f, Autoscaling& scaling) {
    f.key("use", "the autoscaler; 'clusterloom autoscalers' lists them")
        .required()
        .registry(autoscalerRegistry)
        .slider()
        .spec(scaling.rule);
    if (f.lostTarget()) f.dropEntry();
    f.key("pools", "node pools, each with its own limits").objects("nodePool", scaling.pools, describeNodePool);
    if (f.lostTarget()) f.dropEntry();
}

void describeSpotReclaims(Fields& f, SpotReclaims& spot) {
    const SpotReclaims absent;
    f.about("spot nodes that their provider interrupts; needs 'every' or 'at'");
    f.title(Text("Spot nodes %1"), {spot.nodes});
    f.key("nodes", kNodeSetHelp).names(Referent::selection, IfDeleted::dropEntry).byDefault(absent.nodes).text(spot.nodes);
    f.key("every", "mean time between two interruptions of one node")
        .slider(Text("interrupted every"), {Dimension::time, 1})
        .seconds(spot.every, 1);
    f.key("at", "times at which all these nodes are interrupted").quantities(spot.at, Dimension::time);
    f.key("notice", "warning time, in which a node takes no new work; default 2 min")
        .byDefault(absent.notice)
        .slider(Text("notice"))
        .seconds(spot.notice, 0, kLongestProviderTime);
    f.key("back", "time until the node returns or can be requested again; default 5 min")
        .byDefault(absent.back)
        .orWord("never", spot.back.isNever())
        .slider(Text("back after"))
        .time(spot.back);
    if (f.says("back", "never")) spot.back = Time::never();
    if (spot.every == 0 && spot.at.empty())
        f.fail("every", Message("is missing; give the mean time between two interruptions, or times under 'at'"));
}

}  // namespace

void describeAutoscaling(Fields& f, ScenarioFile& file) {
    Autoscaling& scaling = file.autoscaling;
    for (const std::string key : {"nodes", "min", "max", "initial", "startup", "period"})
        if (const Json* given = f.find("autoscaler"); given != nullptr && given->contains(key))
            f.fail("autoscaler." + key, Message("is a parameter of the rule; write it as in \"hpa[%1=...]\"", {key}));
    // The pools may not fit another rule, so a rule that is set by path replaces them.
    f.key("autoscaler", "autoscaling policy (see 'clusterloom autoscalers'); the platform gives the maximum size")
        .since(kWithJobs)
        .orWord("none")
        .textFor("use")
        .replacedWhole()
        .writtenIf(scaling.rule.has_value())
        .writtenShortIf(scaling.pools.empty())
        .title(Text("Autoscaler"))
        .object("autoscaler", scaling, describeAutoscaler);
    if (f.lostTarget()) scaling = {};
}

void describeSpotNodes(Fields& f, FailurePlan& plan) {
    f.key("spot", "interruptions of spot nodes").since(kWithJobs).objects("spot", plan.spot, describeSpotReclaims);
}

Status resolveSpotNodes(Scenario& scenario) {
    const std::vector<SpotReclaims>& spot = scenario.file.failures.spot;
    for (std::size_t i = 0; i < spot.size(); ++i)
        if (const Result<std::vector<NodeId>> nodes = selectNodes(spot[i].nodes, *scenario.platform); !nodes)
            return failureAt("failures.spot[" + std::to_string(i) + "].nodes", nodes.error().cause);
    return Done{};
}

Status resolveAutoscaling(Scenario& scenario) {
    std::optional<Spec>& rule = scenario.file.autoscaling.rule;
    if (!rule) return Done{};
    Result<Spec> registered = asRegistered(*rule, autoscalerRegistry(), Message("autoscaler"));
    if (!registered) return failureAt("autoscaler", registered.error().cause);
    rule = std::move(*registered);
    if (const Result<ManagedNodes> managed = manageNodes(scenario); !managed) return managed.error();
    return Done{};
}

}  // namespace loom
