// The metrics of a variational loop, read from its records.
#pragma once

#include "core/features/quantum/quantum_plan.h"

namespace loom {

// The plan must outlive it.
class QuantumTally final : public RecordSink {
public:
    explicit QuantumTally(const QuantumPlan& plan) : plan_(plan), nodes_(plan.platform->nodeCount()) {}
    void read(std::size_t index, const Record& record) override;
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const;

private:
    // Seconds, summed over nodes.
    struct Times {
        double queued = 0, used = 0, billed = 0, held = 0;
    };
    // A node runs one attempt at a time.
    struct NodeState {
        Time since;
        AttemptPhase phase = AttemptPhase::starting;  // also without an attempt
        bool inSession = false;
    };

    void addTime(const NodeState& node, Times& times) const;
    NodeState& advance(NodeId node);
    [[nodiscard]] double fidelityNow() const;

    const QuantumPlan& plan_;
    std::vector<NodeState> nodes_;
    Times times_;
    Time now_, end_;
    double starts_ = 0, shots_ = 0, fidelitySum_ = 0;
};

}  // namespace loom
