#include "sim/features/planning/search/outcome.h"

#include <algorithm>
#include <cmath>
#include <functional>

#include "core/base/ranges.h"
#include "sim/features/planning/subject/log_subject.h"

namespace loom {

namespace {

RunQuantiles quantilesOfRuns(std::vector<double> values) {
    std::ranges::sort(values);
    RunQuantiles quantiles{};
    std::ranges::transform(std::array{0.05, 0.25, 0.5, 0.75, 0.95}, quantiles.begin(),
                           [&](double share) { return nearestRankQuantile(values, share); });
    return quantiles;
}

// A run without a value is the worst.
double judgedValue(std::vector<double> values, const PlanGoal& goal, double share) {
    std::ranges::sort(values, {}, [&](double value) { return goal.wantsLess() || !std::isfinite(value) ? value : -value; });
    return values[static_cast<std::size_t>(std::max(1.0, std::ceil(share * static_cast<double>(values.size()) - 1e-9))) - 1];
}

double meanOfFinite(std::vector<double> values) {
    std::erase(values, PlanOutcome::kNone);
    return values.empty() ? PlanOutcome::kNone : mean(values);
}

ObservedOutcome observedIn(std::vector<double> values, double share) {
    std::erase(values, PlanOutcome::kNone);
    if (values.empty()) return {PlanOutcome::kNone, PlanOutcome::kNone, PlanOutcome::kNone};
    std::ranges::sort(values, std::greater());
    const double centre = mean(values);
    double squares = 0;
    for (const double value : values) squares += (value - centre) * (value - centre);
    return {centre, std::sqrt(squares / std::max(1.0, static_cast<double>(values.size()) - 1)),
            nearestRankQuantile(values, share)};
}

// Sets isSteadyState and metAsSimulated of an outcome that has its goals.
void findSteadyState(PlanOutcome& outcome, const PointRuns& pointRuns, const PlanQuestion& question, const RunCache& cache) {
    bool isConstant = question.countsMonths() && !outcome.fixed, isCorrected = false;
    for (std::size_t run = outcome.firstRun; run < outcome.firstRun + outcome.runs; ++run) {
        bool met = true;
        for (std::size_t i = 0; i < question.goals.size(); ++i) {
            const PlanGoal& goal = question.goals[i];
            const double own = cache.simulatedValue(pointRuns.at(run), goal.measure, question),
                         value = cache.value(pointRuns.at(run), goal.measure, question);
            met = met && goal.isMetBy(own);
            isConstant = isConstant && std::abs(value - outcome.goals[i].median()) <= 1e-9 * value;
            isCorrected = isCorrected || value != own;
        }
        outcome.metAsSimulated += met ? 1 : 0;
    }
    outcome.isSteadyState = isConstant && isCorrected && outcome.runs > 1 && isErlangQueue(*question.subject->scenario);
}

// The time that is paid for, over the length of a simulated run. A log under a goal on its end is paid until the predicted end.
double billedShareOf(const PlanQuestion& question, const PlanPoint& point, double nodes, double length) {
    const auto end = ranges::find_if(question.goals, [](const PlanGoal& goal) { return goal.measure.isEnd(); });
    if (end == question.goals.end()) return observedShareOf(*question.subject, point, length);
    if (end->measure.error.recordedNodes == 0 || !(length > 0) || !std::isfinite(length)) return 1;
    return predictionAt(*question.subject, point, nodes, end->measure.error, length).value / length;
}

}  // namespace

std::size_t PlanOutcome::weakestGoal() const {
    return static_cast<std::size_t>(std::ranges::min_element(goals, {}, &GoalOutcome::met) - goals.begin());
}

std::optional<double> PlanOutcome::observedMean(const PlanQuestion& question, const std::string& metric) const {
    for (std::size_t i = 0; i < observed.size(); ++i)
        if (question.observed[i].name == metric && std::isfinite(observed[i].mean)) return observed[i].mean;
    return std::nullopt;
}

bool reachesShare(std::size_t met, std::size_t runs, double share) {
    return static_cast<double>(met) >= share * static_cast<double>(runs) - 1e-9;
}

PlanRunner::PlanRunner(const PlanQuestion& question, RunCache& cache, Progress& progress)
    : question_(&question), cache_(&cache), progress_(&progress) {}

double PlanRunner::valueOf(const PlanPoint& point, const PointRuns& runs, std::size_t run, const PlanMeasure& measure) const {
    const PlanSubject& subject = *question_->subject;
    const RunSample& sample = runs.at(run);
    const double value = cache_->value(sample, measure, *question_);
    if (std::isnan(value)) return value;
    if (measure.name == kPlanCost)
        return value * billedShareOf(*question_, point, runs.nodes, sample.makespan) *
               subject.errorOfEnd.correction(sample.makespan, runs.nodes);
    return predictionAt(subject, point, runs.nodes, measure.error, value).value;
}

PlanOutcome PlanRunner::summary(const RunRequest& request) const {
    const PlanQuestion& question = *question_;
    const PointRuns& pointRuns = cache_->pointRuns(request.point);
    PlanOutcome outcome{request.point, pointRuns.fixed ? 0 : request.first, pointRuns.fixed ? 1 : request.count};
    const auto valuesOf = [&](const PlanMeasure& measure, bool predicts = true) {
        std::vector<double> values;
        for (std::size_t i = 0; i < outcome.runs; ++i) {
            const double value = predicts || measure.isCost()
                                     ? valueOf(request.point, pointRuns, outcome.firstRun + i, measure)
                                     : cache_->value(pointRuns.at(outcome.firstRun + i), measure, question);
            values.push_back(std::isnan(value) ? PlanOutcome::kNone : value);
        }
        return values;
    };
    std::vector<bool> overloaded(outcome.runs);
    for (std::size_t i = 0; i < outcome.runs && question.countsMonths(); ++i)
        overloaded[i] = pointRuns.at(outcome.firstRun + i).bounds.isOverloaded();
    std::vector<bool> missed = overloaded;
    for (const PlanGoal& goal : question.goals) {
        const std::vector<double> values = valuesOf(goal.measure);
        GoalOutcome& ofGoal = outcome.goals.emplace_back(GoalOutcome{quantilesOfRuns(values)});
        ofGoal.simulated = GoalOutcome{quantilesOfRuns(valuesOf(goal.measure, false))}.median();
        ofGoal.judged = judgedValue(values, goal, question.share);
        for (std::size_t i = 0; i < values.size(); ++i) {
            const bool met = std::isfinite(values[i]) && goal.isMetBy(values[i]) && !(overloaded[i] && goal.measure.isTime());
            ofGoal.met += met ? 1 : 0;
            missed[i] = missed[i] || !met;
        }
    }
    const PlanMeasure end{kPlanEnd, MeasureUnit::seconds};
    const std::vector<double> times = valuesOf(question.timeMeasure());
    outcome.met = static_cast<std::size_t>(ranges::count(missed, false));
    outcome.unfinished = static_cast<std::size_t>(ranges::count(valuesOf(end), PlanOutcome::kNone));
    outcome.interval = pointRuns.fixed ? ShareInterval{outcome.share(), outcome.share()} : wilson95(outcome.met, outcome.runs);
    outcome.enough = reachesShare(outcome.met, outcome.runs, question.share);
    outcome.fixed = pointRuns.fixed;
    outcome.tooSmall = pointRuns.tooSmall && pointRuns.nodes == 0;
    outcome.nodes = pointRuns.nodes;
    outcome.time = quantilesOfRuns(times);
    outcome.cost = meanOfFinite(valuesOf({kPlanCost}));
    outcome.comparedCost = question.countsMonths() ? meanOfFinite(valuesOf(question.costMeasure())) : outcome.cost;
    outcome.length = meanOfFinite(valuesOf(end));
    outcome.length *= question.subject->errorOfEnd.correction(outcome.length, pointRuns.nodes);
    outcome.length *= billedShareOf(question, request.point, pointRuns.nodes, outcome.length);
    if (question.objective) outcome.objective = meanOfFinite(valuesOf(*question.objective));
    for (const PlanMeasure& measure : question.observed)
        outcome.observed.push_back(observedIn(valuesOf(measure), question.share));
    outcome.usualRun = outcome.firstRun + static_cast<std::size_t>(ranges::find(times, outcome.median()) - times.begin());
    outcome.worstRun = outcome.firstRun + static_cast<std::size_t>(std::ranges::max_element(times) - times.begin());
    for (std::size_t i = 0; i < question.goals.size(); ++i) {
        outcome.goals[i].ofUsualRun = cache_->simulatedValue(pointRuns.at(outcome.usualRun), question.goals[i].measure, question);
        outcome.goals[i].isByFormula =
            std::abs(cache_->value(pointRuns.at(outcome.usualRun), question.goals[i].measure, question) -
                     outcome.goals[i].ofUsualRun) > 1e-6 * outcome.goals[i].ofUsualRun;
        outcome.goals[i].ofWorstRun = cache_->simulatedValue(pointRuns.at(outcome.worstRun), question.goals[i].measure, question);
    }
    findSteadyState(outcome, pointRuns, question, *cache_);
    outcome.isOverloaded =
        !reachesShare(static_cast<std::size_t>(ranges::count(overloaded, false)), outcome.runs, question.share);
    const auto firstOverloaded = static_cast<std::size_t>(ranges::find(overloaded, true) - overloaded.begin());
    outcome.bounds = pointRuns.at(outcome.isOverloaded ? outcome.firstRun + firstOverloaded : outcome.usualRun).bounds;
    if (outcome.unfinished > 0) outcome.failure = pointRuns.failures.lower_bound(outcome.firstRun)->second;
    return outcome;
}

std::vector<PlanOutcome> PlanRunner::outcomes(const std::vector<RunRequest>& requests) {
    std::vector<PlanOutcome> all;
    if (!stopped()) status_ = cache_->fill(*question_->subject, requests, *progress_);
    if (stopped()) return all;
    all.reserve(requests.size());
    for (const RunRequest& request : requests) all.push_back(summary(request));
    return all;
}

std::optional<PlanOutcome> PlanRunner::outcome(const RunRequest& request) {
    std::vector<PlanOutcome> one = outcomes({request});
    return one.empty() ? std::nullopt : std::optional(std::move(one.front()));
}

std::optional<PlanOutcome> PlanRunner::outcomeUnlessShort(const PlanPoint& point, std::size_t runs) {
    for (std::size_t some = std::min<std::size_t>(runs, 8);; some = std::min(runs, 2 * some)) {
        std::optional<PlanOutcome> tried = outcome({point, 0, some});
        if (!tried || tried->fixed || some == runs || !reachesShare(tried->met + runs - some, runs, question_->share))
            return tried;
    }
}

ExaminedRun PlanRunner::examine(const PlanOutcome& cell) {
    ExaminedRun examined = cache_->examine(*question_->subject, cell.point, cell.usualRun, *progress_);
    ranges::erase_if(examined.shortcomings, [&](const Shortcoming& each) {
        return ranges::any_of(question_->goals, [&](const PlanGoal& goal) { return goal.measure.name == each.metric; });
    });
    return examined;
}

// Steps that double away from `near` until the answer is enclosed, then bisection.
std::optional<PlanOutcome> PlanRunner::leastEnough(const PlanPoint& point, const std::string& path,
                                                   const std::vector<std::string>& sizes, std::size_t near, std::size_t runs) {
    const std::ptrdiff_t count = std::ssize(sizes);
    std::ptrdiff_t tooFew = -1, enough = count, at = std::min(static_cast<std::ptrdiff_t>(near), count - 1);
    std::optional<PlanOutcome> best;
    for (std::ptrdiff_t stride = 1; enough - tooFew > 1; stride *= 2) {
        std::optional<PlanOutcome> tried =
            outcomeUnlessShort(changedPoint(point, {{path, sizes[static_cast<std::size_t>(at)]}}), runs);
        if (!tried) return tried;
        (tried->enough ? enough : tooFew) = at;
        if (tried->enough || enough == count) best = std::move(tried);
        at = enough == count ? std::min(count - 1, at + stride)
             : tooFew < 0    ? std::max<std::ptrdiff_t>(0, at - stride)
                             : (tooFew + enough) / 2;
    }
    return best;
}

}  // namespace loom
