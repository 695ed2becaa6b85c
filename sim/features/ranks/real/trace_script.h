// What happened in a real run, told in any order and then recorded by the runtime that records simulations.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/function.h"
#include "core/results/trace/run.h"
#include "sim/features/ranks/gang/gang.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// Times are ns. What is told of one instant keeps its order.
class TraceScript {
public:
    using Act = Function<void(SystemRuntime&, Gang&)>;
    struct Flow {
        std::uint32_t from = 0, to = 0;  // numbers of ranks
        FlowPurpose purpose = FlowPurpose::messages;
        double bytes = 0;
    };

    void add(std::int64_t at, Act act);
    void enter(std::int64_t at, std::uint32_t rank, AttemptPhase phase);
    // Ends step `step` of `steps`. The first step must be begun separately.
    void endStep(std::int64_t at, std::uint64_t step, std::uint64_t steps);
    void move(std::int64_t begin, std::int64_t end, const Flow& flow);
    // `rule` is of the system's texts. `rank` and `other` may be Record::kNone.
    template <class Rule, class... Amounts>
    void because(std::int64_t at, Rule rule, std::uint32_t rank, std::uint32_t other, Amounts... amounts) {
        add(at, [=](SystemRuntime& runtime, Gang& gang) {
            const NodeId node = rank != Record::kNone ? gang.node(rank) : NodeId::none();
            runtime.because(rule, TaskId(rank), node, {static_cast<double>(amounts)...}, other);
        });
    }
    template <class Gauge>
    void gauge(std::int64_t at, Gauge which, double value) {
        add(at, [=](SystemRuntime& runtime, Gang&) { runtime.gauge(which, value); });
    }

    // The scenario's plan is a GangPlan, and nothing fails in it. All ranks commit after the last that was told. Used once.
    RunPtr record(ScenarioPtr scenario);

    struct Line {
        std::int64_t at = 0;
        std::int64_t arrives = -1;  // only for a flow
        Act act;
    };

private:
    std::vector<Line> lines_;
};

}  // namespace loom
