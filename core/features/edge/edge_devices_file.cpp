#include "core/features/edge/edge_devices_file.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/io/fields/fields.h"
#include "core/model/platform/edge_devices.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

namespace {

void describeDeviceMove(Fields& f, DeviceMove& move) {
    f.key("at", "time of the handover").required().time(move.at);
    f.key("to", "the switch of the new site, such as site1")
        .names(Referent::place, IfDeleted::dropEntry)
        .required()
        .text(move.to);
}

void describeEdgeDevice(Fields& f, EdgeDeviceSpec& device) {
    static const EdgeDeviceSpec absent;
    const auto number = [&](const char* key, const char* help, const Text& title, double DevicePower::*member) {
        f.key(key, help).byDefault(absent.power.*member).slider(title).quantity(device.power.*member, Dimension::number, 0, 1e6);
    };
    f.title(Text("Edge devices %1"));
    f.key("on", "names, labels or groups of nodes; of several entries that name a node, the first counts")
        .names(Referent::selection, IfDeleted::dropEntry)
        .byDefault(absent.on)
        .notEmpty()
        .text(device.on);
    number("wattHours", "capacity of the battery in Wh; absent: plugged in", Text("battery (Wh)"), &DevicePower::wattHours);
    number("idleWatts", "power with no busy core", Text("idle power (W)"), &DevicePower::idleWatts);
    number("peakWatts", "power with all cores busy", Text("peak power (W)"), &DevicePower::peakWatts);
    number("sendWatts", "additional power while sending", Text("power to send (W)"), &DevicePower::sendWatts);
    number("receiveWatts", "additional power while receiving", Text("power to receive (W)"), &DevicePower::receiveWatts);
    number("tailWatts", "additional power during the tail", Text("tail power (W)"), &DevicePower::tailWatts);
    f.key("tail", "time for which the radio stays on after its last transfer")
        .byDefault(absent.power.tail)
        .slider(Text("tail time"))
        .seconds(device.power.tail, 0, 1e6);
    f.key("dwell", "mean time at a site before the device moves on to the next; absent: it stays")
        .slider(Text("dwell time"))
        .slidersIf(device.dwell > 0)
        .seconds(device.dwell, 0, 1e9);
    f.key("moves", "handovers at stated times, instead of dwell").objects("deviceMove", device.moves, describeDeviceMove);
    f.key("handover", "time without a connection at each handover")
        .byDefault(absent.handover)
        .slider(Text("handover time"))
        .slidersIf(device.dwell > 0 || !device.moves.empty())
        .seconds(device.handover, 0, 1e6);
    f.key("leaves", "time at which the device leaves permanently").byDefault(Time::never()).time(device.leaves);
    f.key("meanStay", "mean of an exponentially distributed time until the device leaves permanently")
        .slider(Text("mean time until leaving"))
        .slidersIf(device.meanStay > 0)
        .seconds(device.meanStay, 0, 1e9);
}

// A lower bound in s for the length of the run.
double leastSecondsOfRun(const Scenario& scenario) {
    const TaskGraph& graph = *scenario.graph;
    double fastest = 0, last = 0;
    for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n) {
        const NodeInfo& node = scenario.platform->node(NodeId(n));
        fastest = std::max(fastest, node.speed);
        for (const AcceleratorInfo& device : node.accelerators) fastest = std::max(fastest, device.speed);
    }
    for (const TaskId task : TaskSpan::consecutive(0, graph.taskCount()))
        last = std::max(last, graph.release(task) + graph.work(task) * graph.scaling(task) / fastest);
    return std::min(last, scenario.file.until.seconds());
}

// Each handover that interrupts the links of its device is simulated and recorded.
Status checkHandoverCount(const Scenario& scenario) {
    constexpr double kMaxHandovers = 1e7;
    if (!scenario.platform->hasMovingNodes()) return Done{};
    const double seconds = leastSecondsOfRun(scenario);
    double handovers = 0;
    for (const EdgeDevice& device : scenario.platform->edgeDevices()->all())
        if (device.isInterrupted && !device.dwell.isNever()) handovers += seconds / device.dwell.seconds();
    if (handovers <= kMaxHandovers) return Done{};
    return failureAt("edgeDevices",
                     "the devices would make %1 handovers, and at most %2 are accepted; raise 'dwell', shorten the run, or set "
                     "'handover' to 0",
                     {formatNumber(handovers, 3), formatNumber(kMaxHandovers, 3)});
}

}  // namespace

void describeEdgeDevices(Fields& f, std::vector<EdgeDeviceSpec>& devices) {
    f.key("edgeDevices", "nodes that have a battery and a radio, and that may move or leave")
        .since(kWithSites)
        .objects("edgeDevice", devices, describeEdgeDevice);
}

Status resolveEdgeDevices(Scenario& scenario) {
    const std::vector<EdgeDeviceSpec>& specs = std::as_const(scenario.file).of<EdgeDeviceSpecs>();
    if (specs.empty()) return Done{};
    auto platform = std::make_shared<Platform>(*scenario.platform);
    auto devices = std::make_shared<EdgeDevices>(*platform);
    for (std::size_t i = 0; i < specs.size(); ++i) {
        const std::string place = "edgeDevices[" + std::to_string(i) + "].";
        Result<std::vector<NodeId>> nodes = selectNodes(specs[i].on, *platform);
        if (!nodes) return failureAt(place + "on", nodes.error().cause);
        ranges::erase_if(*nodes, [&](NodeId node) { return devices->find(node) != nullptr; });
        if (nodes->empty()) return failureAt(place + "on", "earlier entries name all these nodes; put this entry before them");
        if (const Status added = devices->add(specs[i], *nodes, *platform, scenario.file.seed); !added)
            return failureAt(place + added.error().place, added.error().cause);
    }
    platform->setEdgeDevices(std::move(devices));
    scenario.platform = std::move(platform);
    if (scenario.population != nullptr || scenario.savePlan != nullptr || scenario.hasStore)
        scenario.warnings.emplace_back(
            Text("radios draw power only for the inputs of tasks, and not for messages, checkpoints or writes to a store"));
    return checkHandoverCount(scenario);
}

}  // namespace loom
