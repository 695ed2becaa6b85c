#include "core/results/sites/site_traffic.h"

#include <map>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/extension/core_feature.h"
#include "core/results/bill/carried_data.h"
#include "core/results/trace/run.h"

namespace loom {

CrossedData SiteRoute::until(Time time) const {
    const auto later = ranges::upper_bound(history, time, {}, &CrossedData::time);
    return later == history.begin() ? CrossedData() : *std::prev(later);
}

std::vector<SiteRoute> siteRoutesOf(const Run& run, const SiteMap& map) {
    constexpr std::int64_t kSteps = 1000;
    const std::int64_t step = run.trace->end().nanoseconds() / kSteps + 1;
    const DataRestrictions restrictions = firstAnswer(coreFeatures(), &CoreFeature::dataRestrictions, *run.scenario);
    std::vector<SiteRoute> routes;
    std::map<std::pair<std::uint32_t, std::uint32_t>, std::size_t> known;
    forEachCarriedData(run, [&](const CarriedData& data) {
        const std::uint32_t from = map.siteOf(data.from, data.time), to = map.siteOf(data.to, data.time);
        if (from == to) return;
        const auto [found, isNew] = known.try_emplace({from, to}, routes.size());
        if (isNew) routes.push_back({from, to, {CrossedData()}});
        std::vector<CrossedData>& history = routes[found->second].history;
        if (std::ssize(history) < kSteps || history.back().time.nanoseconds() / step != data.time.nanoseconds() / step)
            history.push_back(history.back());
        CrossedData& sum = history.back();
        sum.time = data.time;
        sum.bytes += data.bytes;
        sum.cost += data.cost;
        if (!restrictions || !data.data.valid()) return;
        const DataPermission permission = restrictions(data.data, data.to);
        if (permission != DataPermission::unrestricted) sum.restricted += data.bytes;
        if (permission == DataPermission::forbidden) sum.forbidden += data.bytes;
    });
    stableSort(routes, {}, [](const SiteRoute& route) { return -route.history.back().bytes; });
    return routes;
}

}  // namespace loom
