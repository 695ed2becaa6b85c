// How the loop gets one QPU and gives it back: the queue, calibration windows and sessions.
#pragma once

#include "sim/features/quantum/tenant_queue.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// It must not move after acquire(). The runtime and the settings must outlive it.
class QpuAccess {
public:
    QpuAccess(SystemRuntime& runtime, const QuantumSettings& settings, NodeId node)
        : runtime_(runtime), settings_(settings), node_(node), tenants_(settings, runtime.stream(node.value)) {}

    [[nodiscard]] NodeId node() const { return node_; }
    [[nodiscard]] bool isHeld() const { return !heldSince_.isNever(); }
    // Calls `granted` when the attempt's job may start. The loop then holds the QPU until release().
    void acquire(AttemptId attempt, SystemRuntime::Then granted);
    // Releases the QPU unless the mode keeps it for what remains.
    void jobEnded(bool moreJobs, bool moreIterations);
    void release();
    void resume() { tenants_.resume(runtime_.now()); }

private:
    void awaitTurn(AttemptId attempt);
    void openSession(TaskId task);

    SystemRuntime& runtime_;
    const QuantumSettings& settings_;
    NodeId node_;
    TenantQueue tenants_;
    SystemRuntime::Then granted_;
    Time eligible_;  // when the fixed wait of the latest job ends
    Time heldSince_ = Time::never();
    Ticket expiry_;  // ends a session that is idle at its limit
    bool runsJob_ = false;
};

}  // namespace loom
