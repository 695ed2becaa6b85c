#include "sim/features/spark/spark_executors.h"

#include <algorithm>

#include "core/features/spark/system/spark_messages.h"
#include "core/systems/node_racks.h"

namespace loom {

SparkExecutors::SparkExecutors(SystemRuntime& runtime, const SparkPlan& plan)
    : runtime_(runtime), plan_(plan), rows_(runtime.platform().nodeCount()) {
    const Platform& platform = runtime.platform();
    const NodeRacks racks(platform);
    sites_.alive.resize(rows_.size());
    sites_.aliveInRack.resize(racks.count());
    for (std::size_t n = 0; n < rows_.size(); ++n) {
        const NodeId node(n);
        sites_.rackOf.push_back(platform.node(node).group.empty() ? SparkSites::kNoRack : racks.of(node));
        if (slotsOf(node) > 0) setAlive(node, true);
    }
}

void SparkExecutors::setAlive(NodeId node, bool alive) {
    sites_.alive[node.index()] = alive;
    count_ = alive ? count_ + 1 : count_ - 1;
    slots_ = alive ? slots_ + slotsOf(node) : slots_ - slotsOf(node);
    const std::uint32_t rack = sites_.rackOf[node.index()];
    if (rack == SparkSites::kNoRack) return;
    std::uint32_t& inRack = sites_.aliveInRack[rack];
    inRack = alive ? inRack + 1 : inRack - 1;
}

bool SparkExecutors::set(NodeId node, Absence why, bool absent) {
    unsigned& absences = rows_[node.index()].absences;
    absences = absent ? absences | static_cast<unsigned>(why) : absences & ~static_cast<unsigned>(why);
    const bool alive = absences == 0 && slotsOf(node) > 0;
    if (alive == has(node)) return false;
    setAlive(node, alive);
    return true;
}

void SparkExecutors::noteCount() { runtime_.gauge(SparkGauge::executors, count_); }

void SparkExecutors::keep(NodeId node, double bytes, int sign) {
    Row& row = rows_[node.index()];
    row.items += sign;
    row.bytes = row.items == 0 ? 0 : std::max(0.0, row.bytes + sign * bytes);
    // An empty output keeps its executor too: its stage would be incomplete without it.
    runtime_.gauge(SparkGauge::keptBytes, row.items == 0 ? 0 : std::max(row.bytes, 1.0), node);
}

}  // namespace loom
