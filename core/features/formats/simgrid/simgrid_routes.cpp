#include "core/features/formats/simgrid/simgrid_routes.h"

#include "core/base/ranges.h"
#include "core/features/formats/topologies/simgrid_zones.h"

namespace loom::simgrid {

namespace {

// The ends of a route: local numbers, gateways if they are zones, and where they are drawn.
struct RouteEnds {
    std::uint32_t from = 0, to = 0;
    Gateways gateways;
    VertexRef drawnFrom, drawnTo;
    [[nodiscard]] RouteEnds reversed() const { return {to, from, {gateways.to, gateways.from}, drawnTo, drawnFrom}; }
};

bool betweenZones(std::string_view name) {
    return name.find("oute") != std::string_view::npos && name != "route" && name != "bypassRoute";
}
bool isBypass(std::string_view name) { return name.starts_with("bypass"); }

class RouteReader {
public:
    RouteReader(Inventory& known, AttributeReader& attributes) : known_(known), attributes_(attributes) {}

    Status readRoutes(std::uint32_t zone) {
        const Kind kind = known_.zones[zone].kind;
        const std::vector<XmlElement> routes = std::move(known_.zones[zone].routes);
        for (const XmlElement& element : routes) {
            Status read = Done{};
            if (isBypass(element.name())) {
                read = readBypass(element, zone);
            } else if (kind == Kind::empty || kind == Kind::wifi) {
                read = wrong(element, Message("a zone with routing %select{None|Wifi}1 has no routes", {kind == Kind::wifi}));
            } else if (kind == Kind::star || kind == Kind::vivaldi) {
                read = readStarRoute(element, zone);
            } else {
                const Result<RouteEnds> ends = readEnds(element, zone);
                if (!ends) return ends.error();
                const std::string symmetrical = element.text("symmetrical", "YES");
                const bool both = symmetrical == "YES" || symmetrical == "yes";
                if (!both && symmetrical != "NO" && symmetrical != "no")
                    return wrong(element, Message("symmetrical must be YES or NO, found '%1'", {symmetrical}));
                Result<std::vector<LinkId>> there = readLinks(element, false);
                if (!there) return there.error();
                read = declare(element, zone, *ends, std::move(*there));
                if (read && both && ends->from != ends->to) {
                    Result<std::vector<LinkId>> back = readLinks(element, true);
                    if (!back) return back.error();
                    read = declare(element, zone, ends->reversed(), std::move(*back));
                }
            }
            if (!read) return read.error();
        }
        return Done{};
    }

    std::unique_ptr<const Zone> makeRouting(std::uint32_t index) {
        constexpr std::uint64_t kMaxFloydWork = 2'000'000'000;  // steps over all zones of a file, a few seconds
        ZoneDraft& zone = known_.zones[index];
        const LinkId own = zone.hasChildren ? LinkId::none() : known_.loopback;
        const std::uint64_t size = zone.points;
        switch (zone.kind) {
            case Kind::full:
                if (!zone.hasChildren) tellMissingLegs(index);
                return tableZone(std::move(zone.declared), own);
            case Kind::floyd:
                if (size <= kMostFloydPoints && floydWork_ + size * size * size <= kMaxFloydWork) {
                    floydWork_ += size * size * size;
                    return graphZone(zone.points, std::move(zone.declared), own, {GraphSearch::floyd});
                }
                attributes_.warn(Message(
                    "zone '%1' is routed by Dijkstra's algorithm because it is large: among equally short routes it may take "
                    "another one than Floyd's",
                    {zone.id}));
                return graphZone(zone.points, std::move(zone.declared), own, {});
            case Kind::dijkstra:
                return graphZone(zone.points, std::move(zone.declared), own, {});
            case Kind::star:
                return starZone(zone.star);
            case Kind::vivaldi:
                connectVivaldi(index);
                return vivaldiZone(zone.star, std::move(zone.places));
            case Kind::wifi:
                return zone.medium.valid() ? wifiZone(known_.points.find(zone.accessPoint)->second.local, zone.medium)
                                           : emptyZone();
            case Kind::empty:
                return emptyZone();
            case Kind::shape:
                return std::move(zone.shape);
        }
        return emptyZone();
    }

private:
    // The links of a route in the order they are crossed; backwards they and their directions are turned round.
    Result<std::vector<LinkId>> readLinks(const XmlElement& element, bool backwards) {
        std::vector<LinkId> links;
        for (const XmlElement& child : element.children()) {
            if (child.name() != "link_ctn") {
                attributes_.warn(Message("<%1> in a route is ignored", {child.name()}));
                continue;
            }
            const std::string id = child.text("id");
            if (const auto split = known_.splitLinks.find(id); split != known_.splitLinks.end()) {
                const std::string direction = child.text("direction", "NONE");
                if (direction != "UP" && direction != "DOWN")
                    return wrong(child, Message("a SPLITDUPLEX link needs the direction UP or DOWN, found '%1'", {direction}));
                links.push_back((direction == "UP") != backwards ? split->second.up : split->second.down);
            } else if (const auto row = known_.rows.find(id); row != known_.rows.end()) {
                links.push_back(row->second);
            } else {
                return wrong(child, Message("no link is called '%1'", {id}));
            }
            if (++routeLinks_ > known_.limits.routeLinks)
                return wrong(element, Message("routes name more than %1 links in all", {known_.limits.routeLinks}));
        }
        if (links.empty())
            return wrong(element, Message("the route from '%1' to '%2' has no link", {element.text("src"), element.text("dst")}));
        if (backwards) links = {links.rbegin(), links.rend()};
        return links;
    }

