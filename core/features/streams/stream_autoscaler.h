// Chooses the parallelism of all operators at once from their true processing rates: the events that they process per second of
// work, with all waiting left out. Kalavri et al., "Three steps is all you need", OSDI 2018 (DS2), with the additions of Flink's
// autoscaler (JobVertexScaler, ScalingMetricEvaluator and AutoScalerUtils in flink-kubernetes-operator).
#pragma once

#include <deque>

#include "core/features/streams/stream_flow.h"

namespace loom {

// Times are in s.
struct StreamScalingPolicy {
    double window = 60, stabilisation = 0;
    double utilisation = 1, boundary = 0;
    double catchUp = 0;  // 0: the lag is ignored
    double restart = 0;
    double scaleDownDelay = 0, maxScaleDown = 1;
    double backlog = kUnlimitedRate;  // while the lag exceeds the input of this time, idle capacity is no reason to rescale
    bool usesBusiest = false;         // the busiest subtask gives the true rate, not the mean one
};

// Rates are events/s of the whole operator.
struct OperatorScaling {
    std::uint32_t parallelism = 1;
    double trueRate = 0, targetRate = 0;
    bool isOutOfBounds = false;
};

// The decision for one operator. `input` and `lag` are those of the sources, multiplied by the selectivities on the way.
OperatorScaling scaleOperator(const StreamScalingPolicy& policy, std::uint32_t parallelism, double trueRate, double input,
                              double lag);

// The arguments of the constructor must outlive the object.
class StreamAutoscaler {
public:
    StreamAutoscaler(const StreamJob& job, const StreamScalingPolicy& policy, const StreamParallelism& most)
        : job_(job), policy_(policy), most_(most), delayed_(most.size()) {}

    // The time between two calls of evaluate().
    [[nodiscard]] double interval() const { return policy_.window / kEvaluationsPerWindow; }
    // Forgets the window, as after a restart.
    void reset() { window_.clear(); }
    // Returns a decision for each operator, or nothing if the job should stay as it is.
    std::vector<OperatorScaling> evaluate(const StreamFlow& flow, const StreamParallelism& present);

private:
    static constexpr std::size_t kEvaluationsPerWindow = 15;
    struct Recommendation {
        double time = 0;
        OperatorScaling scaling;
    };

    void delayScaleDown(std::size_t op, std::uint32_t present, OperatorScaling& scaling);

    const StreamJob& job_;
    const StreamScalingPolicy& policy_;
    const StreamParallelism& most_;
    std::deque<StreamCounters> window_;
    std::vector<std::vector<Recommendation>> delayed_;  // by operator: the unbroken series of recommendations to shrink
};

}  // namespace loom
