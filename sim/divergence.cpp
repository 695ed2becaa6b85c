#include "sim/divergence.h"

#include <algorithm>
#include <span>
#include <tuple>
#include <vector>

#include "core/trace/task_workload.h"

namespace loom {

namespace {

// Who went where, decision by decision, for each workload by itself: plans are all made before the first online decision, so the
// order between workloads says nothing.
class Sequence final : public DecisionLog {
public:
    struct Placed {
        TaskId task;
        NodeId node;
        std::size_t before;  // decisions of all workloads
        friend bool operator==(const Placed& a, const Placed& b) { return a.task == b.task && a.node == b.node; }
    };

    explicit Sequence(const Scenario& scenario)
        : scenario_(scenario), decided_(std::max<std::size_t>(1, scenario.members.size())) {}
    [[nodiscard]] bool wants(TaskId) const override { return true; }
    void record(Decision decision) override {
        decided_[workloadOf(scenario_, decision.task)].push_back({decision.task, decision.chosen, count_++});
    }
    [[nodiscard]] const std::vector<std::vector<Placed>>& decided() const { return decided_; }

private:
    const Scenario& scenario_;
    std::vector<std::vector<Placed>> decided_;  // by workload
    std::size_t count_ = 0;
};

constexpr std::size_t kNoDecision = ~std::size_t{0};

// The decision that comes after `before` others.
class Nth final : public DecisionLog {
public:
    Nth(std::size_t before, RunControl& control) : left_(before), control_(&control) {}
    [[nodiscard]] bool wants(TaskId) const override { return true; }
    void record(Decision decision) override {
        if (found_ || left_-- > 0) return;
        found_ = std::move(decision);
        control_->progress.cancel();
    }
    [[nodiscard]] std::optional<Decision> found() && { return std::move(found_); }

private:
    std::size_t left_;
    RunControl* control_;
    std::optional<Decision> found_;
};

Result<std::optional<Decision>> decisionAt(const ScenarioPtr& scenario, std::size_t step) {
    RunControl control;
    Nth log(step, control);
    // A run that was cut short while it planned may call itself failed.
    if (const Status watched = watchDecisions(scenario, control, log); !watched && !control.progress.cancelled()) return watched.error();
    return std::move(log).found();
}

}  // namespace

Result<std::optional<Divergence>> firstDivergence(const ScenarioPtr& a, const ScenarioPtr& b, RunControl& control) {
    Sequence first(*a), second(*a);
    if (const Status watched = watchDecisions(a, control, first); !watched) return watched.error();
    if (const Status watched = watchDecisions(b, control, second); !watched) return watched.error();
    if (control.progress.cancelled()) return failure("cancelled");
    Divergence divergence;
    std::size_t inA = kNoDecision, inB = kNoDecision;
    for (std::size_t workload = 0; workload < first.decided().size(); ++workload) {
        const auto &ofA = first.decided()[workload], &ofB = second.decided()[workload];
        const auto [endA, endB] = std::ranges::mismatch(ofA, ofB);
        const std::size_t atA = endA != ofA.end() ? endA->before : kNoDecision, atB = endB != ofB.end() ? endB->before : kNoDecision;
        if (std::min(atA, atB) >= std::min(inA, inB)) continue;
        inA = atA;
        inB = atB;
        divergence.step = static_cast<std::size_t>(endA - ofA.begin());
    }
    if (inA == kNoDecision && inB == kNoDecision) return std::optional<Divergence>();
    for (const auto& [scenario, at, into] : {std::tuple(&a, inA, &divergence.a), std::tuple(&b, inB, &divergence.b)}) {
        if (at == kNoDecision) continue;
        Result<std::optional<Decision>> decision = decisionAt(*scenario, at);
        if (!decision) return decision.error();
        *into = std::move(*decision);
    }
    return std::optional(std::move(divergence));
}

}  // namespace loom
