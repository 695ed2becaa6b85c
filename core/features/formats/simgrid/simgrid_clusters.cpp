#include "core/features/formats/simgrid/simgrid_clusters.h"

#include "core/features/formats/topologies/dragonfly.h"
#include "core/features/formats/topologies/fat_tree.h"
#include "core/features/formats/topologies/simgrid_zones.h"
#include "core/model/platform/zones/shape_text.h"
#include "core/features/formats/topologies/torus.h"

namespace loom::simgrid {

constexpr std::uint64_t kMaxClusterCables = 400'000;

struct ClusterReader::Parts {
    std::vector<std::uint32_t> numbers;
    NodeInfo model;
    ClusterLinks links;
    bool reserved = false;  // whether the hosts are excluded from running tasks
};

// Reads an optional link, which exists if it has a bandwidth or a latency.
Result<std::optional<PortInfo>> ClusterReader::readPort(const XmlElement& element, const char* bandwidth, const char* latency) {
    const Result<double> delay = attributes_.quantity(element, latency, SimgridUnit::latency, "0", true);
    if (!delay) return delay.error();
    if (*delay == 0 && !states(element, bandwidth)) return std::optional<PortInfo>();
    const Result<double> width = attributes_.quantity(element, bandwidth, SimgridUnit::bandwidth, "");
    if (!width) return width.error();
    return std::optional(PortInfo{*width, *delay});
}

Result<ClusterReader::Parts> ClusterReader::readCommon(const XmlElement& element) {
    Parts out;
    Result<std::vector<std::uint32_t>> numbers = readRadical(element, known_.limits.hosts);
    if (!numbers) return numbers.error();
    out.numbers = std::move(*numbers);
    Result<NodeInfo> model = attributes_.processor(element);
    if (!model) return model.error();
    out.model = std::move(*model);
    const Result<PortInfo> uplink = attributes_.port(element, "bw", "lat");
    if (!uplink) return uplink.error();
    out.links.cable = *uplink;
    const Result<CableKind> kind = cableKind(element, "sharing_policy", "SPLITDUPLEX");
    if (!kind) return kind.error();
    out.links.kind = *kind;
    if (*kind == CableKind::fatpipe) {
        attributes_.warn(Message("the links of a cluster with sharing_policy FATPIPE are read as SHARED, as SimGrid 3.32 does"));
        out.links.kind = CableKind::shared;
    }
    for (const XmlElement& child : element.children())
        if (child.name() == "prop") out.reserved = attributes_.readProperty(child) || out.reserved;
    const Result<std::optional<PortInfo>> loopback = readPort(element, "loopback_bw", "loopback_lat");
    if (!loopback) return loopback.error();
    out.links.loopback = *loopback;
    const Result<double> limiter = attributes_.quantity(element, "limiter_link", SimgridUnit::bandwidth, "0", true);
    if (!limiter) return limiter.error();
    out.links.limiter = *limiter;
    return out;
}

Status ClusterReader::addHosts(const XmlElement& element, const Parts& cluster, std::uint32_t zone) {
    for (const std::uint32_t n : cluster.numbers) {
        NodeInfo node = cluster.model;
        node.name = element.text("prefix") + std::to_string(n) + element.text("suffix");
        if (cluster.reserved) known_.bystanders.reserved.emplace_back(known_.draft.nodeCount());
        if (Status added = known_.addHost(element, std::move(node), zone); !added) return added.error();
    }
    return Done{};
}

Status ClusterReader::readFlat(const XmlElement& element, const Parts& cluster, std::uint32_t zone) {
    const std::string id = element.text("id");
    std::vector<LinkId> backbone;
    const VertexRef hub = known_.zones[zone].hub;
    const Result<std::optional<PortInfo>> spine = readPort(element, "bb_bw", "bb_lat");
    if (!spine) return spine.error();
    if (*spine) {
        const Result<CableKind> kind = cableKind(element, "bb_sharing_policy", "SHARED");
        if (!kind) return kind.error();
        const Sharing sharing = *kind == CableKind::fatpipe ? Sharing::fatpipe : Sharing::shared;
        backbone = {known_.draft.addLink({id + "_backbone", (*spine)->bandwidth, (*spine)->latency, sharing}, hub, hub)};
        if (Status named = known_.nameLink(element, id + "_backbone", backbone[0]); !named) return named.error();
    }
    if (Status added = addHosts(element, cluster, zone); !added) return added.error();
    for (std::size_t i = 0; i < cluster.numbers.size(); ++i) {
        const VertexRef host = known_.zones[zone].own[i];
        const std::string name = id + "_link_" + std::to_string(cluster.numbers[i]);
        StarPoint point;
        if (cluster.links.loopback) {
            const PortInfo& port = *cluster.links.loopback;
            point.loopback = {
                known_.draft.addLink({name + "_loopback", port.bandwidth, port.latency, Sharing::fatpipe}, host, host)};
        }
        if (cluster.links.limiter > 0) {
            const LinkId limiter =
                known_.draft.addLink({name + "_limiter", cluster.links.limiter, 0, Sharing::shared}, host, host);
            point.up = point.down = {limiter};
        }
        const Cable cable = known_.draft.addCable(name, cluster.links.cable, cluster.links.kind, host, hub);
        point.up.push_back(cable.up);
        point.up.insert(point.up.end(), backbone.begin(), backbone.end());
        point.down.insert(point.down.begin(), cable.down);
        point.down.insert(point.down.begin(), backbone.begin(), backbone.end());
        known_.zones[zone].star[i] = std::move(point);
        if (Status named = known_.nameCable(element, name, cable); !named) return named;
    }
    std::string router = element.text("router_id");
    if (router.empty()) router = element.text("prefix") + id + "_router" + element.text("suffix");
    return known_.addPoint(element, router, zone, hub);
}

// The shape in topo_parameters, checked against the number of hosts and its own size.
Status ClusterReader::readShape(const XmlElement& element, const Parts& cluster, std::uint32_t zone) {
    const std::string topology = element.text("topology"), parameters = element.text("topo_parameters");
    ClusterHosts hosts{static_cast<std::uint32_t>(known_.draft.nodeCount()), static_cast<std::uint32_t>(cluster.numbers.size()),
                       element.text("id") + "_link_", cluster.numbers};
    const auto misfit = [&](std::uint64_t wanted) {
        return wrong(element, Message("topo_parameters '%1' need %2 hosts, but the radical names %3",
                                      {parameters, wanted, cluster.numbers.size()}));
    };
    ZoneDraft& own = known_.zones[zone];
    const auto place = [&]() { return addHosts(element, cluster, zone); };
    if (topology == "TORUS") {
        const auto lists = numberLists(parameters);
        if (!lists || lists->size() != 1) return wrong(element, Message("topo_parameters of a torus are written 'x,y,z'"));
        const Result<std::uint64_t> wanted = torusHosts(lists->front(), known_.limits.hosts);
        if (!wanted) return wrong(element, wanted.error().cause);
        if (*wanted != cluster.numbers.size()) return misfit(*wanted);
        if (Status room = known_.checkLimits(element, 0, *wanted * 2 * (lists->front().size() + 1)); !room) return room.error();
        if (Status placed = place(); !placed) return placed.error();
        own.shape = addTorus(known_.draft, hosts, lists->front(), cluster.links, element.text("id"));
        return Done{};
    }
    if (topology == "FAT_TREE") {
        const Result<FatTreeShape> shape = parseFatTree(parameters);
        if (!shape) return wrong(element, shape.error().cause);
        const Result<std::vector<std::uint64_t>> sizes = fatTreeSizes(*shape, kMaxClusterCables);
        if (!sizes) return wrong(element, sizes.error().cause);
        if (sizes->front() != cluster.numbers.size()) return misfit(sizes->front());
        std::uint64_t cables = 0;
        for (std::size_t l = 0; l < shape->levels(); ++l) cables += (*sizes)[l] * shape->parents[l] * shape->cables[l];
        if (Status room = known_.checkLimits(element, 0, 2 * cables + 4 * sizes->front()); !room) return room.error();
        if (Status placed = place(); !placed) return placed.error();
        const FatTreeOptions options{UpChoice::dModK, {}, fatTreePosition_, fatTreeCable_};
        own.shape = addFatTree(known_.draft, hosts, *shape, cluster.links, options);
        fatTreePosition_ += hosts.count;
        fatTreeCable_ += static_cast<std::uint32_t>(cables);
        return Done{};
    }
    const Result<DragonflyShape> shape = parseDragonfly(parameters);
    if (!shape) return wrong(element, shape.error().cause);
    const Result<std::uint64_t> wanted = dragonflyHosts(*shape, kMaxClusterCables);
    if (!wanted) return wrong(element, wanted.error().cause);
    if (*wanted != cluster.numbers.size()) return misfit(*wanted);
    const std::uint64_t cables = dragonflyCables(*shape);
    if (Status room = known_.checkLimits(element, 0, 2 * cables + 4 * *wanted); !room) return room.error();
    if (Status placed = place(); !placed) return placed.error();
    own.shape = addDragonfly(known_.draft, hosts, *shape, cluster.links, {dragonflyCable_, true});
    dragonflyCable_ += static_cast<std::uint32_t>(cables);
    return Done{};
}

Status ClusterReader::readCluster(const XmlElement& element, std::uint32_t parent) {
    const std::string topology = element.text("topology", "FLAT");
    const bool flat = topology == "FLAT";
    if (!flat && topology != "TORUS" && topology != "FAT_TREE" && topology != "DRAGONFLY")
        return wrong(element, Message("topology '%1' is not supported; known: FLAT, FAT_TREE, TORUS, DRAGONFLY", {topology}));
    const Result<Parts> cluster = readCommon(element);
    if (!cluster) return cluster.error();
    if (Status room = known_.checkLimits(element, cluster->numbers.size(), 4 * cluster->numbers.size() + 1); !room)
        return room.error();
    const Result<std::uint32_t> zone = known_.openZone(element, parent, flat ? Kind::star : Kind::shape);
    if (!zone) return zone.error();
    Status read = flat ? readFlat(element, *cluster, *zone) : readShape(element, *cluster, *zone);
    if (!read) return read.error();
    for (const XmlElement& child : element.children())
        if (child.name() != "prop") attributes_.warn(Message("<%1> is ignored", {child.name()}));
    known_.closeZone(*zone);
    return Done{};
}

}  // namespace loom::simgrid
