#include "core/features/edge/edge_section.h"

#include <cmath>
#include <utility>

#include "core/features/edge/edge_measures.h"
#include "core/features/edge/edge_summary.h"
#include "core/features/edge/offload_outlook.h"
#include "core/results/bill/bill_text.h"

namespace loom {

namespace {

ReportTable edgeFacts(const RunSectionInput& input, const EdgeSummary& edge) {
    static constexpr std::pair<const char*, Text> kFacts[]{
        {"meanRequestTime", Text("mean time of a request")}, {"p99RequestTime", Text("time of a request, 99th percentile")},
        {"offloadedShare", Text("tasks offloaded")},         {"costPerRequest", Text("cost per request")},
        {"edgeDeviceEnergy", Text("energy of the devices")}, {"energyPerRequest", Text("energy of the devices per request")},
        {"batteryLife", Text("shortest battery life")}};
    ReportTable table = ReportTable::ofFacts(Text("at the edge"), Text("value"));
    if (edge.requests > 0)
        table.add({Message("requests answered"), Message("%1 of %2", {edge.requestTimes.size(), edge.requests})});
    for (const auto& [name, title] : kFacts)
        if (const Result<MeasureValue> value = input.measures.value(name))
            table.add({Message(title), formatMeasure(*value, input.scenario())});
    return table;
}

ReportTable offloadTable(const Scenario& scenario, const EdgeSummary& edge) {
    static constexpr Text kTiers[]{Text("on the device"), Text("at the edge"), Text("in the cloud")};
    ReportTable table(
        {{"tier", Text("where")},
         {"tasks", Text("tasks run")},
         {"node", Text("formula for")},
         {"time", Text("time of a request"), seconds, "s"},
         {"breakEven", Text("break-even work"), [](double flop) { return formatQuantity(flop, Dimension::work); }, "flop"}});
    const std::optional<OffloadOutlook> outlook = offloadOutlook(scenario);
    if (!outlook) return table;
    table.caption = Message("The formula is for a mean request of %1 that runs in one place and never waits.",
                            {formatQuantity(outlook->work, Dimension::work)});
    const auto add = [&](NodeTier tier, NodeId node, double time, double breakEven) {
        const auto row = static_cast<std::size_t>(tier);
        table.add({ReportCell(kTierWords[row], Message(kTiers[row])), edge.tasksByTier[row], scenario.platform->node(node).name,
                   time, std::isfinite(breakEven) ? ReportValue(breakEven) : ReportValue()});
    };
    add(NodeTier::device, outlook->device, outlook->work / scenario.platform->node(outlook->device).speed, HUGE_VAL);
    for (const OffloadOutlook::Server& server : outlook->servers)
        add(server.tier, server.node, server.formula.remote(outlook->work), server.formula.breakEven());
    return table;
}

ReportTable edgeDeviceTable(const Platform& platform, const EdgeSummary& edge) {
    ReportTable table({{"node", Text("node")},
                       {"idle", Text("idle"), formatEnergy, "J"},
                       {"computing", Text("computing"), formatEnergy, "J"},
                       {"radio", Text("radio"), formatEnergy, "J"},
                       {"tail", Text("radio tail"), formatEnergy, "J"},
                       {"charge", Text("battery left"), percentOf},
                       {"handovers", titleIf(platform.hasMovingNodes(), Text("handovers"))},
                       {"left", Text("has left")}});
    table.maxPrintedRows = 8;
    for (const DeviceSummary& device : edge.devices)
        table.add({platform.node(device.node).name, device.used.idle, device.used.computing, device.used.radio, device.used.tail,
                   device.charge, device.handovers, device.gone == Reason::deviceLeft});
    return table;
}

}  // namespace

ReportSection edgeSection(const RunSectionInput& input) {
    const EdgeSummary& edge = *measuredEdge(input.measures);
    const Platform& platform = *input.scenario().platform;
    ReportTable tiers = offloadTable(input.scenario(), edge), devices = edgeDeviceTable(platform, edge);
    ReportSection section(Text("Edge devices and offloading"));
    section.data["edge"] = ReportValue::object({{"requests", edge.requests},
                                                {"answered", edge.requestTimes.size()},
                                                {"tiers", tiers.data()},
                                                {"devices", devices.data()}});
    section.table(edgeFacts(input, edge));
    section.table(std::move(tiers));
    section.table(std::move(devices));
    if (platform.edgeDevices() != nullptr && edge.devices.empty())
        section.line(Message("the energy of the devices needs --record full"));
    return section;
}

}  // namespace loom
