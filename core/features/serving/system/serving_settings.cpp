#include "core/features/serving/system/serving_settings.h"

#include <cmath>

#include "core/base/param_defs.h"
#include "core/features/serving/model/replica_setup.h"

namespace loom {

RegistryEntry servingEntry() {
    const auto span = [](const char* name, const char* value, const char* help) {
        return quantityParam(name, value, Dimension::time, 0, 1e6, help);
    };
    RegistryEntry entry{
        "serving",
        "Replicas of a model that answer requests in batches behind a router, as with vLLM",
        "Kwon et al., SOSP 2023; Patel et al., ISCA 2024; vLLM",
        {integerParam("replicas", "", 1, kMaxGpus,
                      "replicas of the model, or with an autoscaler their maximum; unset: as many as fit"),
         integerParam("prefillReplicas", "0", 0, kMaxGpus,
                      "how many of the replicas only prefill, and send the KV cache to the others"),
         choiceParam("router", {"least-tokens", "round-robin", "random", "shortest-queue", "prefix"},
                     "how a request's replica is chosen"),
         span("routerDelay", "0", "time for which the router uses the loads that it has polled"),
         integerParam("maxOngoingRequests", "", 1, 1e9,
                      "the most requests on a replica; the others wait in one queue at the router"),
         integerParam("maxImbalance", "8", 0, 1e9,
                      "the router prefix avoids a replica that is more requests ahead of another (assumed)"),
         span("ttftGoal", "1s", "the longest time to first token that counts for goodput"),
         span("tpotGoal", "50ms", "the longest time per output token that counts for goodput"),
         span("latencyGoal", "", "the longest end-to-end latency that counts for goodput"),
         integerParam("warmUp", "0", 0, 1000,
                      "with concurrency, so many requests for each user at the start count for no latency but ITL"),
         span("startup", "60s", "time to start a replica's engine, without loading its weights (assumed)"),
         quantityParam("loadBandwidth", "2GBps", Dimension::bandwidth, 1e5, 1e15,
                       "rate at which each GPU loads its weights (assumed)"),
         span("timeout", "10s", "silence after which a replica counts as failed (assumed)"),
         integerParam("retries", "3", 0, 1000, "how often a request is sent again after a failure"),
         choiceParam(
             "scaleOn", {"requests", "cache", "busy"},
             "a replica's utilisation for hpa: its requests over targetRequests, its use of the KV cache, or its busy time"),
         integerParam("targetRequests", "32", 1, 1e6, "the requests that an autoscaler takes for a full replica (assumed)")}};
    const std::vector<ParamDef> ofReplica = replicaParams();
    entry.params.insert(entry.params.begin() + 1, ofReplica.begin(), ofReplica.end());
    return entry;
}

ServingSettings servingSettings(const Params& params, bool hasTokens, Messages& warnings) {
    const auto router = params.choice<RoutingPolicy>("router");
    const auto warnOfRouter = [&](const char* name) {
        if (params.isGiven(name))
            warnings.push_back(Message("serving: `%1` has no effect with the router %2", {name, params.text("router")})
                                   .tagged(MessageTag::unusedSetting));
    };
    if (router != RoutingPolicy::prefix) warnOfRouter("maxImbalance");
    if (router == RoutingPolicy::roundRobin || router == RoutingPolicy::random) warnOfRouter("routerDelay");
    for (const char* name : {"ttftGoal", "tpotGoal"})
        if (!hasTokens && params.isGiven(name))
            warnings.push_back(Message("serving: `%1` has no effect on a model without tokens; use `latencyGoal`", {name})
                                   .tagged(MessageTag::unusedSetting));
    return {.prefillReplicas = params.count("prefillReplicas"),
            .router = router,
            .routerDelay = params.number("routerDelay"),
            .maxOngoingRequests = params.optionalCount("maxOngoingRequests").value_or(UINT32_MAX),
            .maxImbalance = params.count("maxImbalance"),
            .ttftGoal = hasTokens ? params.number("ttftGoal") : HUGE_VAL,
            .tpotGoal = hasTokens ? params.number("tpotGoal") : HUGE_VAL,
            .latencyGoal = params.numberOr("latencyGoal", HUGE_VAL),
            .warmUp = params.count("warmUp"),
            .startup = params.number("startup"),
            .timeout = params.number("timeout"),
            .loadBandwidth = params.number("loadBandwidth"),
            .retries = params.count("retries"),
            .scaleOn = params.choice<ReplicaUtilisation>("scaleOn")};
}

}  // namespace loom
