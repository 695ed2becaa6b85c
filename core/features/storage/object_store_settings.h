// The parameters of an object store, checked, and what follows from them alone; objectStoreEntry() says what each means.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/id.h"
#include "core/base/spec.h"
#include "core/base/time.h"

namespace loom {

class Platform;

struct ObjectStoreSettings {
    std::vector<NodeId> servers;       // nodes that hold the files round-robin; if empty, the store is external and uses no link
    std::vector<NodeId> serverOfFile;  // replaces round-robin where some files may not be on every server

    double getLatency = 0, putLatency = 0;  // s, mean
    double sigma = 0;
    double rate = 0;  // B/s of one connection; 0: no limit
    double part = 0;  // B; 0: whole files
    std::uint32_t streams = 1;
    double gets = 0, puts = 0;  // requests per second; 0 means unlimited
    Time retry;
    std::uint32_t attempts = 1;

    double cache = 0;      // B on each node
    double cacheRate = 0;  // B/s; 0: no limit
    bool leastRecentlyUsed = true;
    bool cachesWrites = true;

    // Returns none() where the store is beside the cluster.
    [[nodiscard]] NodeId serverOf(std::uint32_t file) const {
        if (file < serverOfFile.size()) return serverOfFile[file];
        return servers.empty() ? NodeId::none() : servers[file % servers.size()];
    }
    [[nodiscard]] std::uint32_t requestsFor(double bytes) const;
    // The number of successive rounds of requests, each of which pays the first-byte latency.
    [[nodiscard]] double roundsFor(double bytes) const;
    // B/s of all connections for one file; 0: no limit.
    [[nodiscard]] double rateFor(double bytes) const;
    // The time of a read without contention.
    [[nodiscard]] Time readTime(const Platform& platform, std::uint32_t file, double bytes, NodeId reader) const;
};

RegistryEntry objectStoreEntry();

// `nodes` are those of the key `on`; without any, the store is on the platform's storage node, if there is one.
ObjectStoreSettings objectStoreSettings(const Params& params, const std::vector<NodeId>& nodes, const Platform& platform);

}  // namespace loom
