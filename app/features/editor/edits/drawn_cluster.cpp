#include "app/features/editor/edits/drawn_cluster.h"

#include <algorithm>
#include <utility>

#include "app/features/editor/edits/references.h"
#include "core/base/ranges.h"
#include "core/scenario/cluster/link_graph.h"
#include "core/scenario/drawn_form.h"

namespace loom {

namespace {

constexpr std::size_t kMaxLooseNodes = 8;  // the most nodes on a switch that is drawn without a rack

// A switch becomes a rack if its nodes belong to one group, or if it has many nodes.
void findRacks(InlinePlatform& cluster) {
    InlinePlatform trial = cluster;
    for (InlineSwitch& each : trial.graph->switches) each.group = each.id;
    const RackPositions positions = rackPositions(trial);
    std::vector<NameList> groups(cluster.graph->switches.size());
    for (const InlineNode& node : cluster.nodes)
        if (const auto position = positions.find(node.id); position != positions.end())
            groups[position->second.rack].push_back(node.group);
    for (std::size_t s = 0; s < groups.size(); ++s) {
        InlineSwitch& each = cluster.graph->switches[s];
        if (each.group.empty() && groups[s].size() > 1 && nameSet(groups[s]).size() == 1) each.group = groups[s].front();
        if (each.group.empty() && groups[s].size() > kMaxLooseNodes) each.group = each.id;
    }
}

}  // namespace

Result<bool> drawCluster(ScenarioFile& file, const Platform* used) {
    auto* written = std::get_if<InlinePlatform>(&file.platform);
    if (written != nullptr && written->nodes.empty() && !written->graph) {
        *written = {};
        written->graph.emplace();
    }
    if (written != nullptr && written->graph) {
        if (written->positions.empty()) findRacks(*written);
        return true;
    }
    // The scenario's own platform has no cores on the nodes that its workload cannot use.
    const Result<Platform> whole = resolvePlatform(file.platform, file.baseFolder, file.seed);
    if (!whole) return whole.error();
    Result<DrawnForm> form = drawnForm(*whole);
    if (!form) return form.error();
    if (written != nullptr) form->platform.positions = written->positions;
    Renaming links;
    for (std::size_t l = 0; l < whole->linkCount(); ++l) links.emplace(whole->link(LinkId(l)).name, form->links[l]);
    renameLinkReferences(file, links);
    NameList order;  // random cuts are drawn by the numbers of the links
    for (const InlineCable& cable : form->platform.graph->cables)
        for (std::string& link : cableLinks(cable)) order.push_back(std::move(link));
    findRacks(form->platform);
    file.platform = std::move(form->platform);
    return form->sameRoutes && (used == nullptr || whole->totalCores() == used->totalCores()) &&
           (file.failures.randomCuts.empty() || order == form->links);
}

RackPositions rackPositions(const InlinePlatform& cluster) {
    const InlineLinkGraph& graph = *cluster.graph;
    std::unordered_map<std::string, std::size_t> racks;
    for (std::size_t s = 0; s < graph.switches.size(); ++s)
        if (!graph.switches[s].group.empty()) racks[graph.switches[s].id] = s;
    NameSet nodes;
    for (const InlineNode& node : cluster.nodes)
        if (!node.storage) nodes.insert(node.id);
    RackPositions positions;
    for (std::size_t c = 0; c < graph.cables.size(); ++c) {
        const InlineCable& cable = graph.cables[c];
        if (nodes.contains(cable.from) && racks.contains(cable.to))
            positions.emplace(cable.from, RackPosition{racks[cable.to], c});
        if (nodes.contains(cable.to) && racks.contains(cable.from))
            positions.emplace(cable.to, RackPosition{racks[cable.from], c});
    }
    return positions;
}

InlineCable rackCable(const InlinePlatform& cluster, const std::string& rack) {
    const std::vector<InlineCable>& cables = cluster.graph->cables;
    auto model = cables.end();
    for (const auto& [node, position] : rackPositions(cluster))
        if (cluster.graph->switches[position.rack].id == rack)
            model = std::min(model, cables.begin() + static_cast<std::ptrdiff_t>(position.cable));
    if (model == cables.end()) model = ranges::find_if(cables, [](const InlineCable& cable) { return cable.from != cable.to; });
    InlineCable cable = model != cables.end() ? *model : InlineCable{.bandwidth = 125e6, .latency = 50e-6};
    cable.id = cable.from = cable.to = std::string();
    return cable;
}

}  // namespace loom
