#include "core/model/laws/storage.h"

#include <algorithm>
#include <cmath>

#include "core/model/laws/numerics.h"
#include "core/model/laws/tails.h"

namespace loom::laws {

double deadNodeDelay(double recheck, double heartbeat) { return 2 * recheck + 10 * heartbeat; }

double localityProbability(int nodes, int replicas, int freeNodes) {
    double miss = 1;
    for (int i = 0; i < replicas && i < nodes; ++i)
        miss *= std::max(0.0, (nodes - freeNodes - i) / static_cast<double>(nodes - i));
    return 1 - miss;
}

RepairTime repairTime(int liveNodes, double bytes, double block, double streamRate, int streams) {
    RepairTime out;
    out.blocks = bytes / block;
    out.scheduling = out.blocks / (2.0 * liveNodes / 3);
    out.bandwidth = bytes / (liveNodes * streams * streamRate);
    out.total = std::max(out.scheduling, out.bandwidth);
    return out;
}

ReplicatedWrite replicatedWrite(double bytes, double rate, int replicas, double packet, double hop) {
    return {bytes / rate + (replicas - 1) * (packet / rate + hop), replicas * bytes / rate};
}

double rackLossRandom(int racks, int nodesPerRack, int deadRacks, int moreNodes) {
    const int nodes = racks * nodesPerRack;
    return hypergeometric(nodes, std::min(nodes, deadRacks * nodesPerRack + moreNodes), 3, 3);
}

double rackLossTwoRacks(int racks, int nodesPerRack, int deadRacks, int moreNodes) {
    if (deadRacks >= racks) return 1;
    const int live = (racks - deadRacks) * nodesPerRack;
    const auto allDead = [&](int copies) { return hypergeometric(live, std::min(live, moreNodes), copies, copies); };
    const auto racksDead = [&](int count) { return hypergeometric(racks, deadRacks, 2, count); };
    return racksDead(2) + racksDead(1) * (allDead(1) + allDead(2)) / 2 + racksDead(0) * allDead(3);
}

double copysetLoss(int nodes, int dead, double blocks) { return groupLoss(nodes, dead, 3, blocks); }

double groupLoss(int nodes, int dead, int copies, double groups) {
    return anyOf(binomial(dead, copies) / binomial(nodes, copies), groups);
}

double windowGroups(int nodes, int copies, int window) { return nodes * binomial(window, copies - 1); }

double copysetGroups(int nodes, int copies, int scatter) { return scatter / (copies - 1.0) * nodes / copies; }

double waves(double tasks, double slots) { return std::ceil(tasks / slots); }

}  // namespace loom::laws
