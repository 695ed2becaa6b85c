// The break-even formula of offloading, applied to the mean request of a scenario.
#pragma once

#include <optional>
#include <vector>

#include "core/model/laws/offload.h"
#include "core/model/platform/location.h"
#include "core/scenario/scenario.h"

namespace loom {

struct Features;
class LawTable;

struct OffloadOutlook {
    struct Server {
        NodeId node;
        NodeTier tier;
        laws::Offload formula;
    };
    NodeId device;                // that of the first request
    double work = 0;              // flop of a request that may leave its device
    std::vector<Server> servers;  // the best one of the edge and of the cloud, where the device reaches any
};

// None without requests whose work is stated in flop.
std::optional<OffloadOutlook> offloadOutlook(const Scenario& scenario);

// Adds the time of that request on its best server, if there is one.
void addOffloadLaw(const Scenario& scenario, const Features& has, LawTable& table);

}  // namespace loom
