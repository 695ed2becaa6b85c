#include "core/results/sites/site_map.h"

#include <map>
#include <utility>

#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/model/platform/edge_devices.h"
#include "core/scenario/scenario.h"

namespace loom {

namespace {

// By node; empty where it is cabled to none.
std::vector<std::string_view> switchNamesOf(const Platform& platform) {
    std::vector<std::string_view> names(platform.nodeCount());
    for (const auto [from, to] : platform.topology().ends)
        if (from < names.size() && to >= names.size()) names[from] = platform.topology().vertices[to].name;
    return names;
}

bool hasDataRestrictions(const Scenario& scenario) {
    return static_cast<bool>(firstAnswer(coreFeatures(), &CoreFeature::dataRestrictions, scenario));
}

}  // namespace

Message tierName(NodeTier tier) { return Message("%select{devices|edge|cloud}1", {static_cast<int>(tier)}); }

Message MappedSite::title() const {
    if (!sharesName) return Message::verbatim(std::string(name));
    const bool showsProvider = location.tier == NodeTier::cloud && !location.provider.empty();
    return {Text("%1 (%2)", "site"),
            {name, showsProvider ? Message::verbatim(std::string(location.provider)) : tierName(location.tier)}};
}

SiteMap::SiteMap(const Platform& platform) : platform_(&platform) {
    std::map<std::pair<std::string_view, NodeLocation>, std::uint32_t> known;
    const auto siteCalled = [&](std::string_view name, const NodeLocation& location) {
        const auto [found, isNew] = known.try_emplace({name, location}, static_cast<std::uint32_t>(sites_.size()));
        if (isNew) sites_.push_back({name, location});
        return found->second;
    };
    const std::vector<std::string_view> switches = switchNamesOf(platform);
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        const NodeLocation at = locationOf(node);
        const std::string_view names[]{at.zone, at.region, at.tier == NodeTier::cloud ? "" : switches[n], node.group,
                                       kTierWords[static_cast<std::size_t>(at.tier)]};
        homes_.push_back(siteCalled(*ranges::find_if(names, [](std::string_view name) { return !name.empty(); }), at));
    }
    if (const EdgeDevices* devices = platform.edgeDevices(); devices != nullptr && devices->anyMoves())
        for (const AccessSite& access : devices->sites()) visited_.push_back(homeOf(access.anchor));
    for (auto site = known.begin(), next = std::next(site); next != known.end(); site = next++)
        if (site->first.first == next->first.first) sites_[site->second].sharesName = sites_[next->second].sharesName = true;
}

std::uint32_t SiteMap::siteOf(NodeId node, Time time) const {
    if (visited_.empty()) return homeOf(node);
    const std::optional<std::uint32_t> access = platform_->edgeDevices()->siteAt(node, time);
    return access ? visited_[*access] : homeOf(node);
}

bool hasSeveralSites(const Scenario& scenario) {
    const Platform& platform = *scenario.platform;
    const NodeInfo& first = platform.node(NodeId(0));
    const bool restricted = hasDataRestrictions(scenario);
    for (std::size_t n = 1; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        if (node.group == first.group && node.labels == first.labels) continue;
        if (locationOf(node) != locationOf(first) || (restricted && node.group != first.group)) return true;
    }
    return false;
}

bool isAboutSites(const Scenario& scenario) {
    const Platform& platform = *scenario.platform;
    const auto statesLocation = [](const std::string& label) {
        return label.starts_with("tier=") || label.starts_with("region=");
    };
    if (!hasSeveralSites(scenario)) return false;
    return hasDataRestrictions(scenario) || !scenario.file.deployment.empty() ||
           ranges::any_of(platform.node(NodeId(0)).labels, statesLocation) ||
           firstAnswer(coreFeatures(), &CoreFeature::isAboutSites, scenario);
}

}  // namespace loom