    Result<RouteEnds> readEnds(const XmlElement& element, std::uint32_t zone) {
        RouteEnds ends;
        const bool zonesMeet = betweenZones(element.name());
        for (const bool source : {true, false}) {
            const char* side = source ? "src" : "dst";
            const std::string name = element.text(side);
            std::uint32_t& local = source ? ends.from : ends.to;
            VertexRef& drawn = source ? ends.drawnFrom : ends.drawnTo;
            const auto point = known_.points.find(zonesMeet ? element.text(source ? "gw_src" : "gw_dst") : name);
            if (!zonesMeet) {
                if (point == known_.points.end() || point->second.zone != zone)
                    return wrong(element,
                                 Message("%1: no host or router '%2' in zone '%3'", {side, name, known_.zones[zone].id}));
                local = point->second.local;
                drawn = point->second.vertex;
                continue;
            }
            const auto child = known_.zoneIds.find(name);
            if (child == known_.zoneIds.end()) return wrong(element, Message("%1: no zone '%2'", {side, name}));
            if (!isBypass(element.name()) && known_.zoneTree->parentOf(child->second) != zone)
                return wrong(element, Message("%1: zone '%2' is not directly in zone '%3'", {side, name, known_.zones[zone].id}));
            const std::string gateway = element.text(source ? "gw_src" : "gw_dst");
            if (point == known_.points.end()) return wrong(element, Message("no host or router '%1' to be a gateway", {gateway}));
            drawn = point->second.vertex;
            const Point number = drawn.vertex(known_.draft.nodeCount());
            if (!known_.zoneTree->inside(number, child->second))
                return wrong(element, Message("gateway '%1' is not in zone '%2'", {gateway, name}));
            local = isBypass(element.name()) ? child->second : known_.zoneTree->localOf(child->second);
            (source ? ends.gateways.from : ends.gateways.to) = number;
            known_.zones[point->second.zone].gateways.insert(point->second.local);
            known_.zoneTree->addGateway(zone, number);
        }
        return ends;
    }

    // Infers the drawn ends of links from a route: exactly for a single link, otherwise for the first and the last.
    void draw(const std::vector<LinkId>& links, VertexRef from, VertexRef to, VertexRef hub) {
        constexpr std::uint8_t kHalf = 1, kExact = 2;
        drawn_.resize(known_.draft.linkCount(), 0);
        const auto set = [&](LinkId link, VertexRef a, VertexRef b, std::uint8_t certainty) {
            if (drawn_[link.index()] >= certainty || link == known_.loopback) return;
            drawn_[link.index()] = certainty;
            known_.draft.setEnds(link, a, b);
        };
        if (links.size() == 1) {
            set(links[0], from, to, kExact);
            return;
        }
        set(links.front(), from, hub, kHalf);
        set(links.back(), hub, to, kHalf);
    }

    Status declare(const XmlElement& element, std::uint32_t zone, const RouteEnds& ends, std::vector<LinkId> links) {
        const std::uint64_t key = (std::uint64_t{ends.from} << 32) | ends.to;
        if (!declared_.insert({zone, key}).second)
            return wrong(element,
                         Message("the route from '%1' to '%2' or back is declared twice (routes are symmetrical unless they "
                                 "say symmetrical=\"NO\")",
                                 {element.text("src"), element.text("dst")}));
        draw(links, ends.drawnFrom, ends.drawnTo, known_.zones[zone].hub);
        known_.zones[zone].declared.push_back({ends.from, ends.to, std::move(links), ends.gateways});
        return Done{};
    }

