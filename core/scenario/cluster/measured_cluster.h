// A scenario's cluster, read and measured once for any number of settings.
#pragma once

#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/scenario/cluster/cluster_settings.h"

namespace loom {

struct MeasuredCluster {
    // `platform` is that of the file; its error is passed on.
    static Result<MeasuredCluster> of(const ScenarioFile& file, Result<Platform> platform);

    Platform platform;
    ClusterMeasures measures;
    PlatformSource adjustable;  // the platform in a form that settings can change
    std::vector<LinkCut> cuts;  // both lists name the links of `adjustable`
    std::vector<RandomCuts> randomCuts;
    std::set<std::string> clients;  // the names of edge devices, which are not resized; empty if there are no servers
};

// Whether the MeasuredCluster of one file serves to apply settings to the other.
bool haveSameCluster(const ScenarioFile& a, const ScenarioFile& b);

}  // namespace loom
