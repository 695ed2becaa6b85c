// What the picture of a run with several sites adds up: the data that has crossed between them, and the devices' batteries.
#pragma once

#include <optional>
#include <vector>

#include "app/common/picture/picture_extensions.h"
#include "core/results/sites/site_traffic.h"
#include "core/results/trace/run.h"

namespace loom::picture {

struct SiteTotals {
    // This is a pass over all records.
    explicit SiteTotals(const Run& run)
        : routes(siteRoutesOf(run, SiteMap(*run.scenario->platform))),
          charges(firstAnswer(pictureExtensions(), &PictureExtensions::readCharges, run)) {}

    // From 0 to 1; none without a battery.
    [[nodiscard]] std::optional<double> chargeOf(NodeId node, Time time) const {
        return charges ? charges(node, time) : std::nullopt;
    }

    std::vector<SiteRoute> routes;
    NodeCharges charges;  // empty without edge devices
};

}  // namespace loom::picture