    Status readStarRoute(const XmlElement& element, std::uint32_t zone) {
        const Result<RouteEnds> ends = readEnds(element, zone);
        if (!ends) return ends.error();
        if (ends->from != ends->to)
            return wrong(element, Message("in a Cluster or Vivaldi zone a route leads from a host to itself"));
        Result<std::vector<LinkId>> links = readLinks(element, false);
        if (!links) return links.error();
        known_.zones[zone].star[ends->from].loopback = std::move(*links);
        return Done{};
    }

    Status readBypass(const XmlElement& element, std::uint32_t zone) {
        const Result<RouteEnds> ends = readEnds(element, zone);
        if (!ends) return ends.error();
        Result<std::vector<LinkId>> links = readLinks(element, false);
        if (!links) return links.error();
        if (betweenZones(element.name())) {
            known_.zoneTree->addZoneBypass(zone, ends->from, ends->to, {std::move(*links), ends->gateways});
            return Done{};
        }
        const std::size_t nodes = known_.draft.nodeCount();
        known_.zoneTree->addPointBypass(zone, ends->drawnFrom.vertex(nodes), ends->drawnTo.vertex(nodes),
                                        {std::move(*links), {}});
        return Done{};
    }

    // Hosts of a Full zone without a route to its gateway reach the other zones all the same: SimGrid 3.32 finds no link on
    // that leg and adds nothing, and published platforms rely on it.
    void tellMissingLegs(std::uint32_t index) {
        const ZoneDraft& zone = known_.zones[index];
        known_.zoneTree->setLegsMayBeMissing(index);
        const auto hosts = ranges::count_if(zone.own, [](VertexRef own) { return own.isNode(); });
        std::map<std::uint32_t, std::ptrdiff_t> reached;  // by gateway: hosts that have a route to it
        for (const DeclaredRoute& route : zone.declared)
            if (route.from != route.to && zone.own[route.from].isNode() && zone.gateways.contains(route.to)) ++reached[route.to];
        for (const std::uint32_t gateway : zone.gateways) {
            const std::ptrdiff_t missing = hosts - (zone.own[gateway].isNode() ? 1 : 0) - reached[gateway];
            if (missing > 0)
                attributes_.warn(Message(
                    "zone '%1': %2 %plural{host has|hosts have}2 no route to the zone's gateway, and %plural{gets|get}2 to "
                    "it for nothing, as in SimGrid",
                    {zone.id, missing}));
        }
    }

    // A zone inside a Vivaldi zone is where its router of the name router_<zone> is: SimGrid 3.32 looks for that router but then
    // ends in a failed assertion. Without it the zone has no route to its neighbours.
    void connectVivaldi(std::uint32_t index) {
        ZoneDraft& zone = known_.zones[index];
        for (const std::uint32_t child : zone.children) {
            const auto gateway = known_.points.find("router_" + known_.zones[child].id);
            if (gateway == known_.points.end() || !gateway->second.coordinates) continue;
            const Point number = gateway->second.vertex.vertex(known_.draft.nodeCount());
            if (!known_.zoneTree->inside(number, child)) continue;
            zone.places[known_.zoneTree->localOf(child)] = {*gateway->second.coordinates, number};
            known_.zoneTree->addGateway(index, number);
            known_.zoneTree->setMeasuresDistances();
        }
    }

    Inventory& known_;
    AttributeReader& attributes_;
    std::vector<std::uint8_t> drawn_;                             // by link: how certain its drawn ends are
    std::set<std::pair<std::uint32_t, std::uint64_t>> declared_;  // zone and ends of routes
    std::uint64_t routeLinks_ = 0, floydWork_ = 0;
};

}  // namespace

Status routeZones(Inventory& known, AttributeReader& attributes) {
    RouteReader routes(known, attributes);
    std::vector<ZoneTree::Place> places(known.draft.nodeCount() + known.draft.junctionCount());
    for (const auto& [name, point] : known.points)
        places[point.vertex.vertex(known.draft.nodeCount())] = {point.zone, point.local};
    known.zoneTree->setPlaces(std::move(places));
    for (std::uint32_t zone = 0; zone < known.zones.size(); ++zone)
        if (Status status = routes.readRoutes(zone); !status) return status.error();
    for (std::uint32_t zone = 0; zone < known.zones.size(); ++zone) known.zoneTree->setRouting(zone, routes.makeRouting(zone));
    return Done{};
}

}  // namespace loom::simgrid
