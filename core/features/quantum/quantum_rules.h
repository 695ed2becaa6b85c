// The invariants of a variational loop.
#pragma once

#include "core/features/dataflow/model/shuffle_rules.h"
#include "core/features/quantum/quantum_plan.h"

namespace loom {

// - "one job": a QPU never runs two jobs, whether they are the loop's or another tenant's;
// - "calibration": no job starts in a calibration window;
// - "session": no other tenant runs during a session, and in session mode no job runs outside one;
// - "iteration": circuits run after the previous classical step, and a step runs after all of its circuits.
class QuantumRules final : public ShuffleRules {
public:
    explicit QuantumRules(const QuantumPlan& plan) : ShuffleRules(plan, {}), quantum_(plan), qpus_(plan.platform->nodeCount()) {}
    void read(std::size_t index, const Record& record) override;

private:
    struct QpuState {
        TaskId running;
        Time tenantEnds;
        bool inSession = false;
    };

    void hearRule(const Record& record);
    void hearPhase(const Record& record);

    const QuantumPlan& quantum_;
    std::vector<QpuState> qpus_;  // by node
    std::size_t commits_ = 0;
};

}  // namespace loom
