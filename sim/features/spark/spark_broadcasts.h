// Broadcast data on their way to the executors. TorrentBroadcast.scala passes blocks on as they arrive, so each executor here
// fetches from the one that asked before it, at the same time, and only the first from the driver.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "core/features/spark/system/spark_plan.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// Its arguments must outlive it.
class SparkBroadcasts {
public:
    SparkBroadcasts(SystemRuntime& runtime, const SparkPlan& plan) : runtime_(runtime), plan_(plan) {}

    [[nodiscard]] bool has(std::uint32_t stage, NodeId node) const;
    // Fetches the result of the stage, which the attempt's node lacks. `then` is called even if the attempt has ended.
    void fetch(AttemptId attempt, std::uint32_t stage, SystemRuntime::FlowThen then);
    void lose(NodeId node);
    // The driver itself never fails: while its node is down, it is assumed to be on `other`.
    [[nodiscard]] NodeId driverFor(NodeId other) const {
        return runtime_.nodes().isDown(plan_.settings.driver) ? other : plan_.settings.driver;
    }

private:
    struct Copy {
        NodeId from;
        bool arrived = false;
        Ticket flow = {};
        std::vector<SystemRuntime::FlowThen> waiting = {};
    };

    void pull(std::uint32_t stage, NodeId node, NodeId from, bool fromDriver);

    SystemRuntime& runtime_;
    const SparkPlan& plan_;
    std::map<std::pair<NodeId, std::uint32_t>, Copy> copies_;  // by node and stage
    std::map<std::uint32_t, NodeId> latest_;                   // by stage: who has asked last
};

}  // namespace loom
