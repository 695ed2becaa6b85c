#include "core/scenario/cluster/kept_nodes.h"

#include <map>
#include <set>
#include <tuple>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/model/platform/location.h"
#include "core/scenario/cluster/measured_cluster.h"
#include "core/scenario/cluster/node_kinds.h"

namespace loom {

namespace {

// flop/s
double capacityOfNode(const NodeInfo& node) {
    double capacity = node.speed * node.cores;
    for (const AcceleratorInfo& devices : node.accelerators) capacity += devices.speed * devices.count;
    return capacity;
}

// Edge devices are clients, which no size changes.
std::vector<const NodeInfo*> serversOf(const Platform& platform) {
    std::vector<const NodeInfo*> servers;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n)
        if (const NodeInfo& node = platform.node(NodeId(n)); node.cores > 0 && locationOf(node).tier != NodeTier::device)
            servers.push_back(&node);
    return servers;
}

// Another zone of the same region makes no difference.
bool areUnequal(const std::vector<const NodeInfo*>& servers) {
    return ranges::any_of(servers, [&](const NodeInfo* node) {
        const NodeInfo& other = *servers.front();
        const NodeLocation at = locationOf(*node), otherAt = locationOf(other);
        if (at.zone == otherAt.zone ? node->labels != other.labels : at.region != otherAt.region || at.tier != otherAt.tier)
            return true;
        return node->cores != other.cores || node->speed != other.speed || node->memory != other.memory ||
               node->accelerators != other.accelerators;
    });
}

bool spanZones(const std::vector<const NodeInfo*>& servers) {
    return ranges::any_of(servers,
                          [&](const NodeInfo* node) { return locationOf(*node).zone != locationOf(*servers.front()).zone; });
}

}  // namespace

std::vector<std::string> nodesFastestFirst(const Platform& platform) {
    struct Ranked {
        double capacity;
        std::size_t placeInZone;
        std::string name;
    };
    std::vector<Ranked> nodes;
    std::map<std::pair<std::string_view, double>, std::size_t> seen;  // by zone and capacity
    for (const NodeInfo* node : serversOf(platform))
        nodes.push_back({capacityOfNode(*node), seen[{locationOf(*node).zone, capacityOfNode(*node)}]++, node->name});
    stableSort(nodes, {}, [](const Ranked& node) { return std::pair(-node.capacity, node.placeInZone); });
    std::vector<std::string> names;
    names.reserve(nodes.size());
    for (Ranked& node : nodes) names.push_back(std::move(node.name));
    return names;
}

bool keepsFastestNodes(const ScenarioFile& file, const MeasuredCluster& cluster) {
    if (std::holds_alternative<Spec>(file.platform) || !std::holds_alternative<InlinePlatform>(cluster.adjustable)) return false;
    const std::vector<const NodeInfo*> servers = serversOf(cluster.platform);
    return areUnequal(servers) || spanZones(servers);
}

std::vector<Setting> settingsOfSize(const ScenarioFile& file, const MeasuredCluster& cluster, const Setting& size) {
    const Result<double> count = parseQuantity(size.value, Dimension::number);
    if (!count || *count >= cluster.measures.nodes || !keepsFastestNodes(file, cluster)) return {size};
    return {size, {kClusterAdd, kSlowestNodes}};
}

Message keptNodesPhrase(const Platform& before, const ScenarioFile& resized) {
    constexpr std::size_t kMostNamed = 4;
    const std::vector<const NodeInfo*> servers = serversOf(before);
    if (!areUnequal(servers) && (resized.failures.empty() || !spanZones(servers))) return {};
    const Result<Platform> after = resolvePlatform(resized.platform, resized.baseFolder, resized.seed);
    if (!after) return {};
    const std::vector<const NodeInfo*> remaining = serversOf(*after);
    if (remaining.size() >= servers.size()) return {};
    std::set<std::string> kept;
    Messages names, kinds;
    for (const NodeInfo* node : remaining) {
        kept.insert(node->name);
        if (names.size() < kMostNamed) names.push_back(Message::verbatim(node->name));
    }
    if (kept.size() == names.size()) return joinAsList(names);
    for (const KindOfNode& kind : nodeKindsOf(before))
        if (const auto count = ranges::count_if(kind.names, [&](const std::string& name) { return kept.contains(name); });
            count > 0)
            kinds.push_back(Message("%1 of the %2 like '%3'", {count, kind.count, kind.first}));
    if (kinds.size() <= kMostNamed) return joinAsList(kinds);
    names.push_back(Message("%1 more", {kept.size() - names.size()}));
    return joinAsList(names);
}

Message keptNodesSentence(const std::vector<std::pair<std::uint32_t, Message>>& sizes) {
    Messages parts;
    for (const auto& [count, kept] : sizes)
        if (!kept.empty()) parts.push_back(Message("%1 %plural{node|nodes}1: %2.", {count, kept}));
    return joinSentences(parts);
}

}  // namespace loom
