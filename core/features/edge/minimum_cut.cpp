// The maximum flow is found by Dinic's algorithm, whose recursion is at most as deep as there are items.
#include "core/features/edge/minimum_cut.h"

#include <algorithm>
#include <cassert>
#include <limits>

namespace loom {

void MinimumCut::addItemCost(std::uint32_t item, std::int64_t ifLocal, std::int64_t ifRemote) {
    addPairCost(item, source_, ifLocal, 0);
    addPairCost(item, sink_, 0, ifRemote);
}

void MinimumCut::addPairCost(std::uint32_t first, std::uint32_t second, std::int64_t ifFirstLocal, std::int64_t ifFirstRemote) {
    assert(ifFirstLocal >= 0 && ifFirstRemote >= 0);
    arcsOf_[first].push_back(static_cast<std::uint32_t>(arcs_.size()));
    arcs_.push_back({second, ifFirstRemote});
    arcsOf_[second].push_back(static_cast<std::uint32_t>(arcs_.size()));
    arcs_.push_back({first, ifFirstLocal});
}

// Returns whether the sink can be reached.
bool MinimumCut::findLevels() {
    level_.assign(arcsOf_.size(), -1);
    level_[source_] = 0;
    std::vector<std::uint32_t> queue{source_};
    for (std::size_t i = 0; i < queue.size(); ++i) {
        for (const std::uint32_t number : arcsOf_[queue[i]]) {
            const Arc& arc = arcs_[number];
            if (arc.residual == 0 || level_[arc.to] >= 0) continue;
            level_[arc.to] = level_[queue[i]] + 1;
            queue.push_back(arc.to);
        }
    }
    return level_[sink_] >= 0;
}

std::int64_t MinimumCut::augment(std::uint32_t from, std::int64_t limit) {
    if (from == sink_) return limit;
    for (std::uint32_t& next = nextArc_[from]; next < arcsOf_[from].size(); ++next) {
        const std::uint32_t number = arcsOf_[from][next];
        Arc& arc = arcs_[number];
        if (arc.residual == 0 || level_[arc.to] != level_[from] + 1) continue;
        const std::int64_t flow = augment(arc.to, std::min(limit, arc.residual));
        if (flow == 0) continue;
        arc.residual -= flow;
        arcs_[number ^ 1].residual += flow;
        return flow;
    }
    return 0;
}

std::int64_t MinimumCut::solve() {
    std::int64_t total = 0;
    while (findLevels()) {
        nextArc_.assign(arcsOf_.size(), 0);
        while (const std::int64_t flow = augment(source_, std::numeric_limits<std::int64_t>::max())) total += flow;
    }
    return total;
}

}  // namespace loom
