#include "core/features/scaling/scaling_rules.h"

#include <utility>

#include "core/features/scaling/managed_pools.h"
#include "core/features/scaling/scale_step.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

ScalingRules::ScalingRules(CheckerState& state) : CheckerPart(state), scaled_(nodes_.size()) {
    if (!run_.scenario->file.autoscaling.rule) return;
    const Result<ManagedNodes> managed = manageNodes(*run_.scenario);
    if (!managed) return;
    maxNodes_ = managed->most;
    startups_.assign(nodes_.size(), Time::never());
    for (const ManagedPool& pool : managed->pools)
        for (const NodeId node : pool.nodes) startups_[node.index()] = pool.startup;
    for (const std::vector<NodeId>& replica : replicasOf(*run_.scenario))
        for (const NodeId node : replica) startups_[node.index()] = startups_[replica.front().index()];
}

// Call before a nodeDown or nodeUp record changes the node's state.
void ScalingRules::read(std::size_t, const Record& record) {
    if (record.kind == RecordKind::scaleStep) return checkStep(record);
    ScaledNode& node = scaled_[record.subject];
    const bool managed = !startups_.empty() && !startups_[record.subject].isNever();
    const auto reason = static_cast<Reason>(record.a);
    if (record.kind == RecordKind::nodeCordoned) {
        if (!nodes_[record.subject].up && nodes_[record.subject].downSince < now_)
            blame("scaling", name(record.node()) + " is cordoned or opened while it is down");
        state_.nodes[record.subject].cordonedSince = reason == Reason::none ? Time::never() : now_;
    } else if (record.kind == RecordKind::nodeOrdered) {
        if (!managed || !node.off || !node.orderedAt.isNever())
            blame("scaling", name(record.node()) + " is ordered although it is not off");
        node.orderedAt = now_;
    } else if (record.kind == RecordKind::nodeUp) {
        checkStart(record);
    } else {
        if (reason == Reason::scaledIn && !managed)
            blame("scaling", name(record.node()) + " is given back although no autoscaler manages it");
        node.off = managed && reason == Reason::scaledIn;
        node.orderedAt = state_.nodes[record.subject].cordonedSince = Time::never();
    }
}

void ScalingRules::checkStep(const Record& record) {
    const ScaleStep step = scaleStepOf(record);
    if (step.to > maxNodes_)
        blame("scaling",
              "the autoscaler goes to " + std::to_string(step.to) + " nodes, but may have " + std::to_string(maxNodes_));
}

void ScalingRules::checkStart(const Record& record) {
    ScaledNode& node = scaled_[record.subject];
    const Time orderedAt = std::exchange(node.orderedAt, Time::never());
    if (!std::exchange(node.off, false)) return;
    if (orderedAt.isNever())
        blame("scaling", name(record.node()) + " comes up although it was not ordered");
    else if (now_ < orderedAt + startups_[record.subject])
        blame("scaling", name(record.node()) + " comes up before its start-up time is over");
}

}  // namespace loom
