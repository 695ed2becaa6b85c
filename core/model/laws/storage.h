// Replicated storage: where copies are, how long repair takes, when data is lost.
#pragma once

namespace loom::laws {

double deadNodeDelay(double recheck, double heartbeat);              // HDFS: 2 recheck + 10 heartbeat, s
double localityProbability(int nodes, int replicas, int freeNodes);  // 1 - C(N-r, k) / C(N, k)

struct RepairTime {
    double blocks = 0;      // to copy
    double scheduling = 0;  // s: 2 blocks per live node every 3 s (HDFS)
    double bandwidth = 0;   // s: bytes / (live * streams * rate)
    double total = 0;       // the longer
};
RepairTime repairTime(int liveNodes, double bytes, double block, double streamRate, int streams);

struct ReplicatedWrite {
    double pipeline = 0;  // size/rate + (r-1)(packet/rate + hop)
    double star = 0;      // r size/rate through the client's uplink
};
ReplicatedWrite replicatedWrite(double bytes, double rate, int replicas, double packet, double hop);

// P(a block loses all three copies | `deadRacks` whole racks and `moreNodes` of the others die): placed at random, or one in a rack and
// two in another (HDFS).
double rackLossRandom(int racks, int nodesPerRack, int deadRacks, int moreNodes);
double rackLossTwoRacks(int racks, int nodesPerRack, int deadRacks, int moreNodes);
// P(some of `blocks` loses all three copies | f of N nodes die together); Cidon et al. 2013.
double copysetLoss(int nodes, int dead, double blocks);
// The same where blocks fill `groups` different groups of `copies` nodes, which count as independent.
double groupLoss(int nodes, int dead, int copies, double groups);
double windowGroups(int nodes, int copies, int window);    // N C(W, R-1): the other copies among the W nodes after the first
double copysetGroups(int nodes, int copies, int scatter);  // S / (R-1) permutations of N / R groups

// The waves in which tasks run on the slots.
double waves(double tasks, double slots);

}  // namespace loom::laws
