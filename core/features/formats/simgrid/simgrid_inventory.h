// The zones, hosts, routers and links that a SimGrid file has declared so far.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/features/formats/simgrid/simgrid_attributes.h"
#include "core/features/formats/simgrid/simgrid_xml.h"
#include "core/features/formats/topologies/simgrid_zones.h"
#include "core/model/platform/zones/zone_tree.h"
#include "core/model/platform/zones/zones.h"

namespace loom::simgrid {

enum class Kind : std::uint8_t { full, floyd, dijkstra, star, vivaldi, wifi, empty, shape };

// A zone while it is read. Its points are numbered as they are declared.
struct ZoneDraft {
    std::string id;
    Kind kind = Kind::full;
    std::uint32_t points = 0;
    bool hasChildren = false;
    std::vector<XmlElement> routes;       // read after all hosts and links are known
    std::vector<DeclaredRoute> declared;  // used by Full, Floyd and Dijkstra zones
    std::vector<StarPoint> star;          // used by Cluster and Vivaldi zones
    std::vector<VivaldiPoint> places;     // used by Vivaldi zones
    std::unique_ptr<const Zone> shape;    // the routing of a torus, fat tree or dragonfly
    std::string accessPoint;              // the name of a Wifi zone's access point
    LinkId medium;                        // the link that all stations of a Wifi zone share
    VertexRef hub;                        // the vertex at which links with unknown ends are drawn
    PlatformDraft::Range range;           // its vertices and those of its children
    std::vector<VertexRef> own;           // its hosts and routers
    std::set<std::uint32_t> gateways;     // points by which routes between zones leave it
    std::vector<std::uint32_t> children;
};

// A host or router: where it is, and its vertex.
struct PointDraft {
    std::uint32_t zone = 0, local = 0;
    VertexRef vertex;
    std::optional<VivaldiPlace> coordinates;
};

// Its functions keep names unique and counts within the limits.
struct Inventory {
    explicit Inventory(const SimgridLimits& bounds);

    Result<std::uint32_t> openZone(const XmlElement& element, std::uint32_t parent, Kind kind);
    void closeZone(std::uint32_t zone);  // lays out the zone's members for drawing
    Status addHost(const XmlElement& element, NodeInfo node, std::uint32_t zone);
    Status addPoint(const XmlElement& element, const std::string& name, std::uint32_t zone, VertexRef vertex);
    // Registers a row of links by its name; an error if the name is taken.
    Status nameLink(const XmlElement& element, const std::string& name, LinkId row);
    // Registers NAME, or NAME_UP and NAME_DOWN if the cable has a link for each direction.
    Status nameCable(const XmlElement& element, const std::string& name, const Cable& cable);
    // Fails if the additional hosts or links would exceed the limits.
    Status checkLimits(const XmlElement& element, std::uint64_t hosts, std::uint64_t links) const;

    SimgridLimits limits;
    PlatformDraft draft;
    std::vector<ZoneDraft> zones;
    std::unique_ptr<ZoneTree> zoneTree = std::make_unique<ZoneTree>();
    std::map<std::string, PointDraft, std::less<>> points;
    std::map<std::string, std::uint32_t, std::less<>> zoneIds;
    std::map<std::string, LinkId, std::less<>> rows;
    std::map<std::string, Cable, std::less<>> splitLinks;
    LinkId loopback;
    Bystanders bystanders;
};

}  // namespace loom::simgrid
