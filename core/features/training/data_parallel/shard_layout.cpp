#include "core/features/training/data_parallel/shard_layout.h"

#include <algorithm>

#include "core/model/platform/gpu_cluster.h"

namespace loom {

namespace {

// Where each machine begins among nodes that stand machine by machine, and their end.
std::vector<std::uint32_t> machineBorders(const Platform& platform, const std::vector<NodeId>& nodes) {
    const bool byGroup = platform.description().starts_with(kGpuClusterName);
    std::vector<std::uint32_t> borders;
    for (std::uint32_t index = 0; index < nodes.size(); ++index)
        if (index == 0 || (byGroup ? platform.node(nodes[index]).group != platform.node(nodes[index - 1]).group
                                   : nodes[index] != nodes[index - 1]))
            borders.push_back(index);
    borders.push_back(static_cast<std::uint32_t>(nodes.size()));
    return borders;
}

// Places workers on the nodes round robin. Those of one node have consecutive ranks.
Result<std::vector<NodeId>> placeDataWorkers(const DataParallelSettings& settings, const Platform& platform,
                                             const std::vector<NodeId>& nodes, std::uint32_t workers) {
    std::vector<std::uint32_t> taken(nodes.size());
    for (std::uint32_t left = workers, round = 0; left > 0; ++round) {
        const std::uint32_t before = left;
        for (std::size_t index = 0; index < nodes.size() && left > 0; ++index)
            if (platform.node(nodes[index]).cores > round) {
                ++taken[index];
                --left;
            }
        if (left == before)
            return settings.refusal(
                Message("%1 workers do not fit: the cluster has %2 cores or GPUs for them", {workers, workers - left}));
    }
    std::vector<NodeId> rankNodes;
    for (std::size_t index = 0; index < nodes.size(); ++index) rankNodes.insert(rankNodes.end(), taken[index], nodes[index]);
    return rankNodes;
}

// Takes the last machines from `nodes`, and returns the first node of each.
Result<std::vector<NodeId>> takeServerMachines(const DataParallelSettings& settings, const Platform& platform,
                                               std::vector<NodeId>& nodes) {
    const std::vector<std::uint32_t> borders = machineBorders(platform, nodes);
    const auto machines = static_cast<std::uint32_t>(borders.size() - 1);
    const std::uint32_t shards = settings.servers->shards.value_or(std::max(1U, machines / 5));
    if (shards >= machines)
        return settings.refusal(
            Message("dedicated shards (%1) leave none of the machines (%2) to the workers; take fewer, or dedicated=false",
                    {shards, machines}));
    std::vector<NodeId> rankNodes;
    for (std::uint32_t machine = machines - shards; machine < machines; ++machine) rankNodes.push_back(nodes[borders[machine]]);
    nodes.resize(borders[machines - shards]);
    return rankNodes;
}

// Places shards round robin over the machines, and within a machine over its workers.
std::vector<std::uint32_t> hostsAmongWorkers(const std::vector<std::uint32_t>& borders, std::uint32_t shards) {
    std::vector<std::uint32_t> hosts;
    for (std::uint32_t shard = 0, machines = static_cast<std::uint32_t>(borders.size() - 1); shard < shards; ++shard) {
        const std::uint32_t first = borders[shard % machines], size = borders[shard % machines + 1] - first;
        hosts.push_back(first + shard / machines % size);
    }
    return hosts;
}

// The teams lie side by side on a line that is wound so often round the circle of shards. With one turn for each team, each
// meets every shard.
std::uint64_t shardTurns(const ShardLayout& layout) {
    return std::min<std::uint64_t>(layout.teams.size(), std::max<std::uint64_t>(2, ShardLayout::kMaxWaveFlows / layout.shards()));
}

}  // namespace

std::vector<ShardSlice> ShardLayout::slicesOf(std::uint32_t team) const {
    const std::uint64_t width = teams.size(), length = shardTurns(*this) * shards();
    // Half a turn keeps a team's few flows away from the shard on its own machine.
    const std::uint64_t shift = isBundled() ? shards() / 2 : 0;
    std::vector<ShardSlice> slices;
    for (std::uint64_t at = team * length, end = at + length; at < end;) {
        const std::uint64_t next = std::min(end, (at / width + 1) * width);
        const std::uint64_t streams = std::clamp<std::uint64_t>((next - at) * shards() / length, 1, 0xFFFF);
        slices.push_back({static_cast<std::uint32_t>((at / width + shift) % shards()),
                          static_cast<double>(next - at) / static_cast<double>(length), static_cast<std::uint16_t>(streams)});
        at = next;
    }
    return slices;
}

double ShardLayout::waveFlows() const {
    return static_cast<double>(shardTurns(*this) * shards() + (isBundled() ? teams.size() : 0));
}

Result<ShardLayout> layOutShards(const DataParallelSettings& settings, const Platform& platform,
                                 const std::vector<NodeId>& usable, std::uint32_t maxWorkers) {
    std::vector<NodeId> nodes = usable;
    Result<std::vector<NodeId>> dedicated = std::vector<NodeId>{};
    if (settings.servers && settings.servers->dedicated) dedicated = takeServerMachines(settings, platform, nodes);
    if (!dedicated) return dedicated.error();
    const std::uint32_t workers = settings.workers.value_or(std::min(static_cast<std::uint32_t>(nodes.size()), maxWorkers));
    Result<std::vector<NodeId>> rankNodes = placeDataWorkers(settings, platform, nodes, workers);
    if (!rankNodes) return rankNodes.error();
    ShardLayout layout{std::move(*rankNodes), workers};
    if (!settings.servers) return layout;

    const std::vector<std::uint32_t> borders = machineBorders(platform, layout.rankNodes);
    const auto machines = static_cast<std::uint32_t>(borders.size() - 1);
    for (std::uint32_t team = 0; team < (settings.servers->aggregates ? machines : workers); ++team)
        layout.teams.push_back(settings.servers->aggregates ? WorkerTeam{borders[team], borders[team + 1] - borders[team]}
                                                            : WorkerTeam{team, 1});
    const std::uint32_t shards = settings.servers->shards.value_or(machines), maxShards = std::max(workers, 256U);
    if (dedicated->empty() && shards > maxShards)
        return settings.refusal(Message("at most %1 `shards` can be on the machines of these workers", {maxShards}));
    if (dedicated->empty()) layout.hosts = hostsAmongWorkers(borders, shards);
    for (const NodeId node : *dedicated) {
        layout.hosts.push_back(static_cast<std::uint32_t>(layout.rankNodes.size()));
        layout.rankNodes.push_back(node);
    }
    return layout;
}

MessageCost shardWaveCost(const ShardLayout& layout, const Platform& platform, const NetworkFactors& network, std::size_t teams) {
    MessageCost cost;
    std::vector<double> shares(teams > 0 ? platform.linkCount() : 0);
    std::vector<LinkId> route;
    for (auto team = static_cast<std::uint32_t>(layout.teams.size() - teams); team < layout.teams.size(); ++team)
        for (const ShardSlice& slice : layout.slicesOf(team)) {
            const NodeId from = layout.rankNodes[layout.teams[team].first], to = layout.rankNodes[layout.hosts[slice.shard]];
            const MessageCost alone = messageCost(platform, from, to, network);
            cost = {std::max(cost.alpha, alone.alpha), std::max(cost.beta, alone.beta * slice.share / slice.streams)};
            route.clear();
            if (from == to || !platform.route(from, to, route)) continue;
            for (const LinkId link : route) {
                const LinkInfo& info = platform.link(link);
                if (info.sharing != Sharing::shared) continue;
                shares[link.index()] += slice.share;
                cost.beta = std::max(cost.beta, shares[link.index()] / info.bandwidth / network.bandwidthFactor);
            }
        }
    return cost;
}

}  // namespace loom
