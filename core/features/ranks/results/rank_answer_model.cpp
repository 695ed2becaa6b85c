#include "core/features/ranks/results/rank_answer_model.h"

#include <cmath>

#include "core/features/ranks/gang/gang_plan.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {

const char* rankStepLabel(StepCause cause) {
    if (cause == StepCause::transfers) return "what the formula leaves out";
    if (cause == StepCause::work) return "computing";
    if (cause == StepCause::inputs) return "messages in transit";
    if (cause == StepCause::waiting) return "waiting for other ranks";
    return nullptr;
}

CoreTime timeOfRanks(const Run& run) {
    const SystemTotals totals = systemTotals(*run.scenario->system, *run.trace);
    CoreTime time{.makespan = run.trace->end().seconds(), .cores = static_cast<std::uint32_t>(run.scenario->graph->taskCount())};
    for (std::size_t index = 0; index < kAttemptPhases; ++index) {
        const auto phase = static_cast<AttemptPhase>(index);
        if (!isIdling(phase)) (isWork(phase) ? time.work : time.inputs) += totals.all.seconds(phase);
    }
    time.waiting = time.cores * time.makespan - time.work - time.inputs;
    return time;
}

std::optional<ThreeAnswers> modelledAnswersOfRanks(const Run& simulated) {
    const std::optional<double> formula = simulated.scenario->system->expected("makespan");
    if (!formula || !std::isfinite(*formula)) return std::nullopt;
    return ThreeAnswers{.tasks = simulated.scenario->graph->taskCount(),
                        .formula = *formula,
                        .simulated = timeOfRanks(simulated),
                        .hasOwnFormula = true,
                        .stepLabel = rankStepLabel};
}

}  // namespace

bool isOfRanks(const Scenario& scenario) { return dynamic_cast<const GangPlan*>(scenario.system.get()) != nullptr; }

const AnswerModel* rankAnswerModel(const Scenario& scenario) {
    static constexpr AnswerModel kModel{timeOfRanks, modelledAnswersOfRanks};
    return isOfRanks(scenario) ? &kModel : nullptr;
}

}  // namespace loom
