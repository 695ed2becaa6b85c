#include "core/scenario/sites/deployment.h"

#include <algorithm>
#include <sstream>

#include "core/base/ranges.h"
#include "core/model/platform/location.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

Status reserveUndeployed(const std::string& deployment, const Platform& platform, Bystanders& bystanders) {
    if (deployment.empty()) return Done{};
    std::vector<std::string_view> tiers;
    std::vector<bool> isDeployed;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeTier tier = locationOf(platform.node(NodeId(n))).tier;
        tiers.emplace_back(platform.computes(NodeId(n)) ? kTierWords[static_cast<std::size_t>(tier)] : "");
        isDeployed.push_back(tier == NodeTier::device);
    }
    std::string words = deployment;
    std::ranges::replace(words, '+', ' ');
    if (words.find_first_not_of(" \t\r\n") == std::string::npos) return failureAt(kDeploymentPath, "names no node");
    std::istringstream stream(words);
    for (std::string word; stream >> word;) {
        // A node is of a tier even if no label says so.
        if (ranges::count(tiers, word) > 0) {
            for (std::size_t n = 0; n < tiers.size(); ++n) isDeployed[n] = isDeployed[n] || tiers[n] == word;
            continue;
        }
        const Result<std::vector<NodeId>> nodes = selectNodes(word, platform);
        if (!nodes) return failureAt(kDeploymentPath, nodes.error().cause);
        for (const NodeId node : *nodes) isDeployed[node.index()] = true;
    }
    for (const NodeId node : bystanders.reserved) isDeployed[node.index()] = false;
    bystanders.reserved.clear();
    for (std::size_t n = 0; n < isDeployed.size(); ++n)
        if (!isDeployed[n]) bystanders.reserved.emplace_back(n);
    return Done{};
}

}  // namespace loom
