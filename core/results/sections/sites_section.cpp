#include "core/results/sections/sites_section.h"

#include <map>
#include <utility>

#include "core/base/money_text.h"
#include "core/base/ranges.h"
#include "core/results/sites/site_traffic.h"
#include "core/results/trace/active_transfers.h"
#include "core/results/trace/record_fits.h"

namespace loom {

namespace {

constexpr std::size_t kMaxPrintedSiteRows = 12;

// Sums over the transfers of one route, in s. The formula is latency + size / bandwidth, of a transfer that has the route to
// itself.
struct RouteSeconds {
    double transfers = 0, latency = 0, formula = 0, measured = 0;
};

struct SiteActivity {
    std::vector<std::size_t> finished;  // attempts, by site
    std::map<std::pair<std::uint32_t, std::uint32_t>, RouteSeconds> routes;
};

SiteActivity siteActivityOf(const Run& run, const SiteMap& map) {
    const Scenario& scenario = *run.scenario;
    const RecordBounds bounds(*scenario.graph, *scenario.platform);
    SiteActivity activity{std::vector<std::size_t>(map.sites().size()), {}};
    std::vector<ActiveTransfer> open;
    TransferTable places;
    for (std::size_t i = 0, count = run.trace->size(); i < count; ++i) {
        const Record& record = (*run.trace)[i];
        if (!bounds.fit(record)) continue;
        if (record.kind == RecordKind::computeEnd) ++activity.finished[map.siteOf(record.node(), record.time)];
        if (!beginsTransfer(record) && !endsTransfer(record)) continue;
        const std::optional<ActiveTransfer> done = foldTransfer(*run.trace, i, open, places);
        if (!done) continue;
        const std::uint32_t from = map.siteOf(done->from, record.time), to = map.siteOf(done->to, record.time);
        if (from == to) continue;
        const PathCost path = scenario.platform->pathCostAt(done->from, done->to, done->since);
        const double bytes = done->isFlow() ? done->flow.bytes : scenario.graph->dataBytes(done->data);
        RouteSeconds& sum = activity.routes[{from, to}];
        ++sum.transfers;
        sum.latency += path.latency;
        sum.formula += path.latency + (path.reachable ? bytes / path.bandwidth : 0);
        sum.measured += (record.time - done->since).seconds();
    }
    return activity;
}

ReportTable siteTable(const Platform& platform, const SiteMap& map, const SiteActivity& activity) {
    std::vector<std::size_t> nodes(map.sites().size());
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) nodes[map.homeOf(NodeId(n))] += platform.computes(NodeId(n)) ? 1 : 0;
    const auto isStated = [&](std::string_view NodeLocation::*place) {
        return ranges::any_of(map.sites(), [&](const MappedSite& site) { return !(site.location.*place).empty(); });
    };
    ReportTable table({{"name", Text("site")},
                       {"tier", Text("tier")},
                       {"provider", titleIf(isStated(&NodeLocation::provider), Text("provider"))},
                       {"region", titleIf(isStated(&NodeLocation::region), Text("region"))},
                       {"nodes", Text("nodes")},
                       {"finished", Text("tasks finished")}});
    for (std::size_t s = 0; s < nodes.size(); ++s) {
        const MappedSite& site = map.sites()[s];
        const NodeTier tier = site.location.tier;
        table.add({ReportCell(site.title().english(), std::string(site.name)),
                   ReportCell(kTierWords[static_cast<std::size_t>(tier)], tierName(tier)), std::string(site.location.provider),
                   std::string(site.location.region), nodes[s], activity.finished[s]});
    }
    table.maxPrintedRows = kMaxPrintedSiteRows;
    return table;
}

ReportTable siteTrafficTable(const Run& run, const SiteMap& map, SiteActivity& activity) {
    const bool isPriced = run.scenario->tariff != nullptr && run.scenario->tariff->prices;
    ReportTable table({{"from", Text("data from")},
                       {"to", Text("to", "site")},
                       {"bytes", Text("size"), bytesText, "B"},
                       {"cost", titleIf(isPriced, Message::verbatim(currencyOf(*run.scenario))), formatAmount},
                       {"latency", Text("latency"), seconds, "s"},
                       {"meanTransfer", Text("mean transfer"), seconds, "s"},
                       {"formula", Text("formula, if alone"), seconds, "s"}});
    for (const SiteRoute& route : siteRoutesOf(run, map)) {
        const RouteSeconds& sum = activity.routes[{route.from, route.to}];
        const auto mean = [&](double all) { return sum.transfers > 0 ? ReportCell(all / sum.transfers) : ReportCell(); };
        const CrossedData& all = route.history.back();
        table.add({map.sites()[route.from].title(), map.sites()[route.to].title(), all.bytes,
                   isPriced ? ReportCell(all.cost) : ReportCell::absent(), mean(sum.latency), mean(sum.measured),
                   mean(sum.formula)});
    }
    table.maxPrintedRows = kMaxPrintedSiteRows;
    return table;
}

}  // namespace

ReportSection sitesSection(const RunSectionInput& input) {
    const SiteMap map(*input.scenario().platform);
    SiteActivity activity = siteActivityOf(input.run(), map);
    ReportSection section(Text("Tiers and regions"));
    const auto add = [&](const char* key, const ReportTable& table) {
        section.table(table);
        section.data[key] = table.data();
    };
    add("sites", siteTable(*input.scenario().platform, map, activity));
    if (input.run().detail == RecordDetail::full) add("siteTraffic", siteTrafficTable(input.run(), map, activity));
    return section;
}

}  // namespace loom
