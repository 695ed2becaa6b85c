#include "core/model/platform/location.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/model/platform/platform.h"

namespace loom {

namespace {

std::string_view statedPlace(const NodeInfo& node, std::string_view prefix) {
    for (const std::string_view label : node.labels)
        if (label.starts_with(prefix)) return label.substr(prefix.size());
    return {};
}

// The first label, or else the group, that begins with the lower-case `word` in either case.
std::string_view placeBeginning(const NodeInfo& node, std::string_view word) {
    const auto begins = [&](std::string_view name) {
        return std::ranges::equal(name.substr(0, word.size()), word, [](char a, char b) { return (a | ' ') == b; });
    };
    const auto label = ranges::find_if(node.labels, begins);
    if (label != node.labels.end()) return *label;
    return begins(node.group) ? std::string_view(node.group) : std::string_view();
}

NodeTier statedTier(const NodeInfo& node) {
    const std::string_view stated = statedPlace(node, "tier=");
    const auto is = [&](std::string_view word) {
        return stated.empty() ? node.group == word || ranges::count(node.labels, word) > 0 : stated == word;
    };
    if (is("device")) return NodeTier::device;
    return is("edge") || is("fog") ? NodeTier::edge : NodeTier::cloud;
}

}  // namespace

NodeLocation locationOf(const NodeInfo& node) {
    NodeLocation at{statedTier(node), statedPlace(node, "provider="), statedPlace(node, "continent="),
                    statedPlace(node, "region="), statedPlace(node, "zone=")};
    if (at.zone.empty()) at.zone = placeBeginning(node, "zone");
    if (at.region.empty()) at.region = placeBeginning(node, "region");
    if (at.region.empty()) at.region = at.zone;
    return at;
}

std::string_view placeOfLabel(std::string_view label) {
    for (const std::string_view prefix : {"tier=", "provider=", "continent=", "region=", "zone="})
        if (label.starts_with(prefix)) return label.substr(prefix.size());
    return label;
}

Boundary boundaryBetween(const NodeLocation& from, const NodeLocation& to) {
    if (from == to) return Boundary::none;
    if (from.tier != NodeTier::cloud) return to.tier == NodeTier::cloud ? Boundary::ingress : Boundary::access;
    if (to.tier != NodeTier::cloud) return Boundary::internet;
    if (from.provider != to.provider) return Boundary::providers;
    if (from.continent != to.continent && !from.continent.empty() && !to.continent.empty()) return Boundary::continents;
    return from.region != to.region ? Boundary::regions : Boundary::zones;
}

}  // namespace loom
