// Chooses a replica for each request.
#pragma once

#include "sim/features/serving/driver/replica_server.h"
#include "sim/features/systems/balancer.h"

namespace loom {

// The settings and the servers must outlive it.
class RequestRouter {
public:
    RequestRouter(const ServingSettings& settings, std::span<ReplicaServer> servers, const RandomStream& draws)
        : settings_(settings), servers_(servers), balancer_(draws), loads_(servers.size()) {}

    // Returns null if no replica takes the request now.
    ReplicaServer* choose(const ReplicaRequest& request, Time now);

private:
    void keepLongestPrefix(const ReplicaRequest& request);
    std::size_t leastLoaded(Time now);

    const ServingSettings& settings_;
    std::span<ReplicaServer> servers_;
    Balancer balancer_;
    std::vector<std::uint64_t> loads_;  // by server, as last polled
    Time nextPoll_;
    std::vector<std::size_t> candidates_;  // ascending
};

}  // namespace loom
