// What the picture of a run with several sites adds up: the data that has crossed between them, and the devices' batteries.
#pragma once

#include <optional>
#include <vector>

#include "core/features/edge/device_meter.h"
#include "core/results/sites/site_traffic.h"
#include "core/results/trace/run.h"

namespace loom::picture {

struct SiteTotals {
    // This is a pass over all records.
    explicit SiteTotals(const Run& run) : routes(siteRoutesOf(run, SiteMap(*run.scenario->platform))) {
        if (run.scenario->platform->edgeDevices() != nullptr) batteries = batteryLevels(run);
    }

    // From 0 to 1; none without a battery.
    [[nodiscard]] std::optional<double> chargeOf(NodeId node, Time time) const {
        if (batteries.empty() || batteries[node.index()].time.empty()) return std::nullopt;
        return batteryLevelAt(batteries[node.index()], time);
    }

    std::vector<SiteRoute> routes;
    std::vector<Series> batteries;  // by node, or empty
};

}  // namespace loom::picture
