// The size of a cluster as people count it: without storage.
#pragma once

#include <string>
#include <vector>

#include "core/model/platform/platform.h"

namespace loom {

inline int computingNodeCount(const Platform& platform) {
    int count = 0;
    for (std::size_t i = 0; i < platform.nodeCount(); ++i) count += platform.computes(NodeId(i)) ? 1 : 0;
    return count;
}

inline std::vector<std::string> computingNames(const Platform& platform) {
    std::vector<std::string> names;
    for (std::size_t i = 0; i < platform.nodeCount(); ++i)
        if (platform.computes(NodeId(i))) names.push_back(platform.node(NodeId(i)).name);
    return names;
}

inline std::size_t peopleCount(const Platform& platform) {
    std::size_t count = 0;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) count += platform.node(NodeId(n)).person ? 1 : 0;
    return count;
}

}  // namespace loom
