#include "core/features/formats/simgrid/simgrid_members.h"

#include "core/base/ranges.h"
#include "core/features/formats/topologies/simgrid_zones.h"

namespace loom::simgrid {

namespace {

bool among(std::string_view word, std::initializer_list<std::string_view> words) {
    return ranges::find(words, word) != words.end();
}

StarPoint starPoint(const Cable& cable, const std::vector<LinkId>& backbone) {
    StarPoint point{backbone, backbone, {}};
    point.up.insert(point.up.begin(), cable.up);
    point.down.push_back(cable.down);
    return point;
}

bool isRoute(std::string_view name) {
    return among(name, {"route", "zoneRoute", "ASroute", "bypassRoute", "bypassZoneRoute", "bypassASroute"});
}

}  // namespace

Status MemberReader::readMember(const XmlElement& element) {
    const std::string_view name = element.name();
    if (isRoute(name)) {
        zone().routes.push_back(element);
        return Done{};
    }
    if (name == "backbone") return readBackbone(element);
    if (name == "host") return readHost(element);
    if (name == "router") return readRouter(element);
    if (name == "link" && zone().kind == Kind::wifi) return readMedium(element);
    if (name == "link") return readLink(element);
    if (name == "peer") return readPeer(element);
    if (name == "trace") return profiles_.readTrace(element);
    if (among(name, {"trace_connect", "cabinet", "host_link"})) return Done{};  // finish() reads these
    if (name == "prop" && zone().kind == Kind::wifi && element.text("id") == "access_point") {
        zone().accessPoint = element.text("value");
        return Done{};
    }
    if (name == "prop") {
        attributes_.readProperty(element);
        return Done{};
    }
    attributes_.warn(Message("<%1> is ignored", {name}));
    return Done{};
}

Status MemberReader::finish(const XmlElement& element) {
    // SimGrid connects hosts and cabinets to the backbone at the end of the zone.
    for (const XmlElement& child : element.children()) {
        const std::string_view name = child.name();
        Status read = Done{};
        if (name == "host_link") read = readHostLink(child);
        if (name == "trace_connect") read = profiles_.connectTrace(child);
        if (!read) return read.error();
    }
    for (const XmlElement& child : element.children())
        if (child.name() == "cabinet")
            if (Status read = readCabinet(child); !read) return read.error();
    if (zone().kind == Kind::wifi)
        if (Status read = checkWifi(element); !read) return read.error();
    known_.closeZone(zone_);
    return Done{};
}

Status MemberReader::readBackbone(const XmlElement& element) {
    if (Status read = readLink(element); !read) return read.error();
    const auto row = known_.rows.find(element.text("id"));
    if (row == known_.rows.end()) return wrong(element, Message("a backbone cannot be SPLITDUPLEX"));
    backbone_ = {row->second};
    return Done{};
}

Status MemberReader::readHost(const XmlElement& element) {
    Result<NodeInfo> made = attributes_.processor(element);
    if (!made) return made.error();
    NodeInfo& node = *made;
    node.name = element.text("id");
    // `availability_file` is the deprecated name of `speed_file`, which wins where both stand.
    for (const auto& [attribute, profile] : {std::pair{"availability_file", &node.speedProfile},
                                             {"speed_file", &node.speedProfile},
                                             {"state_file", &node.stateProfile}}) {
        if (!states(element, attribute)) continue;
        Result<Profile> read = profiles_.readProfile(element, attribute);
        if (!read) return read.error();
        *profile = std::move(*read);
    }
    for (const XmlElement& child : element.children()) {
        if (child.name() == "prop") {
            if (attributes_.readProperty(child)) known_.bystanders.reserved.emplace_back(known_.draft.nodeCount());
            continue;
        }
        if (child.name() != "disk") {
            attributes_.warn(Message("<%1> is ignored", {child.name()}));
            continue;
        }
        const Result<double> reads = attributes_.quantity(child, "read_bw", SimgridUnit::bandwidth, "");
        if (!reads) return reads.error();
        const Result<double> writes = attributes_.quantity(child, "write_bw", SimgridUnit::bandwidth, "");
        if (!writes) return writes.error();
        node.disks.push_back({child.text("id"), *reads, *writes, 0});
        for (const XmlElement& part : child.children())
            if (part.name() == "prop") attributes_.readProperty(part);
    }
    return known_.addHost(element, std::move(node), zone_);
}

Status MemberReader::readRouter(const XmlElement& element) {
    if (known_.draft.junctionCount() > known_.limits.hosts)
        return wrong(element, Message("more than %1 routers", {known_.limits.hosts}));
    return known_.addPoint(element, element.text("id"), zone_, known_.draft.addJunction(element.text("id"), {}));
}

Status MemberReader::readLink(const XmlElement& element) {
    if (Status room = known_.checkLimits(element, 0, 2); !room) return room.error();
    const std::string id = element.text("id");
    const Result<CableKind> kind = cableKind(element, "sharing_policy", "SHARED");
    if (!kind) return kind.error();
    const Result<PortInfo> link = attributes_.port(element, "bandwidth", "latency");
    if (!link) return link.error();
    const VertexRef hub = zone().hub;
    const Cable cable = known_.draft.addCable(id, *link, *kind, hub, hub);
    if (*kind == CableKind::splitDuplex) known_.splitLinks.emplace(id, cable);
    if (Status named = known_.nameCable(element, id, cable); !named) return named;
    for (const auto& [attribute, profile] : {std::pair{"bandwidth_file", &LinkInfo::bandwidthProfile},
                                             {"latency_file", &LinkInfo::latencyProfile},
                                             {"state_file", &LinkInfo::stateProfile}}) {
        if (!states(element, attribute)) continue;
        const Result<Profile> read = profiles_.readProfile(element, attribute);
        if (!read) return read.error();
        known_.draft.link(cable.up).*profile = *read;
        known_.draft.link(cable.down).*profile = *read;
    }
    for (const XmlElement& child : element.children())
        if (child.name() == "prop") attributes_.readProperty(child);
    return Done{};
}

// In SimGrid a program assigns each station one of the listed rates. Here all stations get the first.
Status MemberReader::readMedium(const XmlElement& element) {
    if (element.text("sharing_policy") != "WIFI")
        return wrong(element, Message("the link of a Wifi zone has the sharing_policy WIFI"));
    if (zone().medium.valid()) return wrong(element, Message("a Wifi zone has one link"));
    if (Status room = known_.checkLimits(element, 0, 1); !room) return room.error();
    const std::string rates = element.text("bandwidth");
    const std::string rate = hasDecimalComma(rates) ? rates : rates.substr(0, rates.find_first_of(",;"));
    const Result<double> bandwidth = attributes_.quantityOf(element, "bandwidth", rate, SimgridUnit::bandwidth);
    if (!bandwidth) return bandwidth.error();
    const Result<double> latency = attributes_.quantity(element, "latency", SimgridUnit::latency, "0", true);
    if (!latency) return latency.error();
    const std::string id = element.text("id");
    const VertexRef hub = zone().hub;
    zone().medium = known_.draft.addLink({id, *bandwidth, *latency, Sharing::shared}, hub, hub);
    attributes_.warn(Message("zone '%1': every station sends at the first of the link's rates", {zone().id}));
    return known_.nameLink(element, id, zone().medium);
}

Status MemberReader::readPeer(const XmlElement& element) {
    if (zone().kind != Kind::vivaldi) return wrong(element, Message("a peer must be in a Vivaldi zone"));
    if (Status room = known_.checkLimits(element, 1, 2); !room) return room.error();
    const Result<double> in = attributes_.quantity(element, "bw_in", SimgridUnit::bandwidth, "");
    if (!in) return in.error();
    const Result<double> out = attributes_.quantity(element, "bw_out", SimgridUnit::bandwidth, "");
    if (!out) return out.error();
    if (states(element, "lat"))
        attributes_.warn(Message("the attribute 'lat' of a <peer> is ignored, as in SimGrid: its coordinates say how far it is"));
    if (Status host = readHost(element); !host) return host.error();
    const std::string id = element.text("id");
    const VertexRef vertex = zone().own.back(), hub = zone().hub;
    const LinkId up = known_.draft.addLink({"link_" + id + "_UP", *out, 0, Sharing::shared}, vertex, hub);
    const LinkId down = known_.draft.addLink({"link_" + id + "_DOWN", *in, 0, Sharing::shared}, hub, vertex);
    zone().star.back() = {{up}, {down}, {}};
    return known_.nameCable(element, "link_" + id, {up, down});
}

Status MemberReader::readCabinet(const XmlElement& element) {
    if (zone().kind != Kind::star) return wrong(element, Message("a cabinet must be in a Cluster zone"));
    const Result<std::vector<std::uint32_t>> numbers = readRadical(element, known_.limits.hosts);
    if (!numbers) return numbers.error();
    if (Status room = known_.checkLimits(element, numbers->size(), 2 * numbers->size()); !room) return room.error();
    const Result<double> own = attributes_.speed(element);
    if (!own) return own.error();
    const Result<PortInfo> uplink = attributes_.port(element, "bw", "lat");
    if (!uplink) return uplink.error();
    for (const std::uint32_t number : *numbers) {
        NodeInfo node;
        node.name = element.text("prefix") + std::to_string(number) + element.text("suffix");
        node.speed = *own;
        const std::string link = "link_" + node.name;
        if (Status added = known_.addHost(element, std::move(node), zone_); !added) return added.error();
        const Cable cable = known_.draft.addCable(link, *uplink, CableKind::splitDuplex, zone().own.back(), zone().hub);
        if (Status named = known_.nameCable(element, link, cable); !named) return named;
        zone().star.back() = starPoint(cable, backbone_);
    }
    return Done{};
}

Status MemberReader::readHostLink(const XmlElement& element) {
    const auto host = known_.points.find(element.text("id"));
    if (host == known_.points.end() || host->second.zone != zone_ || zone().kind != Kind::star)
        return wrong(element, Message("no host of that name in this Cluster zone"));
    const auto up = known_.rows.find(element.text("up")), down = known_.rows.find(element.text("down"));
    for (const auto& [row, attribute] : {std::pair{up, "up"}, {down, "down"}})
        if (row == known_.rows.end()) return wrong(element, Message("no link is called '%1'", {element.text(attribute)}));
    zone().star[host->second.local] = starPoint({up->second, down->second}, backbone_);
    known_.draft.setEnds(up->second, host->second.vertex, zone().hub);
    if (down->second != up->second) known_.draft.setEnds(down->second, zone().hub, host->second.vertex);
    return Done{};
}

Status MemberReader::checkWifi(const XmlElement& element) {
    const auto point = known_.points.find(zone().accessPoint);
    if (point == known_.points.end() || point->second.zone != zone_)
        return wrong(element, Message("a Wifi zone names one of its hosts or routers in a property 'access_point', found '%1'",
                                      {zone().accessPoint}));
    if (!zone().medium.valid())
        attributes_.warn(Message("zone '%1': no link has the sharing_policy WIFI, so nothing can be sent", {zone().id}));
    return Done{};
}

}  // namespace loom::simgrid
