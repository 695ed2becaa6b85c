// Reads a SimGrid platform: walks its zones, and hands their elements to the other readers of this folder.
#include <algorithm>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/formats/simgrid/simgrid_clusters.h"
#include "core/features/formats/simgrid/simgrid_members.h"
#include "core/features/formats/simgrid/simgrid_routes.h"
#include "core/io/text/recognise.h"
#include "core/model/platform/zones/zone_groups.h"

namespace loom {

namespace simgrid {
namespace {

// To add a kind of zone: a row here, a case in makeRouting, and where it reads elements of its own, a reader for them.
std::optional<Kind> kindOf(const std::string& routing) {
    const std::string name = lowerCase(routing);
    if (name == "full") return Kind::full;
    if (name == "floyd") return Kind::floyd;
    if (name == "dijkstra" || name == "dijkstracache") return Kind::dijkstra;
    if (name == "cluster" || name == "star") return Kind::star;
    if (name == "vivaldi") return Kind::vivaldi;
    if (name == "wifi") return Kind::wifi;
    if (name == "none" || name == "empty") return Kind::empty;
    return std::nullopt;
}

class PlatformReader {
public:
    PlatformReader(const std::string& folder, const SimgridLimits& limits)
        : known_(limits), profiles_(known_, attributes_, folder), clusters_(known_, attributes_) {}

    Result<Platform> read(std::string_view content) {
        const Result<XmlTree> tree = XmlTree::parse(content);
        if (!tree) return tree.error();
        const XmlElement root = tree->root();
        if (root.name() != "platform") return failureAt(root.place(), "the root element is not <platform>");
        if (Status status = readRoot(root); !status) return status.error();
        if (known_.draft.nodeCount() == 0) return failureAt(root.place(), "the platform has no host");
        reserveMaster();
        tellProperties();
        if (Status status = routeZones(known_, attributes_); !status) return status.error();
        findBystanders();
        std::shared_ptr<const Router> router = std::move(known_.zoneTree);
        std::string description =
            "SimGrid platform '" + known_.zones[0].id + "', " + std::to_string(known_.draft.nodeCount()) + " hosts";
        Result<Platform> platform = known_.draft.finish(std::move(router), NodeId::none(), std::move(description));
        if (platform) platform->setWarnings(attributes_.warnings());
        return platform;
    }

    [[nodiscard]] const Bystanders& bystanders() const { return known_.bystanders; }
    [[nodiscard]] const ProfileReader& profiles() const { return profiles_; }

private:
    Status readRoot(const XmlElement& root) {
        bool any = false, actors = false;
        for (const XmlElement& child : root.children()) {
            const std::string_view name = child.name();
            const bool zone = name == "zone" || name == "AS", cluster = name == "cluster";
            if (zone || cluster) {
                if (any) return wrong(child, Message("a platform has one outermost zone"));
                any = true;
                if (Status read = zone ? readZone(child, kNoZone) : clusters_.readCluster(child, kNoZone); !read)
                    return read.error();
            } else if (name == "trace") {
                if (Status read = profiles_.readTrace(child); !read) return read.error();
            } else if (name == "actor" || name == "process") {
                actors = true;
                attributes_.warn(Message("<%1> is ignored: only the platform is read, not what is deployed on it", {name}));
            } else if (name != "trace_connect") {
                attributes_.warn(Message("<%1> is ignored", {name}));
            }
        }
        if (!any && actors)
            return failureAt(root.place(), "this is a deployment (it starts actors), not a platform: it has no zone");
        if (!any) return failureAt(root.place(), "the platform has no zone");
        for (const XmlElement& child : root.children())
            if (child.name() == "trace_connect")
                if (Status read = profiles_.connectTrace(child); !read) return read.error();
        return Done{};
    }

    Status readZone(const XmlElement& element, std::uint32_t parent) {
        std::uint32_t depth = 0;
        for (std::uint32_t zone = parent; zone != kNoZone; zone = known_.zoneTree->parentOf(zone)) ++depth;
        if (depth >= kDeepestZone) return wrong(element, Message("zones are nested deeper than %1", {kDeepestZone}));
        const std::string routing = element.text("routing");
        const std::optional<Kind> kind = kindOf(routing);
        if (!kind)
            return wrong(
                element,
                Message(
                    "routing '%1' is not supported; known: Full, Floyd, Dijkstra, DijkstraCache, Cluster, Vivaldi, Wifi, None",
                    {routing}));
        const Result<std::uint32_t> opened = known_.openZone(element, parent, *kind);
        if (!opened) return opened.error();
        MemberReader members(known_, attributes_, profiles_, *opened);
        for (const XmlElement& child : element.children()) {
            const std::string_view name = child.name();
            Status read = name == "zone" || name == "AS" ? readZone(child, *opened)
                          : name == "cluster"            ? clusters_.readCluster(child, *opened)
                                                         : members.readMember(child);
            if (!read) return read;
        }
        return members.finish(element);
    }

    // Unless told otherwise, Batsim takes the host of this name for its master (--master-host in src/batsim.cpp there).
    void reserveMaster() {
        const auto host = known_.points.find("master_host");
        if (host == known_.points.end() || !host->second.vertex.isNode() ||
            known_.bystanders.reserved.size() + 1 >= known_.draft.nodeCount())
            return;
        const NodeId master(host->second.vertex.index());
        const auto place = ranges::lower_bound(known_.bystanders.reserved, master);
        if (place == known_.bystanders.reserved.end() || *place != master) known_.bystanders.reserved.insert(place, master);
    }

    void tellProperties() {
        if (const std::size_t reserved = known_.bystanders.reserved.size(); reserved > 0)
            attributes_.warn(
                Message("%1 %plural{host has|hosts have}1 the role of a master or of storage and %plural{takes|take}1 no tasks "
                        "(first: %2)",
                        {reserved, known_.draft.node(known_.bystanders.reserved[0].index()).name}));
        attributes_.warnOfIgnoredProperties();
    }

    void findBystanders() {
        std::vector<double> power;
        for (std::size_t n = 0; n < known_.draft.nodeCount(); ++n)
            power.push_back(known_.draft.node(n).speed * known_.draft.node(n).cores);
        for (const NodeId node : known_.bystanders.reserved) power[node.index()] = 0;
        const std::vector<NodeId> group = heaviestGroup(*known_.zoneTree, power);
        for (std::size_t n = 0; n < power.size(); ++n)
            if (power[n] > 0 && !std::binary_search(group.begin(), group.end(), NodeId(n)))
                known_.bystanders.apart.emplace_back(n);
    }

    Inventory known_;
    AttributeReader attributes_;
    ProfileReader profiles_;
    ClusterReader clusters_;
};

}  // namespace
}  // namespace simgrid

bool isSimgridPlatform(std::string_view content) { return xmlRoot(content) == "platform"; }

Result<Platform> readSimgridPlatform(std::string_view content, const std::string& folder, const SimgridLimits& limits,
                                     Bystanders* bystanders) {
    simgrid::PlatformReader reader(folder, limits);
    Result<Platform> platform = reader.read(content);
    if (bystanders != nullptr) *bystanders = reader.bystanders();
    return platform;
}

Result<std::vector<std::string>> simgridProfileFiles(std::string_view content, const std::string& folder) {
    simgrid::PlatformReader reader(folder, {});
    if (const Result<Platform> platform = reader.read(content); !platform) return platform.error();
    std::vector<std::string> names;
    for (const auto& [name, profile] : reader.profiles().files()) names.push_back(name);
    return names;
}

}  // namespace loom
