// The parameters of a fleet of replicas. Those of one replica are in replica_setup.h.
#pragma once

#include "core/base/spec.h"

namespace loom {

enum class RoutingPolicy : std::uint8_t { leastTokens, roundRobin, random, shortestQueue, prefix };
enum class ReplicaUtilisation : std::uint8_t { requests, cache, busy };

// Times are in s.
struct ServingSettings {
    std::uint32_t prefillReplicas = 0;  // the first so many only prefill, and the others only decode
    RoutingPolicy router = RoutingPolicy::leastTokens;
    double routerDelay = 0;
    std::uint32_t maxOngoingRequests = 0, maxImbalance = 0;
    double ttftGoal = 0, tpotGoal = 0, latencyGoal = 0;  // infinite where there is none
    std::uint32_t warmUp = 0;                            // requests for each concurrent user
    double startup = 0, timeout = 0;
    double loadBandwidth = 0;  // B/s of each GPU
    std::uint32_t retries = 0;
    ReplicaUtilisation scaleOn = ReplicaUtilisation::requests;
};

RegistryEntry servingEntry();
ServingSettings servingSettings(const Params& params, bool hasTokens, Messages& warnings);

}  // namespace loom
