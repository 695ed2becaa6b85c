#include "core/scenario/operations/traffic_prices.h"

#include "core/base/ranges.h"
#include "core/model/cost/places.h"

namespace loom {

// The region that data leaves is what `from` calls its source, or else the source's group.
bool isTrafficOf(const TrafficPrice& row, const NodeInfo& from, const NodeInfo& to, Boundary crossed) {
    if (!row.across.empty() && ranges::count(row.across, crossed) == 0) return false;
    if (!row.to.empty() && nameAnswering(to, row.to).empty()) return false;
    if (!row.across.empty()) return row.from.empty() || !nameAnswering(from, row.from).empty();
    const bool leavesGroup = from.group != to.group;
    if (row.from.empty()) return leavesGroup || (!row.to.empty() && nameAnswering(from, row.to).empty());
    const std::string_view region = nameAnswering(from, row.from);
    return !region.empty() && (!answersTo(to, region) || (!row.to.empty() && leavesGroup));
}

}  // namespace loom
