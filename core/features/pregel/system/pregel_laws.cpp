#include "core/features/pregel/system/pregel_laws.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <string>
#include <vector>

#include "core/model/laws/messages.h"

namespace loom {

namespace {

// The nodes that have workers, as the BSP model sees them.
struct BspMachine {
    double nodes = 0;
    double gap = 0;                    // s/B on the narrowest path from the first
    double latency = 0;                // s on the longest
    double readGap = 0, writeGap = 0;  // s/B of the slowest disk
};

BspMachine bspMachineOf(const Platform& platform, const PregelPlacement& placement) {
    std::set<NodeId> nodes(placement.nodeOf.begin(), placement.nodeOf.end());
    nodes.erase(NodeId::none());
    BspMachine machine{static_cast<double>(nodes.size())};
    for (const NodeId node : nodes) {
        if (const std::vector<DiskInfo>& disks = platform.node(node).disks; !disks.empty()) {
            machine.readGap = std::max(machine.readGap, 1 / disks.front().readBandwidth);
            machine.writeGap = std::max(machine.writeGap, 1 / disks.front().writeBandwidth);
        }
        const PathCost path = platform.pathCost(*nodes.begin(), node);
        if (node == *nodes.begin() || !path.reachable) continue;
        machine.gap = std::max(machine.gap, 1 / path.bandwidth);
        machine.latency = std::max(machine.latency, path.latency);
    }
    return machine;
}

double fullestPregelNode(const PregelPlan& plan, std::uint32_t superstep, const PregelPlacement& placement) {
    const std::vector<double> bytes = pregelStateBytes(plan, superstep);
    std::vector<double> held(plan.platform->nodeCount());
    for (std::uint32_t partition = 0; partition < bytes.size(); ++partition)
        held[placement.nodeOf[placement.workerOf[partition]].index()] += bytes[partition];
    return *std::max_element(held.begin(), held.end());
}

// Every node reads an equal part and sends on what is not its own.
double pregelLoadSeconds(const PregelPlan& plan, const BspMachine& machine, const PregelPlacement& placement) {
    if (!plan.settings.loads) return 0;
    return plan.job->graphBytes() / machine.nodes * machine.readGap +
           fullestPregelNode(plan, 0, placement) * (1 - 1 / machine.nodes) * machine.gap + machine.latency;
}

struct BspCost {
    double seconds = 0, wait = 0;
};

// Workers of one node share its link, so h is that of a node.
BspCost bspCostOf(const PregelPlan& plan, std::uint32_t superstep, const BspMachine& machine, const PregelPlacement& placement) {
    std::vector<double> work;
    double mean = 0;
    for (const PregelShare& share : pregelShares(plan, superstep, placement)) {
        work.push_back(share.seconds * plan.settings.fastestSpeed / plan.platform->node(placement.nodeOf[work.size()]).speed);
        mean += work.back() / plan.workers();
    }
    const std::vector<NodeTraffic> traffic = pregelTraffic(plan, superstep, placement);
    std::vector<double> bytes(2 * plan.platform->nodeCount());  // bytes out and in, for each node
    for (const NodeTraffic& cell : traffic) {
        bytes[2 * cell.from.index()] += cell.bytes;
        bytes[2 * cell.to.index() + 1] += cell.bytes;
    }
    return {laws::bspSuperstep(work, bytes, machine.gap, plan.settings.barrier + (traffic.empty() ? 0 : machine.latency)),
            std::max(0.0, *std::max_element(work.begin(), work.end()) - mean)};
}

}  // namespace

double pregelSaveSeconds(const PregelPlan& plan, std::uint32_t superstep, const PregelPlacement& placement) {
    const BspMachine machine = bspMachineOf(*plan.platform, placement);
    const double replicas = std::min<double>(plan.settings.replicas, machine.nodes);
    return fullestPregelNode(plan, superstep, placement) * std::max(replicas * machine.writeGap, (replicas - 1) * machine.gap) +
           (replicas > 1 ? machine.latency : 0);
}

std::vector<ExpectedFigure> pregelLaws(const PregelPlan& plan) {
    const PregelPlacement placement = firstPregelPlacement(plan.settings, *plan.platform);
    const BspMachine machine = bspMachineOf(*plan.platform, placement);
    BspCost sum;
    double saving = 0;
    for (std::uint32_t step = 0; step < plan.supersteps(); ++step) {
        const BspCost cost = bspCostOf(plan, step, machine, placement);
        sum.seconds += cost.seconds;
        sum.wait += cost.wait;
        if (step > 0 && plan.settings.checkpointEvery > 0 && step % plan.settings.checkpointEvery == 0)
            saving += pregelSaveSeconds(plan, step, placement);
    }
    const std::string source = "Valiant, CACM 1990";
    const Message overlap =
        plan.settings.overlaps ? Message("messages travel while workers compute, which the formula does not allow") : Message();
    const bool byInterval = plan.settings.checkpointRule != PregelCheckpointRule::supersteps;
    const double loading = pregelLoadSeconds(plan, machine, placement);
    std::vector<ExpectedFigure> all{{{"makespan", loading + sum.seconds + saving},
                                     Message("loading + sum of (max w + g max h + l) + saving"),
                                     source,
                                     byInterval ? Message("checkpoints by Young's or Daly's interval are left out") : overlap},
                                    {{"superstepTime", sum.seconds}, Message("sum of (max w + g max h + l)"), source, overlap},
                                    {{"barrierWait", sum.wait}, Message("sum of (max w - mean w)"), source, Message()}};
    if (plan.settings.scheme.rule == PartitionRule::hash)
        all.push_back({{"cutEdges", plan.job->edges * (1 - 1.0 / plan.workers())},
                       Message("edges x (1 - 1 / workers)"),
                       "ends placed at random",
                       Message()});
    return all;
}

}  // namespace loom
