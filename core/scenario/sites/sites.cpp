#include "core/scenario/sites/sites.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/nearest.h"
#include "core/model/laws/wide_area.h"
#include "core/model/platform/topologies.h"

namespace loom {

namespace {

constexpr std::size_t kMaxMeshedSites = 256;
constexpr double kGigabitPerSecond = 125e6;  // B/s

double latencyOverKilometres(double distance) { return laws::fibreRoundTrip(1e3 * distance, laws::kUsualFibreDetour) / 2; }

// All distances and bandwidths are assumed.
PortInfo presetBetween(const SiteSpec& a, const SiteSpec& b) {
    const bool isOverseas = !a.continent.empty() && !b.continent.empty() && a.continent != b.continent;
    const double latency = latencyOverKilometres(isOverseas ? 6500 : a.region != b.region ? 1000 : 100);
    const NodeTier lower = std::min(a.tier, b.tier), upper = std::max(a.tier, b.tier);
    if (lower == NodeTier::cloud) {
        if (isOverseas || a.provider != b.provider) return {5 * kGigabitPerSecond, latency};
        return {(a.region != b.region ? 10 : 100) * kGigabitPerSecond, latency};
    }
    if (upper == NodeTier::cloud) return {kGigabitPerSecond, std::max(latency, 10e-3)};
    // A device's own link is the radio, whose access point stands at its site.
    const bool isOnSite = a.tier == NodeTier::device && a.via == b.name;
    return {kGigabitPerSecond, isOnSite ? 0 : std::max(latency, 2.5e-3)};
}

std::vector<std::string> locationLabels(const SiteSpec& site) {
    std::vector<std::string> labels{std::string("tier=") + kTierWords[static_cast<std::size_t>(site.tier)]};
    if (!site.provider.empty()) labels.push_back("provider=" + site.provider);
    if (!site.continent.empty()) labels.push_back("continent=" + site.continent);
    labels.push_back("region=" + site.region);
    labels.push_back("zone=" + site.name);
    return labels;
}

class SiteExpander {
public:
    explicit SiteExpander(const SiteList& list) : sites_(list.sites), links_(list.links) {}

    Result<InlinePlatform> expand() {
        for (const auto step : {&SiteExpander::indexSites, &SiteExpander::inheritRegions, &SiteExpander::inheritContinents,
                                &SiteExpander::joinSites, &SiteExpander::applyLinks, &SiteExpander::addNodes})
            if (const Status status = (this->*step)(); !status) return status.error();
        platform_.graph = std::move(graph_);
        return std::move(platform_);
    }

private:
    [[nodiscard]] std::string placeOf(const SiteSpec& site, const char* key) const {
        return "platform.sites[" + std::to_string(&site - sites_.data()) + "]." + key;
    }
    [[nodiscard]] const SiteSpec* parentOf(const SiteSpec& site) const {
        return site.via.empty() ? nullptr : &sites_[indexOf_.at(site.via)];
    }

    Status indexSites() {
        std::vector<std::string> names;
        std::size_t nodes = 0, stores = 0;
        for (const SiteSpec& site : sites_) {
            if (!indexOf_.emplace(site.name, names.size()).second)
                return failureAt(placeOf(site, "name"), "two sites are called '%1'", {site.name});
            names.push_back(site.name);
            for (const std::string& label : site.node.labels)
                if (placeOfLabel(label) != label)
                    return failureAt(placeOf(site, "labels"), "'%1' states a location; use the site's own keys for that",
                                     {label});
            nodes += site.nodes;
            if (nodes >= kMostNodes)
                return failureAt(placeOf(site, "nodes"), "a platform has at most %1 computing nodes", {kMostNodes - 1});
            if (site.storage && ++stores > 1)
                return failureAt(placeOf(site, "storage"),
                                 "only one site can hold the inputs; without 'storage', every site has them");
        }
        for (const SiteSpec& site : sites_)
            if (!site.via.empty() && !indexOf_.contains(site.via))
                return failureAt(placeOf(site, "via"), "no site is called '%1'%2", {site.via, didYouMean(site.via, names)});
        if (nodes == 0) return failureAt("platform.sites", "names no node");
        return Done{};
    }

    Status inheritRegions() {
        for (SiteSpec& site : sites_) {
            std::size_t hops = 0;
            for (const SiteSpec* at = &site; at != nullptr; at = parentOf(*at)) {
                if (++hops > sites_.size()) return failureAt(placeOf(site, "via"), "the sites lead to each other in a circle");
                if (site.region.empty()) site.region = at->region.empty() && at->via.empty() ? at->name : at->region;
            }
        }
        return Done{};
    }

