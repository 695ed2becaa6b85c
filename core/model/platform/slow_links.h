// Links that are much slower than the others of their cluster.
#pragma once

#include <vector>

#include "core/model/platform/platform.h"

namespace loom {

// The bandwidth in B/s up to which a link counts as slow: half of the median link's.
double slowBandwidthOf(const Platform& platform);

// By node, the bandwidth in B/s of its own link if that is slow, and else 0.
std::vector<double> slowLinksOfNodes(const Platform& platform);

}  // namespace loom
