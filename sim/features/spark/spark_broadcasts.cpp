#include "sim/features/spark/spark_broadcasts.h"

#include "core/features/spark/system/spark_messages.h"

namespace loom {

bool SparkBroadcasts::has(std::uint32_t stage, NodeId node) const {
    const auto copy = copies_.find({node, stage});
    return node == driverFor(node) || (copy != copies_.end() && copy->second.arrived);
}

void SparkBroadcasts::fetch(AttemptId attempt, std::uint32_t stage, SystemRuntime::FlowThen then) {
    const AttemptFacts& facts = runtime_.facts(attempt);
    if (!copies_.contains({facts.node, stage})) {
        const NodeId peer = std::exchange(latest_[stage], facts.node);
        const bool fromPeer = copies_.contains({peer, stage}) && !runtime_.nodes().hasCrashed(peer);
        pull(stage, facts.node, fromPeer ? peer : driverFor(facts.node), !fromPeer);
    }
    Copy& copy = copies_.at({facts.node, stage});
    copy.waiting.push_back(std::move(then));
    runtime_.because(SparkRule::broadcastFetched, facts.task, facts.node, {plan_.stages[stage].before.back()}, copy.from.value);
}

void SparkBroadcasts::pull(std::uint32_t stage, NodeId node, NodeId from, bool fromDriver) {
    Copy& copy = copies_[{node, stage}];
    copy.from = from;
    copy.flow = runtime_.move({FlowPurpose::broadcast, from, node, plan_.stages[stage].before.back()}, [=, this](Reason reason) {
        if (reason != Reason::none && !fromDriver && !runtime_.nodes().hasCrashed(node))
            return pull(stage, node, driverFor(node), true);
        Copy& fetched = copies_.at({node, stage});
        fetched.arrived = true;
        const std::vector<SystemRuntime::FlowThen> waiting = std::exchange(fetched.waiting, {});
        if (reason != Reason::none) copies_.erase({node, stage});
        for (const SystemRuntime::FlowThen& then : waiting) then(reason);
    });
}

void SparkBroadcasts::lose(NodeId node) {
    for (auto at = copies_.lower_bound({node, 0}); at != copies_.end() && at->first.first == node; at = copies_.erase(at))
        runtime_.cancel(at->second.flow);
}

}  // namespace loom
