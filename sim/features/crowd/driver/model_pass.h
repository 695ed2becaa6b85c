// The models of a job see every item, on the machines of the cluster.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>

#include "sim/features/crowd/driver/item_tracker.h"

namespace loom {

// One attempt runs all models on one item. Its arguments must outlive it.
class ModelPass {
public:
    ModelPass(SystemRuntime& runtime, const CrowdPlan& plan, ItemTracker& tracker);

    void start();
    void schedule();
    void machineChanged(NodeId machine);
    void attemptFailed(AttemptId attempt, Reason reason);
    [[nodiscard]] bool isDone() const { return waiting_.empty() && running_ == 0; }

private:
    void begin(std::uint32_t item, NodeId machine);
    void giveUp(std::uint32_t item);

    SystemRuntime& runtime_;
    const CrowdPlan& plan_;
    ItemTracker& tracker_;
    double work_ = 0;  // flop per item
    std::deque<std::uint32_t> waiting_;
    std::set<NodeId> mayHaveRoom_, gone_;
    std::map<std::uint32_t, std::uint16_t> failures_;  // by item
    std::uint32_t running_ = 0;
};

}  // namespace loom
