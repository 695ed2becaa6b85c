// The subtasks of a stream job, whose slots are attempts on the nodes. They all begin and end together.
#pragma once

#include <utility>

#include "core/features/streams/streaming_plan.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// The arguments of the constructor must outlive the object.
class StreamSubtasks {
public:
    StreamSubtasks(SystemRuntime& runtime, const StreamingPlan& plan);

    // All zero while the job is not deployed.
    [[nodiscard]] const StreamParallelism& parallelism() const { return parallelism_; }
    [[nodiscard]] const StreamParallelism& wanted() const { return wanted_; }
    void want(std::size_t op, std::uint32_t subtasks) { wanted_[op] = subtasks; }
    // As much of what is wanted as the open nodes have cores for; empty if the job cannot run on them.
    [[nodiscard]] StreamParallelism feasible() const;
    // Whether a restart would change the parallelism, or leave a node that is being drained.
    [[nodiscard]] bool needsRescaling() const;
    // Whether every subtask lives on a node that responds.
    [[nodiscard]] bool areResponsive() const;
    [[nodiscard]] std::vector<OperatorCapacity> capacities() const;
    // The time in s to write or read a checkpoint.
    [[nodiscard]] double stateTime() const { return deployment_.largestState() / plan_.settings.stateBandwidth; }

    // The slot whose node has been cut off from the job manager for longest, and when its heartbeat times out; never if none is.
    [[nodiscard]] std::pair<Time, AttemptId> heartbeatTimeout() const { return heartbeatTimeout_; }

    // Call it when nodes or links have changed.
    void findIsolatedNodes();
    void deploy(const StreamParallelism& parallelism);
    // Records the wanted slots without a core as waiting, so that an autoscaler of the cluster orders nodes for them.
    void requestCores();
    void enter(AttemptPhase phase);
    void stop(Reason reason);
    void commit();

private:
    [[nodiscard]] std::vector<std::uint32_t> usableCores() const;
    [[nodiscard]] bool responds(AttemptId attempt) const;
    [[nodiscard]] bool spansPartition() const;

    SystemRuntime& runtime_;
    const StreamingPlan& plan_;
    StreamParallelism parallelism_, wanted_;
    StreamDeployment deployment_;
    std::vector<AttemptId> attempts_;  // in the order of their tasks
    std::vector<bool> isWaiting_;      // by task
    std::vector<Time> isolatedSince_;  // by node; never while it reaches the job manager
    std::pair<Time, AttemptId> heartbeatTimeout_{Time::never(), {}};
};

}  // namespace loom
