#include "core/features/storage/object_store_settings.h"

#include <algorithm>
#include <cmath>

#include "core/base/param_defs.h"
#include "core/model/platform/platform.h"

namespace loom {

namespace {

// Amazon S3's limit on the parts of one object. Its clients enlarge the parts to stay within it.
constexpr double kMaxObjectParts = 10'000;

}  // namespace

// Latency and limits are those of one prefix in Amazon S3's "Request rate and performance guidelines".
RegistryEntry objectStoreEntry() {
    return {
        "object",
        "an object store: whole files by request, with latency, limits, and caches on the nodes",
        "Amazon S3 User Guide",
        {quantityParam("latency", "100ms", Dimension::time, 0, 1e6, "mean time to the first byte of a request, s"),
         quantityParam("putLatency", "", Dimension::time, 0, 1e6, "mean time to the first byte of a write, s; default: latency"),
         numberParam("sigma", "0", 0, 3, "spread of the latency, which is log-normal; 0 = always the same"),
         quantityParam("rate", "90MBps", Dimension::bandwidth, 0, 1e18,
                       "maximum bandwidth of one connection, B/s; 0 = unlimited"),
         quantityParam("part", "0", Dimension::bytes, 0, 1e21, "size of one request, B; 0 = a whole file"),
         integerParam("streams", "1", 1, 1e4, "parts of one file that are transferred concurrently"),
         numberParam("gets", "5500", 0, 1e12, "read requests per second; 0 = unlimited"),
         numberParam("puts", "3500", 0, 1e12, "write requests per second; 0 = unlimited"),
         quantityParam("retry", "1s", Dimension::time, 1e-3, 1e6, "delay before a failed transfer is retried, s"),
         integerParam("attempts", "10", 1, 1e4, "attempts at one transfer before the run fails"),
         quantityParam("cache", "0", Dimension::bytes, 0, 1e21, "cache size per node, B"),
         quantityParam("cacheRate", "0", Dimension::bandwidth, 0, 1e18, "how fast a node reads from its cache, B/s; 0 = at once"),
         choiceParam("eviction", {"lru", "fifo"}, "cache eviction policy: least recently used, or oldest first"),
         booleanParam("cacheWrites", true, "a node also caches what it writes")}};
}

ObjectStoreSettings objectStoreSettings(const Params& params, const std::vector<NodeId>& nodes, const Platform& platform) {
    ObjectStoreSettings settings;
    settings.servers = nodes.empty() && platform.storage().valid() ? std::vector{platform.storage()} : nodes;
    settings.getLatency = params.number("latency");
    settings.putLatency = params.has("putLatency") ? params.number("putLatency") : settings.getLatency;
    settings.sigma = params.number("sigma");
    settings.rate = params.number("rate");
    settings.part = params.number("part");
    settings.streams = static_cast<std::uint32_t>(params.integer("streams"));
    settings.gets = params.number("gets");
    settings.puts = params.number("puts");
    settings.retry = Time::fromSeconds(params.number("retry"));
    settings.attempts = static_cast<std::uint32_t>(params.integer("attempts"));
    settings.cache = params.number("cache");
    settings.cacheRate = params.number("cacheRate");
    settings.leastRecentlyUsed = params.text("eviction") == "lru";
    settings.cachesWrites = params.boolean("cacheWrites");
    return settings;
}

std::uint32_t ObjectStoreSettings::requestsFor(double bytes) const {
    return part > 0 ? static_cast<std::uint32_t>(std::clamp(std::ceil(bytes / part), 1.0, kMaxObjectParts)) : 1;
}

double ObjectStoreSettings::roundsFor(double bytes) const { return std::ceil(static_cast<double>(requestsFor(bytes)) / streams); }

double ObjectStoreSettings::rateFor(double bytes) const { return rate * std::min(streams, requestsFor(bytes)); }

Time ObjectStoreSettings::readTime(const Platform& platform, std::uint32_t file, double bytes, NodeId reader) const {
    double latency = getLatency * roundsFor(bytes), moving = rate > 0 ? bytes / rateFor(bytes) : 0;
    if (const NodeId server = serverOf(file); server.valid() && server != reader) {
        const PathCost path = platform.pathCost(server, reader);
        if (!path.reachable) return Time::never();
        latency += path.latency;
        moving = std::max(moving, bytes / path.bandwidth);
    }
    return Time::fromSeconds(latency + moving);
}

}  // namespace loom
