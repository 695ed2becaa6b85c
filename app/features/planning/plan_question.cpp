#include "app/features/planning/plan_question.h"

#include <algorithm>
#include <cmath>

#include "app/session/document/scenario_numbers.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/base/function.h"
#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/studies/tournament.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/sites/deployment.h"
#include "sim/features/planning/subject/log_subject.h"
#include "sim/features/planning/words/deployment_choice.h"
#include "sim/features/planning/words/first_answers.h"
#include "sim/features/planning/words/past_sentences.h"
#include "sim/features/studies/study/rivals.h"
#include "sim/features/studies/sweep/axis.h"

namespace loom {

namespace {

constexpr double kWorkPerPoint = 400'000;  // tasks, edges and nodes over all seeds: about a second

PlanInputs defaultInputs(const PlanBasis& basis) {
    const ClusterMeasures& cluster = basis.cluster;
    const double nodes = cluster.nodes, makespan = basis.makespan;
    const std::size_t size = basis.tasks + basis.scenario->graph->edgeCount() + cluster.nodes;
    PlanInputs inputs{.starts = basis.scenario->begins(),
                      .nodes = nodes,
                      .bandwidth = cluster.bandwidth,
                      .cores = std::max<double>(cluster.cores, basis.leastCores),
                      .memory = cluster.memory,
                      .mttf = cluster.mttf,
                      .mttr = cluster.mttf > 0 ? cluster.mttr : roundedUpTime(makespan / 10)};
    takeGoals(statedGoal(*basis.file), inputs, basis);
    for (const double nights : {5, 20, 100, 200, 500, 1000})
        if (nights == 5 || nights * static_cast<double>(size) <= kWorkPerPoint) inputs.maxNights = nights;
    const std::optional<Axis> usual = usualAxis(basis);
    inputs.axis = usual ? listedAxis(*usual, inputs, basis) : defaultAxis(kClusterNodes, inputs, basis);
    inputs.schedulers = splitList(basis.isJobQueue ? kUsualBatchPolicies : kUsualSchedulers);
    const std::string own = schedulersInUse(*basis.file).front().text();
    std::erase(inputs.schedulers, own);
    inputs.schedulers.insert(inputs.schedulers.begin(), own);
    return inputs;
}

}  // namespace

Result<PlanBasisPtr> planBasisOf(const std::shared_ptr<const ScenarioFile>& file, const Progress& progress,
                                 const Function<void(const Message&)>& preview,
                                 const Function<void(const WaitSplitPtr&)>& explain) {
    const auto imports = std::make_shared<ImportCache>();
    const Result<ScenarioPtr> scenario = resolveScenario(*file, nullptr, *imports);
    if (!scenario) return scenario.error();
    const WaitSplitPtr waits = isBatchPolicy((*scenario)->file.scheduler) ? waitSplitOf(*scenario, *imports) : nullptr;
    if (waits && explain) explain(waits);
    if (const Message first = preview ? firstEstimateOf(**scenario, waits.get()) : Message(); !first.empty()) preview(first);
    Result<PlanSubject> plain = planSubjectOf(file, progress, imports, *scenario);
    if (!plain) return plain.error();
    plain->waits = waits;
    if (const std::optional<PlanResult> first = preview ? preliminaryResultOf(*plain, file->plan, 0, progress) : std::nullopt)
        preview(preliminarySentence(*first));
    Progress learning;
    learning.isPartOf(progress);
    Result<PlanSubject> subject = calibratedSubjectOf(*plain, {}, learning);
    if (!subject) return subject.error();
    PlanBasis basis{std::move(*subject)};
    basis.waits = waits;
    basis.noticeableMttf = roundedUpTime(2 * basis.makespan * basis.cluster.nodes);
    basis.defaults = defaultInputs(basis);
    if (basis.run != nullptr && !progress.cancelled()) {
        const PastReplay replay = replayOfRun(basis.run);
        basis.past = PlanPast{pastHeadline(replay), pastFindings(replay)};
    }
    return std::make_shared<const PlanBasis>(std::move(basis));
}

PlanInputs withNewDefaults(PlanInputs inputs, const PlanInputs& before, const PlanBasis& basis) {
    const PlanInputs& now = basis.defaults;
    for (const auto number : {&PlanInputs::deadline, &PlanInputs::nodes, &PlanInputs::bandwidth, &PlanInputs::mttf,
                              &PlanInputs::mttr, &PlanInputs::maxNights, &PlanInputs::cores, &PlanInputs::memory})
        if (inputs.*number == before.*number) inputs.*number = now.*number;
    if (inputs.goals == before.goals) inputs.goals = now.goals;
    if (inputs.starts == before.starts) inputs.starts = now.starts;
    if (inputs.schedulers == before.schedulers) inputs.schedulers = now.schedulers;
    const auto gone = [&](const PlanAxis& axis) {
        return axis.listed.empty() && defaultAxis(axis.path, inputs, basis).path.empty();
    };
    if (inputs.axis == before.axis || gone(inputs.axis)) inputs.axis = now.axis;
    if (gone(inputs.second) || inputs.second.path == inputs.axis.path) inputs.second = {};
    return inputs;
}

PlanAxis defaultAxis(const std::string& path, const PlanInputs& inputs, const PlanBasis& basis) {
    const auto within = [&](const NumberRange& range, double from, double to) {
        return PlanAxis{path, range, std::clamp(range.whole ? std::ceil(from) : from, range.low, range.high),
                        std::clamp(to, range.low, range.high)};
    };
    if (path.empty() || path == kPlanScheduler) return {path};
    if (path == kDeploymentPath && !usualDeployments(basis).empty()) return {.path = path, .listed = usualDeployments(basis)};
    if (const std::optional<Axis> choice = usualSystemAxis(basis); choice && choice->path == path)
        return {.path = path, .listed = choice->values};
    if (path == kClusterNodes) {
        const ValueRange sizes = usualSizes(basis, std::max<double>(basis.cluster.cores, basis.leastCores));
        return {kClusterNodes, kPlanNodes, sizes.from, sizes.to};
    }
    if (path == kClusterBandwidth) return within(kPlanBandwidth, inputs.bandwidth / 10, inputs.bandwidth * 10);
    if (path == kClusterMttf) {
        const double mttf = inputs.mttf > 0 ? inputs.mttf : basis.noticeableMttf;
        return within(kPositiveTime, roundedUpTime(mttf / 4), roundedUpTime(mttf * 16));
    }
    const std::optional<ScenarioNumber> number = findNumber(*basis.file, path);
    if (!number) return {};
    if (path == "platform.cores" && basis.leastCores > 1) {
        NumberRange fitting = kPlanCores;
        fitting.low = basis.leastCores;
        return within(fitting, basis.leastCores, 4 * inputs.cores);
    }
    const double value = number->value.value_or(0);
    if (value > 0 && std::isfinite(value))
        return within(number->range, value / 2, value * 2 + (number->range.whole && value < 4 ? 2 : 0));
    switch (number->range.dimension) {
        case Dimension::time:
            return within(number->range, 0, inputs.deadline > 0 ? inputs.deadline : roundedUpTime(basis.makespan));
        case Dimension::number:
            return within(number->range, 0, 8);
        default:
            return within(number->range, 1e8, 1e10);
    }
}

void takeGoals(const std::string& goals, PlanInputs& inputs, const PlanBasis& basis) {
    std::vector<std::string> further;
    for (const std::string& text : splitAtSemicolons(goals)) {
        const Result<PlanGoal> goal = parsePlanGoal(text, basis, inputs.starts, {});
        if (inputs.deadline == 0 && goal && goal->measure.isEnd() && goal->relation == GoalRelation::atMost)
            inputs.deadline = goal->limit;
        else
            further.push_back(text);
    }
    inputs.goals = joinTexts(further, "; ");
}

PlanAxis listedAxis(const Axis& given, const PlanInputs& inputs, const PlanBasis& basis) {
    PlanAxis axis = defaultAxis(given.path, inputs, basis);
    axis.path = given.path;
    axis.listed = given.values;
    if (const Result<double> from = parseQuantity(axis.listed.front(), axis.range.dimension)) axis.from = *from;
    if (const Result<double> to = parseQuantity(axis.listed.back(), axis.range.dimension)) axis.to = *to;
    return axis;
}

std::vector<std::string> axisValues(const PlanAxis& axis, std::size_t most, const PlanInputs& inputs, const PlanBasis& basis) {
    if (axis.path.empty()) return {};
    if (!axis.listed.empty()) return axis.listed;
    if (axis.path == kPlanScheduler) return inputs.schedulers;
    if (axis.path == kClusterNodes) return sizesOver(axis.from, axis.to, most, basis);
    return valuesOver({axis.from, axis.to, axis.range.dimension, axis.range.whole ? 1.0 : 0.0}, most);
}

Result<std::vector<std::string>> readSchedulerList(const QString& list) {
    std::vector<std::string> schedulers;
    for (const std::string& part : splitList(list.toStdString())) {
        const Result<Spec> spec = readScheduler(toQString(part).trimmed());
        if (!spec) return spec.error();
        if (ranges::count(schedulers, spec->text()) == 0) schedulers.push_back(spec->text());
    }
    if (schedulers.empty() || schedulers.size() > kMaxPlanRows)
        return failure("expected 1 to %1 schedulers, found %2", {kMaxPlanRows, schedulers.size()});
    return schedulers;
}

}  // namespace loom
