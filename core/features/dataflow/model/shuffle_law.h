// The formula of a shuffle: no order of fetches is faster than its busiest link or disk.
#pragma once

#include <vector>

#include "core/model/platform/platform.h"

namespace loom {

// Node a sends sent[a] x share[b] to node b. Both are by node.
struct ShuffleLoad {
    std::vector<double> sent;   // B of map output that it holds
    std::vector<double> share;  // each node's share of all partitions; the sum is 1
    bool readsDisks = true;
    double diskShare = 0;  // the share of fetched bytes that a node writes to its disk
};

struct ShuffleBound {
    double seconds = 0;
    Message busiest = {};     // "link NAME" or "disk of NODE"; empty where nothing is used
    double bytes = 0;         // bytes that pass the bottleneck
    double bandwidth = 0;     // B/s of the bottleneck
    double networkBytes = 0;  // bytes that leave their node
};

// Follows the routes of the platform. O(nodes^2) up to 256 nodes; beyond, nodes of one rack are assumed to differ only in their
// own links.
ShuffleBound shuffleBound(const Platform& platform, const ShuffleLoad& load);

// Maps and reduces dealt out in turn to the nodes that have cores. `weights` are of the partitions, in any unit.
ShuffleLoad evenShuffleLoad(const Platform& platform, const std::vector<double>& mapBytes, const std::vector<double>& weights);

}  // namespace loom
