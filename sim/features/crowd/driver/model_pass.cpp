#include "sim/features/crowd/driver/model_pass.h"

namespace loom {

ModelPass::ModelPass(SystemRuntime& runtime, const CrowdPlan& plan, ItemTracker& tracker)
    : runtime_(runtime), plan_(plan), tracker_(tracker) {
    for (const ModelLabels& model : plan.job->models) work_ += model.work;
}

void ModelPass::start() {
    for (std::uint32_t item = 0; item < plan_.items(); ++item) {
        runtime_.ready(TaskId(item));
        if (plan_.job->models.empty())
            tracker_.open(item);
        else
            waiting_.push_back(item);
    }
}

void ModelPass::machineChanged(NodeId machine) {
    mayHaveRoom_.insert(machine);
    if (runtime_.nodes().isGone(machine) && runtime_.platform().node(machine).cores > 0)
        gone_.insert(machine);
    else
        gone_.erase(machine);
}

void ModelPass::schedule() {
    while (!waiting_.empty() && !mayHaveRoom_.empty()) {
        const NodeId machine = *mayHaveRoom_.begin();
        if (runtime_.nodes().freeCores(machine) == 0) {
            mayHaveRoom_.erase(machine);
            continue;
        }
        begin(waiting_.front(), machine);
        waiting_.pop_front();
    }
    for (; !waiting_.empty() && gone_.size() == plan_.machines.size(); waiting_.pop_front()) giveUp(waiting_.front());
}

void ModelPass::begin(std::uint32_t item, NodeId machine) {
    ++running_;
    runtime_.begin(TaskId(item), machine, [this, item, machine] {
        const AttemptId attempt = runtime_.runningOf(TaskId(item)).front();
        runtime_.enter(attempt, AttemptPhase::computing);
        runtime_.compute(attempt, Time::fromSeconds(work_ / runtime_.platform().node(machine).speed), [this, attempt, machine] {
            --running_;
            mayHaveRoom_.insert(machine);
            tracker_.guessed(attempt);
        });
    });
}

void ModelPass::attemptFailed(AttemptId attempt, Reason reason) {
    constexpr std::uint16_t kMaxModelFailures = 4;  // assumed
    const AttemptFacts facts = runtime_.facts(attempt);
    --running_;
    mayHaveRoom_.insert(facts.node);
    const std::uint16_t failures = ++failures_[facts.task.value];
    runtime_.again(facts.task, reason, failures);
    runtime_.ready(facts.task);
    if (failures < kMaxModelFailures)
        waiting_.push_front(facts.task.value);
    else
        giveUp(facts.task.value);
}

void ModelPass::giveUp(std::uint32_t item) {
    runtime_.because(CrowdRule::unguessed, TaskId(item), {});
    tracker_.open(item);
}

}  // namespace loom
