// Where workers and the shards of parameter servers are, and the flows between them.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/ranges.h"
#include "core/features/training/data_parallel/data_parallel_settings.h"
#include "core/model/platform/message_cost.h"
#include "core/model/platform/platform.h"

namespace loom {

// Workers with consecutive ranks that face the servers as one. The first pulls and pushes.
struct WorkerTeam {
    std::uint32_t first = 0, size = 1;
};

// One flow of a team's pull or push.
struct ShardSlice {
    std::uint32_t shard = 0;
    double share = 0;           // its share of the bytes
    std::uint16_t streams = 1;  // the shards that it stands for
};

// Ranks are the workers, then the dedicated servers. A machine is a server of a `gpu-cluster`, or a node of another platform.
struct ShardLayout {
    std::vector<NodeId> rankNodes;  // by rank
    std::uint32_t workers = 0;
    // Both empty under ddp.
    std::vector<WorkerTeam> teams = {};
    std::vector<std::uint32_t> hosts = {};  // by shard: the rank on whose node it is

    [[nodiscard]] std::uint32_t shards() const { return static_cast<std::uint32_t>(hosts.size()); }
    [[nodiscard]] bool holdsShard(std::uint32_t rank) const { return ranges::find(hosts, rank) != hosts.end(); }
    // One slice per shard. Beyond kMaxWaveFlows in all, a team has fewer and larger ones; each team and each shard still moves
    // its own bytes.
    [[nodiscard]] std::vector<ShardSlice> slicesOf(std::uint32_t team) const;
    // An upper bound on the flows of one pull by all teams.
    [[nodiscard]] double waveFlows() const;
    [[nodiscard]] bool isBundled() const { return teams.size() * hosts.size() > kMaxWaveFlows; }

    static constexpr std::uint64_t kMaxWaveFlows = 4096;
};

// `usable` are the nodes that ranks may take, server by server. Without `workers` in the settings there are at most
// `maxWorkers`.
Result<ShardLayout> layOutShards(const DataParallelSettings& settings, const Platform& platform,
                                 const std::vector<NodeId>& usable, std::uint32_t maxWorkers);

// A wave in which the last `teams` all move n bytes takes alpha + n beta: the longest route, and the busiest link or slowest
// flow.
MessageCost shardWaveCost(const ShardLayout& layout, const Platform& platform, const NetworkFactors& network, std::size_t teams);

}  // namespace loom
