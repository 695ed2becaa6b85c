#include "core/scenario/managed_nodes.h"

#include <sstream>

#include "core/extension/core_feature.h"
#include "core/model/cost/places.h"
#include "core/model/platform/computing_nodes.h"
#include "core/model/platform/location.h"
#include "core/systems/system.h"

namespace loom {

namespace {

// Marks the nodes that the word selects, and returns whether there are any.
bool markSelected(const std::string& word, const Platform& platform, std::vector<bool>& selected) {
    const std::size_t dots = word.find("..");
    const NodeId first = dots == std::string::npos ? NodeId::none() : platform.find(word.substr(0, dots));
    const NodeId last = first.valid() ? platform.find(word.substr(dots + 2)) : NodeId::none();
    bool any = false;
    for (std::size_t n = 0; n < selected.size(); ++n) {
        const NodeId node(n);
        const bool named = word == "*" || answersTo(platform.node(node), word) || (last.valid() && first <= node && node <= last);
        if (named && platform.computes(node)) selected[n] = any = true;
    }
    return any;
}

}  // namespace

Result<std::vector<NodeId>> selectNodes(const std::string& words, const Platform& platform) {
    std::vector<bool> selected(platform.nodeCount());
    if (!markSelected(words, platform, selected)) {  // a name may hold blanks
        std::istringstream in(words);
        for (std::string word; in >> word;)
            if (!markSelected(word, platform, selected))
                return failure("no node with cores has the name, label or group '%1'", {word});
    }
    std::vector<NodeId> nodes;
    for (std::size_t n = 0; n < selected.size(); ++n)
        if (selected[n]) nodes.emplace_back(n);
    if (nodes.empty()) return failure("no node is named; '*' stands for all");
    return nodes;
}

std::vector<std::string> namedClients(const ScenarioFile& file) {
    std::vector<std::string> selections;
    callEach(coreFeatures(), &CoreFeature::addClients, file, selections);
    return selections;
}

std::vector<bool> clientNodes(const Platform& platform, const ScenarioFile& file) {
    std::vector<bool> isClient(platform.nodeCount());
    for (std::size_t n = 0; n < isClient.size(); ++n) isClient[n] = locationOf(platform.node(NodeId(n))).tier == NodeTier::device;
    for (const std::string& words : namedClients(file))
        if (const Result<std::vector<NodeId>> nodes = selectNodes(words, platform))
            for (const NodeId node : *nodes) isClient[node.index()] = true;
    return isClient;
}

std::vector<bool> clientNodes(const Scenario& scenario) {
    return scenario.file.modelRevision > ModelRevision::version18 ? clientNodes(*scenario.platform, scenario.file)
                                                                  : std::vector<bool>(scenario.platform->nodeCount());
}

std::uint32_t serverCount(const Scenario& scenario) {
    const std::vector<bool> isClient = clientNodes(scenario);
    std::uint32_t count = 0;
    for (std::size_t n = 0; n < isClient.size(); ++n) count += scenario.platform->computes(NodeId(n)) && !isClient[n] ? 1 : 0;
    return count > 0 ? count : static_cast<std::uint32_t>(computingNodeCount(*scenario.platform));
}

std::span<const std::vector<NodeId>> replicasOf(const Scenario& scenario) {
    return scenario.system != nullptr ? scenario.system->replicas : std::span<const std::vector<NodeId>>();
}

std::vector<bool> nodesHiddenByReplicas(const Scenario& scenario) {
    std::vector<bool> hidden(scenario.platform->nodeCount(), !replicasOf(scenario).empty());
    for (const std::vector<NodeId>& replica : replicasOf(scenario)) hidden[replica.front().index()] = false;
    return hidden;
}

}  // namespace loom
