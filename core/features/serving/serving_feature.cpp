#include <cmath>

#include "core/extension/core_feature.h"
#include "core/features/serving/model/step_range.h"
#include "core/features/serving/system/serving_plan.h"
#include "core/features/serving/token_measures.h"
#include "core/features/serving/workload/serving_jobs.h"
#include "core/io/archive/run_schema.h"
#include "core/results/prediction/three_answers.h"
#include "core/results/sections/run_sections.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {

// It has a core for each replica.
CoreTime meanLatencyOf(const Run& run) {
    const auto mean = [&](const char* name) { return std::fmax(0, figureValue(run.systemFigures, name).value_or(0)); };
    CoreTime time{.makespan = mean("meanLatency"), .cores = static_cast<std::uint32_t>(run.scenario->system->replicas.size())};
    time.waiting = time.cores * mean("meanQueueTime");
    time.work = time.cores * time.makespan - time.waiting;
    return time;
}

std::optional<ThreeAnswers> modelledAnswersOfRequests(const Run& simulated) {
    const std::optional<double> formula = simulated.scenario->system->expected("meanLatency");
    const auto requests = static_cast<std::size_t>(figureValue(simulated.systemFigures, "requests").value_or(0));
    if (!formula || requests == 0) return std::nullopt;
    return ThreeAnswers{.tasks = requests,
                        .formula = *formula,
                        .simulated = meanLatencyOf(simulated),
                        .hasOwnFormula = true,
                        .isMakespan = false};
}

const AnswerModel* requestAnswerModel(const Scenario& scenario) {
    static constexpr AnswerModel kModel{meanLatencyOf, modelledAnswersOfRequests};
    return isOfRequests(scenario) ? &kModel : nullptr;
}

// The errors were measured for today's roofline only.
bool hasStepRange(const RunSectionInput& in) {
    const ServingPlan* plan = servingPlanIn(in.scenario());
    return plan != nullptr && plan->setup.step.roofline && in.scenario().file.modelRevision > ModelRevision::wholeCores;
}

ReportSection stepRangeSection(const RunSectionInput& in) {
    const StepRange range = stepRangeOf(static_cast<const ServingPlan&>(*in.scenario().system).setup.step);
    ReportSection section;
    section.paragraph(range.basis);
    section.data["range"] =
        ReportValue::object({{"fastestSteps", range.fastest}, {"slowestSteps", range.slowest}, {"sentence", range.basis}});
    return section;
}

}  // namespace

CoreFeature servingCoreFeature() {
    CoreFeature feature;
    feature.addSystems = [](Listing<System>& list) { list.add(kAtEnd, {servingSystem()}); };
    feature.addGenerators = [](Listing<Generator>& list) { list.add(kAtEnd, savedSince(kWithServing, servingGenerators())); };
    feature.addMetrics = addTokenMetrics;
    feature.addSections = [](Listing<RunSection>& list) { list.add("system", {{"stepRange", hasStepRange, stepRangeSection}}); };
    feature.answerModel = requestAnswerModel;
    return feature;
}

}  // namespace loom
