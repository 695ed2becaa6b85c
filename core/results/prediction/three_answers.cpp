#include "core/results/prediction/three_answers.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/extension/core_feature.h"
#include "core/results/prediction/scenario_facts.h"
#include "core/results/prediction/scenario_laws.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

namespace {

ShownScale shownScaleFor(double shortest, double longest) {
    constexpr int kMaxDecimals = 6;
    ShownScale scale;
    if (longest <= 0) return scale;
    const TimeUnit unit = timeUnitFor(shortest >= 1 ? shortest : std::clamp(longest, 1e-3, 1.0));
    scale = {unit.symbol, 0, unit.seconds};
    while (scale.decimals < kMaxDecimals && scale.round(shortest > 0 ? shortest : longest) < 100) {
        ++scale.decimals;
        scale.lastDigit /= 10;
    }
    return scale;
}

void addCoreSteps(std::vector<AnswerStep>& steps, const CoreTime& from, const CoreTime& to) {
    for (const auto& [cause, part] : {std::pair(StepCause::work, &CoreTime::work),
                                      {StepCause::programs, &CoreTime::programs},
                                      {StepCause::lost, &CoreTime::lost},
                                      {StepCause::down, &CoreTime::down},
                                      {StepCause::inputs, &CoreTime::inputs},
                                      {StepCause::waiting, &CoreTime::waiting},
                                      {StepCause::finished, &CoreTime::finished}})
        steps.push_back({cause, (to.*part - from.*part) / to.cores, from.*part, to.*part});
}

// Keeps the largest steps in their order and joins the others into one at the end.
void joinSmallSteps(std::vector<AnswerStep>& steps, double least, std::size_t most) {
    const auto size = [](const AnswerStep& step) { return std::abs(step.seconds); };
    AnswerStep rest;
    while (!steps.empty()) {
        const auto smallest = std::ranges::min_element(steps, {}, size);
        if (size(*smallest) >= least && steps.size() + (size(rest) >= least ? 1 : 0) <= most) break;
        rest.seconds += smallest->seconds;
        steps.erase(smallest);
    }
    if (size(rest) >= least || steps.empty()) steps.push_back(rest);
}

void roundSteps(std::vector<AnswerStep>& steps, double from, double to, const ShownScale& scale, std::size_t most) {
    joinSmallSteps(steps, scale.lastDigit / 2, most);
    double level = from;
    for (AnswerStep& step : steps) {
        const double next = &step == &steps.back() ? to : level + step.seconds;
        step.shown = scale.round(next) - scale.round(level);
        level = next;
    }
    ranges::erase_if(steps, [](const AnswerStep& step) { return step.shown == 0; });
}

void addStepsToSimulation(std::vector<AnswerStep>& steps, const ThreeAnswers& answers) {
    const CoreTime& simulated = answers.simulated;
    if (answers.hasOwnFormula) return steps.push_back({StepCause::transfers, simulated.makespan - answers.formula});
    const double transfers = answers.formula - answers.formulaTasks;
    steps.push_back({StepCause::transfers, -transfers, transfers, 0});
    steps.push_back({StepCause::sharing, answers.formulaWork / simulated.cores - answers.formulaTasks, answers.formulaWork,
                     answers.formulaWork});
    addCoreSteps(steps, {.work = answers.formulaWork}, simulated);
}

}  // namespace

CoreTime answerTimeOf(const Run& run) {
    const AnswerModel* own = firstAnswer(coreFeatures(), &CoreFeature::answerModel, *run.scenario);
    return own != nullptr ? own->time(run) : coreTimeOf(run);
}

bool isOfRequests(const Scenario& scenario) { return !replicasOf(scenario).empty(); }

std::int64_t ShownScale::round(double seconds) const { return std::llround(seconds / lastDigit); }

std::string ShownScale::text(std::int64_t lastDigits) const {
    std::string digits = std::to_string(std::abs(lastDigits));
    const auto places = static_cast<std::size_t>(decimals);
    if (digits.size() <= places) digits.insert(digits.begin(), places + 1 - digits.size(), '0');
    if (places > 0) digits.insert(digits.end() - decimals, '.');
    return digits + ' ' + unit;
}

std::optional<ThreeAnswers> modelledAnswers(const Run& simulated) {
    const Scenario& scenario = *simulated.scenario;
    if (!simulated.complete() || scenario.graph->taskCount() == 0) return std::nullopt;
    if (const AnswerModel* own = firstAnswer(coreFeatures(), &CoreFeature::answerModel, scenario)) return own->answers(simulated);
    const double formula = formulaMakespan(scenario).serialTotal;
    if (!std::isfinite(formula)) return std::nullopt;
    const ScenarioFacts facts = measureScenario(scenario);
    return ThreeAnswers{scenario.graph->taskCount(), formula, (facts.computeTotal + facts.reduce).seconds(), facts.work,
                        coreTimeOf(simulated)};
}

ShownAnswers roundAnswers(const ThreeAnswers& answers) {
    const CoreTime& simulated = answers.simulated;
    const auto [shortest, longest] =
        std::minmax({answers.formula, simulated.makespan, answers.real.value_or(simulated).makespan});
    ShownAnswers shown{.scale = shownScaleFor(shortest, longest)};
    shown.formula = shown.scale.round(answers.formula);
    shown.simulation = shown.scale.round(simulated.makespan);

    addStepsToSimulation(shown.toSimulation, answers);
    roundSteps(shown.toSimulation, answers.formula, simulated.makespan, shown.scale,
               answers.real ? kMaxAnswerSteps : 2 * kMaxAnswerSteps);
    if (!answers.real) return shown;

    CoreTime real = *answers.real;
    const double offCore = answers.offCore.value_or(0);
    real.work -= offCore;
    shown.real = shown.scale.round(real.makespan);
    shown.toReal.push_back({StepCause::offCore, offCore / real.cores, 0, offCore});
    addCoreSteps(shown.toReal, simulated, real);
    roundSteps(shown.toReal, simulated.makespan, real.makespan, shown.scale, kMaxAnswerSteps);
    return shown;
}

}  // namespace loom
