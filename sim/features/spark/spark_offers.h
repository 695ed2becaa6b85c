// Offers of free slots to the stages. After TaskSchedulerImpl.resourceOffers and CoarseGrainedSchedulerBackend.makeOffers: the
// executor of a task that has ended is offered alone; all are when something else has changed, and once every revive interval.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "core/base/function.h"
#include "sim/features/spark/spark_executors.h"
#include "sim/features/spark/spark_pools.h"

namespace loom {

// A task set with what the rest of the driver knows of it.
struct SparkStageAttempt : SparkTaskSet {
    using SparkTaskSet::SparkTaskSet;

    std::vector<TaskId> tasks;    // ascending
    std::size_t submittedAt = 0;  // the count of losses of map outputs until then

    // The task's index in the set, if it is in it.
    [[nodiscard]] std::optional<std::uint32_t> find(TaskId task) const;
};

// The first multiple of the interval after that time.
Time nextSparkTick(Time after, Time interval);

// Its arguments must outlive it. Every set of the pools is a SparkStageAttempt.
class SparkOffers {
public:
    struct Calls {
        Function<void(SparkStageAttempt&, const SparkTaskSet::Launch&, NodeId)> launch;
        Function<void(SparkStageAttempt&, std::uint32_t index)> unschedulable;
    };

    SparkOffers(SystemRuntime& runtime, const SparkPlan& plan, const SparkExecutors& executors, SparkPools& pools, Calls calls);

    // All free slots are offered at the end of this instant.
    void revive() { reviving_ = true; }
    void executorChanged(NodeId node) {
        idle_.insert(node);
        revive();
    }
    // A slot of the node has come free.
    void offer(NodeId node);
    // Call this at the end of every instant.
    void settle();

private:
    void offerAll();
    // Returns whether anything was launched.
    bool round(std::vector<NodeId> nodes, bool allFreeSlots);
    bool offerToSet(const SparkTurn& turn, std::vector<NodeId>& nodes, bool allFreeSlots);
    void explain(const SparkTurn& turn, const SparkTaskSet::Launch& launch, NodeId node);
    void checkExclusion(SparkStageAttempt& set);
    void offerAllAt(Time time);

    SystemRuntime& runtime_;
    const SparkPlan& plan_;
    const SparkExecutors& executors_;
    SparkPools& pools_;
    Calls calls_;
    RandomStream random_;
    std::set<NodeId> idle_;   // nodes with a free slot, and some that have lost it
    std::vector<bool> open_;  // by node, when it was last looked at
    bool reviving_ = false;
    Time due_ = Time::never();
    Ticket timer_;
};

}  // namespace loom
