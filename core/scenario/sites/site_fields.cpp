// The keys "platform.sites" and "platform.links".
#include <memory>
#include <utility>

#include "core/model/platform/topologies.h"
#include "core/scenario/scenario_parts.h"
#include "core/scenario/sites/sites.h"

namespace loom {

namespace {

constexpr std::size_t kMaxSites = 2000;

struct TierDefaults {
    double cores, speed, bandwidth, latency;
};
// By NodeTier. The values are assumed, and are those of the builder edge-fog-cloud.
constexpr TierDefaults kTierDefaults[]{{1, 2e9, 2.5e6, 2.5e-3}, {8, 20e9, 125e6, 50e-6}, {64, 50e9, 3.125e9, 50e-6}};

// Lists of nodes separate their words by blanks.
void declarePlaceName(FieldDef field, std::string& name) {
    field.text(name);
    if (field.given() != nullptr && (name.empty() || name.find_first_of(" \t\r\n*") != std::string::npos))
        field.fail(Message("expected one word, such as eu-west"));
}

void describeSite(Fields& f, SiteSpec& site) {
    f.title(Text("Site %1"), {site.name});
    declarePlaceName(f.key("name", "also the zone and the group of its nodes, which are NAME-0, NAME-1 and so on").required(),
                     site.name);
    f.key("tier", "decides the defaults of cores, speed, bandwidth and latency")
        .byDefault(NodeTier::cloud)
        .choice(site.tier, {kTierWords.begin(), kTierWords.end()});
    declarePlaceName(f.key("provider", "the operator of the site"), site.provider);
    declarePlaceName(f.key("continent", "default: that of another site in its region, or of 'via'"), site.continent);
    declarePlaceName(f.key("region", "default: that of 'via', or else the site's name"), site.region);
    declarePlaceName(f.key("via", "the site through which it reaches all others"), site.via);
    const TierDefaults& usual = kTierDefaults[static_cast<std::size_t>(site.tier)];
    f.key("nodes", "number of nodes")
        .byDefault(1)
        .slider(Text("nodes"), {Dimension::number, 0, kMostNodes, true})
        .whole(site.nodes, 0, kMostNodes);
    f.key("cores", "cores of a node")
        .byDefault(usual.cores)
        .slider(Text("cores", "slider"))
        .whole(site.node.cores, 1, kMostTaskCores);
    f.key("speed", "speed of one core")
        .byDefault(usual.speed)
        .notZero()
        .slider(Text("speed"), {Dimension::speed, 1e-9})
        .quantity(site.node.speed, Dimension::speed);
    describeNodeEquipment(f, site.node);
    f.key("labels", "further words by which tasks may ask for its nodes")
        .list(site.node.labels,
              [](FieldDef& each, std::string& label) { each.notEmpty(Text("holds an empty text")).text(label); });
    f.key("bandwidth", "bandwidth of each node's own link")
        .byDefault(usual.bandwidth)
        .notZero()
        .slider(Text("bandwidth"), kRateRange)
        .quantity(site.bandwidth, Dimension::bandwidth);
    f.key("latency", "latency of each node's own link").byDefault(usual.latency).slider(Text("latency")).seconds(site.latency);
    f.key("storage", "adds the node NAME-storage, which holds the workflow's inputs").boolean(site.storage);
}

void describeSiteLink(Fields& f, SiteLinkSpec& link) {
    const bool hasEnds = link.between.size() == 2;
    f.title(Text("Link %1"), {hasEnds ? link.between[0] + "-" + link.between[1] : std::string()});
    f.key("between", "two sites, regions, continents, providers or tiers")
        .required()
        .schemaPatch(R"({"minItems": 2, "maxItems": 2})")
        .texts(link.between);
    if (link.between.size() != 2) f.fail("between", Message("expected two names, found %1", {link.between.size()}));
    f.key("distance", "in km; gives the latency of light in a fibre that is 1.5 times as long")
        .insteadOf("latency")
        .slider(Text("distance in km"))
        .slidersIf(!link.latency)
        .number(link.distance, 0, 1e6);
    f.key("latency", "one way")
        .insteadOf("distance")
        .slider(Text("latency"))
        .slidersIf(!link.distance)
        .quantity(link.latency, Dimension::time);
    if (link.distance && link.latency) f.fail(Message("give either 'distance' or 'latency'"));
    f.key("bandwidth", "in each direction")
        .notZero()
        .slider(Text("bandwidth"), kRateRange)
        .quantity(link.bandwidth, Dimension::bandwidth);
    f.key("sharing", "fatpipe: every transfer gets the whole bandwidth").choice(link.sharing, {"shared", "fatpipe"});
}

}  // namespace

bool operator==(const SitePlatform& a, const SitePlatform& b) { return a.list == b.list || *a.list == *b.list; }

// Copies of a scenario share the list, so the reader and the sliders replace it.
void describeSitePlatform(Fields& f, SitePlatform& platform) {
    SiteList list = platform.list != nullptr ? *platform.list : SiteList();
    f.key("sites", "zones of cloud regions, sites at the edge, and groups of devices")
        .since(kWithSites)
        .required()
        .notEmpty(Text("names no site"))
        .atMost(kMaxSites, Text("more than %1 sites"))
        .objects("site", list.sites, describeSite);
    f.key("links", "replace the presets between sites; a later row overrides an earlier one")
        .atMost(kMaxSites, Text("more than %1 rows"))
        .objects("siteLink", list.links, describeSiteLink);
    if (platform.list == nullptr || list != *platform.list) platform.list = std::make_shared<const SiteList>(std::move(list));
}

}  // namespace loom
