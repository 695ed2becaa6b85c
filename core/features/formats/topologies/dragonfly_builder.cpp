#include "core/features/formats/topologies/dragonfly.h"

#include "core/features/formats/topologies/topology_builders.h"
#include "core/model/platform/builders/params.h"
#include "core/model/platform/builders/shapes.h"
#include "core/model/platform/zones/zone_tree.h"

namespace loom {

namespace {

Result<Platform> buildDragonfly(const Params& params, std::uint64_t seed, std::string description) {
    const auto whole = [&](const char* name) { return static_cast<std::uint32_t>(params.integer(name)); };
    const DragonflyShape shape{whole("groups"),  whole("groupCables"),  whole("chassis"), whole("chassisCables"),
                               whole("routers"), whole("routerCables"), whole("nodes")};
    const Result<std::uint64_t> count = dragonflyHosts(shape, kMostShapeCables);
    if (!count) return count.error();
    PlatformDraft draft;
    const Result<ClusterHosts> hosts = addClusterHosts(draft, params, *count, seed);
    if (!hosts) return hosts.error();
    const std::uint64_t perGroup = *count / shape.groups;
    for (std::size_t i = 0; i < hosts->count; ++i) draft.node(i).group = "group" + std::to_string(i / perGroup);
    const ClusterLinks links = clusterLinks(params);
    std::unique_ptr<const Zone> zone = addDragonfly(draft, *hosts, shape, links, {});
    return draft.finish(std::make_shared<OneZone>(std::move(zone), links.loopback.has_value()), NodeId::none(),
                        std::move(description));
}

}  // namespace

PlatformBuilder dragonflyBuilder() {
    return {{"dragonfly", "groups of chassis of routers; every two groups share one long cable; minimal routes",
             "Kim et al., ISCA 2008",
             ParamDefs{integerParam("groups", "3", 1, 1e4, "groups; at most as many as a chassis has routers"),
                       integerParam("chassis", "2", 1, 1e4, "chassis of a group"),
                       integerParam("routers", "3", 1, 1e4, "routers of a chassis"),
                       integerParam("nodes", "2", 1, 1e4, "nodes of a router"),
                       integerParam("groupCables", "1", 1, 1e4, "cables in parallel between two groups"),
                       integerParam("chassisCables", "1", 1, 1e4, "cables in parallel between two chassis"),
                       integerParam("routerCables", "1", 1, 1e4, "cables in parallel between two routers of a chassis")} +
                 portParams() + linkParams() + nodeParams(StorageNode::none)},
            buildDragonfly};
}

}  // namespace loom
