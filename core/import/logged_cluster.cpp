#include "core/import/logged_cluster.h"

#include <algorithm>
#include <cmath>

#include "core/model/platform/topologies.h"

namespace loom {
namespace {

constexpr double kMaxLoggedCores = 1e9;

}  // namespace

LoggedCluster LoggedCluster::holding(double allCores, double nodes, bool stated) {
    allCores = std::clamp(std::ceil(allCores), 1.0, kMaxLoggedCores);
    nodes = std::clamp(std::ceil(nodes), 1.0, allCores);
    if (nodes > kMostNodes) nodes = std::ceil(allCores / std::ceil(allCores / kMostNodes));
    return {static_cast<std::uint32_t>(nodes), static_cast<std::uint32_t>(std::ceil(allCores / nodes)), 0, stated};
}

Spec LoggedCluster::spec() const {
    Spec star{"star", {}};
    star.set("nodes", std::to_string(nodes));
    if (cores > 1) star.set("cores", std::to_string(cores));
    if (gpus > 0) star.set("gpus", std::to_string(gpus));
    return star;
}

Message LoggedCluster::sentence() const {
    return stated ? Message("the log names its cluster: '%1'", {spec().text()})
                  : Message("the jobs of the log fit on '%1'", {spec().text()});
}

}  // namespace loom