    Status inheritContinents() {
        std::map<std::string, std::string> ofRegion;
        for (const SiteSpec& site : sites_) {
            std::string& known = ofRegion[site.region];
            if (known.empty()) known = site.continent;
            if (!site.continent.empty() && known != site.continent)
                return failureAt(placeOf(site, "continent"), "another site puts the region '%1' in '%2'", {site.region, known});
        }
        for (SiteSpec& site : sites_)
            for (const SiteSpec* at = &site; at != nullptr && site.continent.empty(); at = parentOf(*at))
                site.continent = ofRegion[at->region];
        return Done{};
    }

    Status joinSites() {
        const auto join = [this](std::size_t a, std::size_t b) {
            const PortInfo preset = presetBetween(sites_[a], sites_[b]);
            graph_.cables.push_back({{}, sites_[a].name, sites_[b].name, preset.bandwidth, preset.latency});
            ends_.emplace_back(a, b);
        };
        std::vector<std::size_t> meshed;
        for (std::size_t s = 0; s < sites_.size(); ++s) {
            graph_.switches.push_back({sites_[s].name, sites_[s].name});
            if (!sites_[s].via.empty()) {
                join(s, indexOf_.at(sites_[s].via));
                continue;
            }
            if (meshed.size() == kMaxMeshedSites)
                return failureAt("platform.sites", "at most %1 sites can all be joined; give the others a 'via'",
                                 {kMaxMeshedSites});
            for (const std::size_t other : meshed) join(other, s);
            meshed.push_back(s);
        }
        return Done{};
    }

    Status applyLinks() {
        std::map<std::string, std::vector<bool>> named;  // the sites that each word stands for
        std::vector<std::string> words;
        for (std::size_t s = 0; s < sites_.size(); ++s)
            for (const std::string& label : locationLabels(sites_[s]))
                named.try_emplace(words.emplace_back(placeOfLabel(label)), sites_.size()).first->second[s] = true;
        for (std::size_t row = 0; row < links_.size(); ++row) {
            const SiteLinkSpec& link = links_[row];
            const std::string place = "platform.links[" + std::to_string(row) + "].between";
            for (const std::string& word : link.between)
                if (!named.contains(word))
                    return failureAt(place, "no site, region, continent, provider or tier is called '%1'%2",
                                     {word, didYouMean(word, words)});
            if (!applyLink(link, named[link.between[0]], named[link.between[1]]))
                return failureAt(place, "no cable joins '%1' and '%2' directly", {link.between[0], link.between[1]});
        }
        return Done{};
    }

    // Returns whether any cable joins the two sets of sites.
    bool applyLink(const SiteLinkSpec& link, const std::vector<bool>& one, const std::vector<bool>& other) {
        bool isUsed = false;
        for (std::size_t c = 0; c < ends_.size(); ++c) {
            const auto [a, b] = ends_[c];
            if (!(one[a] && other[b]) && !(one[b] && other[a])) continue;
            InlineCable& cable = graph_.cables[c];
            cable.latency = link.distance ? latencyOverKilometres(*link.distance) : link.latency.value_or(cable.latency);
            cable.bandwidth = link.bandwidth.value_or(cable.bandwidth);
            if (link.bandwidth || link.sharing != Sharing::shared) cable.sharing = link.sharing;
            isUsed = true;
        }
        return isUsed;
    }

    Status addNodes() {
        for (const SiteSpec& site : sites_) {
            const std::vector<std::string> location = locationLabels(site);
            for (std::uint32_t n = 0; n < site.nodes + (site.storage ? 1 : 0); ++n) {
                const bool stores = n == site.nodes;
                InlineNode& node = platform_.nodes.emplace_back(stores ? InlineNode() : site.node);
                node.id = site.name + "-" + (stores ? "storage" : std::to_string(n));
                if (const auto clash = indexOf_.find(node.id); clash != indexOf_.end())
                    return failureAt(placeOf(sites_[clash->second], "name"), "a node of the site '%1' is also called '%2'",
                                     {site.name, node.id});
                node.group = site.name;
                node.storage = stores;
                node.cores = stores ? 0 : node.cores;
                node.labels = location;
                node.labels.insert(node.labels.end(), site.node.labels.begin(), site.node.labels.end());
                graph_.cables.push_back({node.id, node.id, site.name, site.bandwidth, site.latency});
            }
        }
        return Done{};
    }

    std::vector<SiteSpec> sites_;  // with what they inherit
    const std::vector<SiteLinkSpec>& links_;
    std::map<std::string, std::size_t> indexOf_;
    std::vector<std::pair<std::size_t, std::size_t>> ends_;  // the sites of the first cables of `graph_`
    InlineLinkGraph graph_;
    InlinePlatform platform_;
};

}  // namespace

Result<InlinePlatform> expandSites(const SitePlatform& platform) { return SiteExpander(*platform.list).expand(); }

}  // namespace loom
