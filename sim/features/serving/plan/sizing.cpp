#include "sim/features/serving/plan/sizing.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <memory>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/serving/system/serving_plan.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/first_answers.h"
#include "sim/features/serving/plan/serving_fit.h"
#include "sim/features/serving/plan/sizing_summary.h"

namespace loom {

namespace {

// Encloses an option's least sufficient number of replicas by steps that double away from the estimate, and then bisects.
class ReplicaBracket {
public:
    ReplicaBracket(SizingOption& option, std::size_t requests) : option_(&option), tooFew_(option.leastReplicas - 1) {
        constexpr double kLeastLimit = 256;
        const double limit = std::min({std::max(kLeastLimit, 16 * option.estimate), 1.0 * kMaxPlannedGpus / option.gpusOfReplica,
                                       static_cast<double>(requests)});
        limit_ = tooFew_ + static_cast<std::uint32_t>(limit);
        next_ = std::min<double>(std::max<double>(std::ceil(option.estimate), option.leastReplicas), limit_);
        stride_ = std::ceil(next_ / 8);
    }

    [[nodiscard]] SizingOption& option() const { return *option_; }

    // The number to simulate next; 0 if no fleet that costs less than `budget` is left. An option that is not the best so far
    // gets all replicas that the budget buys, so that one run can rule it out.
    [[nodiscard]] std::uint32_t next(double budget) const {
        const double most = std::min<double>(std::ceil(budget / option_->replicaPrice() - 1e-9) - 1, limit_);
        if (most <= tooFew_) return 0;
        const bool isBehind = std::isfinite(budget) && (!isEnough() || option_->hourlyCost() > budget);
        return static_cast<std::uint32_t>(isBehind ? most : std::clamp(next_, tooFew_ + 1.0, most));
    }

    void enter(std::uint32_t replicas, SizingVerdict verdict, PlanOutcome outcome) {
        const bool meets = verdict == SizingVerdict::enough;
        if (meets || !isEnough()) {
            option_->verdict = verdict;
            option_->replicas = replicas;
            option_->outcome = std::move(outcome);
        }
        if (meets)
            limit_ = replicas - 1;
        else
            tooFew_ = replicas;
        const bool isEnclosed = isEnough() && tooFew_ >= option_->leastReplicas;
        next_ = isEnclosed ? std::ceil((tooFew_ + limit_) / 2.0) : replicas + (meets ? -stride_ : stride_);
        stride_ *= 2;
    }

private:
    [[nodiscard]] bool isEnough() const { return option_->verdict == SizingVerdict::enough; }

    SizingOption* option_;
    std::uint32_t tooFew_, limit_ = 0;  // what remains to be tried lies above the first and up to the second
    double next_ = 0, stride_ = 0;
};

double capacityOfFleet(const SizingQuestion& question, const SizingOption& option, std::uint32_t replicas, PlanRunner& runner) {
    const bool prefillsApart = option.leastReplicas > 1;
    return servingCapacityOf(pointOfFleet(question, option, prefillsApart ? replicas : 1), replicas, prefillsApart, runner);
}

// Simulates one fleet of each bracket. Further seeds are spent only on those that the first has not ruled out.
void tryFleets(const SizingQuestion& question, const std::vector<ReplicaBracket*>& brackets, double budget, PlanRunner& runner) {
    const std::size_t runs = question.plan.maxRuns;
    std::vector<RunRequest> requests;
    requests.reserve(brackets.size());
    for (const ReplicaBracket* bracket : brackets)
        requests.push_back({pointOfFleet(question, bracket->option(), bracket->next(budget))});
    std::vector<PlanOutcome> outcomes = runner.outcomes(requests);
    for (std::size_t i = 0; i < outcomes.size(); ++i)
        if (reachesShare(outcomes[i].met + runs - 1, runs, question.plan.share)) requests[i].count = runs;
    outcomes = runner.outcomes(requests);
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
        const std::uint32_t replicas = brackets[i]->next(budget);
        SizingVerdict verdict = outcomes[i].enough ? SizingVerdict::enough : SizingVerdict::misses;
        if (outcomes[i].enough && question.isSteady) {
            const double capacity = capacityOfFleet(question, brackets[i]->option(), replicas, runner);
            if (runner.stopped()) return;
            if (capacity > 0 && capacity < offeredRateOf(*question.job)) verdict = SizingVerdict::overloaded;
        }
        brackets[i]->enter(replicas, verdict, std::move(outcomes[i]));
    }
}

// If the options `compete`, the cheapest sufficient fleet so far bounds the search of all others.
void searchReplicas(const SizingQuestion& question, std::vector<SizingOption>& options, bool compete, PlanRunner& runner) {
    std::vector<ReplicaBracket> brackets;
    for (SizingOption& option : options)
        if (option.verdict == SizingVerdict::dearer) brackets.emplace_back(option, question.job->requests.size());
    for (double budget = HUGE_VAL; !runner.stopped();) {
        for (const SizingOption& option : options)
            if (compete && option.verdict == SizingVerdict::enough) budget = std::min(budget, option.hourlyCost());
        // The number of options in a round is fixed, so that the answer does not depend on the number of threads.
        const std::size_t width = std::isfinite(budget) ? 4 : 2;
        std::vector<ReplicaBracket*> open;
        for (ReplicaBracket& bracket : brackets)
            if (open.size() < width && bracket.next(budget) > 0) open.push_back(&bracket);
        if (open.empty()) return;
        tryFleets(question, open, budget, runner);
    }
}

// Finds the highest load of the option's fleet to within 2 %, or gives up as soon as it misses at the load `toBeat`. A rate stays
// below the capacity, and users within the places of the batches.
void searchLoad(const SizingQuestion& question, SizingOption& option, double toBeat, PlanRunner& runner) {
    constexpr double kResolution = 1.02, kLeastUtilisation = 1e-3;
    const bool countsUsers = question.job->concurrency > 0;
    SizingOption tried = option;
    tried.replicas = question.gpus / option.gpusOfReplica;
    const double most =
        countsUsers ? tried.replicas * option.places : capacityOfFleet(question, tried, tried.replicas, runner) / kResolution;
    if (most <= 0) {
        option.verdict = runner.stopped() ? SizingVerdict::dearer : SizingVerdict::overloaded;
        return;
    }
    const double least = std::min(most, std::max(toBeat, countsUsers ? 1 : kLeastUtilisation * most));
    double met = 0, missed = HUGE_VAL, next = toBeat > 0 ? least : option.load, stride = 1.25;
    while (missed > kResolution * met) {
        next = std::clamp(next, least, most);
        tried.load = countsUsers ? std::max(std::floor(next), std::min(met + 1, most)) : settingNumber(formatNumber(next, 3));
        if (tried.load <= met || tried.load >= missed) return;
        const std::size_t runs = question.plan.maxRuns;
        std::optional<PlanOutcome> outcome = runner.outcome({pointOfFleet(question, tried, tried.replicas)});
        if (outcome && reachesShare(outcome->met + runs - 1, runs, question.plan.share))
            outcome = runner.outcome({outcome->point, 0, runs});
        if (!outcome) return;
        tried.outcome = std::move(*outcome);
        tried.verdict = tried.outcome.enough ? SizingVerdict::enough : SizingVerdict::misses;
        (tried.outcome.enough ? met : missed) = tried.load;
        if (tried.outcome.enough || met == 0) option = tried;
        next = met == 0 ? missed / stride : std::isinf(missed) ? met * stride : std::sqrt(met * missed);
        stride = std::min(4.0, stride * stride);
    }
}

// By the formula; less is better.
double promiseOf(const SizingOption& option) {
    return option.load > 0 ? -option.load : std::max(1.0, option.estimate) * option.replicaPrice();
}

// Decides on the options that are still open, the most promising first.
void searchOptions(const SizingQuestion& question, std::vector<SizingOption>& options, bool compete, PlanRunner& runner) {
    if (compete) stableSort(options, {}, promiseOf);
    if (question.gpus == 0) return searchReplicas(question, options, compete, runner);
    double best = 0;
    for (SizingOption& option : options) {
        if (option.verdict == SizingVerdict::dearer) searchLoad(question, option, best, runner);
        if (compete && option.verdict == SizingVerdict::enough) best = std::max(best, option.load);
    }
}

// Wider replicas are tried on the GPUs that cannot hold the model otherwise, and on all if nothing meets the goals.
void searchWiderOptions(Sizing& sizing, const Progress& progress, PlanRunner& runner) {
    std::vector<SizingOption>& options = sizing.options;
    std::vector<GpuOffer> offers = sizing.question.market.offers;
    if (ranges::count(options, SizingVerdict::enough, &SizingOption::verdict) > 0)
        for (const SizingOption& option : options)
            if (option.verdict != SizingVerdict::cannotRun)
                ranges::erase_if(offers, [&](const GpuOffer& offer) { return offer.gpu == option.offer.gpu; });
    for (SizingOption& wider : widerOptionsOf(sizing.question, offers, progress)) options.push_back(std::move(wider));
    searchOptions(sizing.question, options, true, runner);
}

void rankSizingOptions(const PlanQuestion& question, std::vector<SizingOption>& options) {
    for (SizingOption& option : options) {
        if (option.replicas == 0) continue;
        option.excess = 0;
        for (std::size_t i = 0; i < question.goals.size(); ++i) {
            const PlanGoal& goal = question.goals[i];
            const double value = worstValueOf(goal, option.outcome.goals[i]);
            if (value != goal.limit)
                option.excess = std::max(option.excess, goal.wantsLess() ? value / goal.limit : goal.limit / value);
        }
    }
    stableSort(options, {}, [](const SizingOption& option) {
        const double cost = option.verdict == SizingVerdict::enough   ? option.hourlyCost()
                            : option.verdict == SizingVerdict::dearer ? option.replicaPrice()
                                                                      : 0;
        const double load = option.verdict == SizingVerdict::enough ? option.load : 0;
        return std::array{static_cast<double>(option.verdict), -load, cost, option.excess, -option.replicaPrice()};
    });
}

void searchAllOptions(Sizing& sizing, const Progress& progress, PlanRunner& runner) {
    sizing.options = sizingOptionsOf(sizing.question, progress);
    searchOptions(sizing.question, sizing.options, true, runner);
    searchWiderOptions(sizing, progress, runner);
    rankSizingOptions(sizing.question.plan, sizing.options);
}

SizingQuestion withWeightOfFit(SizingQuestion question, double weight) {
    const auto faded = std::make_shared<ServingFit>(*question.fit);
    faded->weight = std::min(faded->weight, weight);
    question.fit = faded;
    return question;
}

// The question with no more of its calibration than suits the load of that fleet.
SizingQuestion withFitFadedAt(const SizingQuestion& question, const PlanPoint& point) {
    if (question.fit == nullptr || question.fit->weight == question.fit->leastWeight) return question;
    const Result<ScenarioPtr> fleet = servingScenarioAt(*question.plan.subject, point);
    if (!fleet) return question;
    return withWeightOfFit(question, weightOfServingFit(static_cast<const ServingPlan&>(*(*fleet)->system), *question.fit));
}

// Only an answer shows its batch; if the calibration allows none, the answer without it does. All sizes of fleet get one weight,
// or the search would prefer those that escape the fit.
void searchWithFadedFit(Sizing& sizing, const Progress& progress, PlanRunner& runner) {
    Sizing faded{withWeightOfFit(sizing.question, sizing.question.fit->leastWeight), sizing.options};
    if (!faded.meetsGoals()) searchAllOptions(faded, progress, runner);
    if (runner.stopped() || !faded.meetsGoals()) return;
    faded.question = withFitFadedAt(sizing.question, faded.answer().outcome.point);
    if (faded.question.fit->weight == 1) return;
    searchAllOptions(faded, progress, runner);
    if (runner.stopped()) return;
    sizing.question.fit = faded.question.fit;
    sizing.options = std::move(faded.options);
}

LoadCurve loadCurveOfAnswer(const SizingQuestion& question, const SizingOption& answer, PlanRunner& runner) {
    const PlanPoint& own = answer.outcome.point;
    const auto fadedAt = [&](const PlanPoint& load) { return withFitFadedAt(question, changedPoint(own, load)); };
    const auto pointAt = [&](const PlanPoint& load) {
        if (load.empty() || question.fit == nullptr) return changedPoint(own, load);
        return changedPoint(pointOfFleet(fadedAt(load), answer, answer.replicas), load);
    };
    const SizingQuestion saturated = fadedAt({{"workload.load", "1e6"}, {"workload.concurrency", "0"}});
    return loadCurveOf(pointAt, *question.job, capacityOfFleet(saturated, answer, answer.replicas, runner), runner);
}

// Near the knee a small error of a step's time is a large one of the latency, so the search is repeated with other steps.
void findSizingRange(Sizing& sizing, PlanRunner& runner) {
    const SizingQuestion& question = sizing.question;
    const SizingOption& answer = sizing.answer();
    std::vector<SizingOption> ends;
    for (const double factor : {sizing.steps.fastest, sizing.steps.slowest}) {
        SizingOption& end = ends.emplace_back(answer);
        end.verdict = SizingVerdict::dearer;
        end.slowdown *= factor;
        end.estimate = std::round(answer.replicas * factor);
        end.load /= factor;
    }
    searchOptions(question, ends, false, runner);
    sizing.highestLoad = std::max(answer.load, ends[0].load);
    sizing.lowestLoad = ends[1].verdict == SizingVerdict::enough ? std::min(answer.load, ends[1].load) : 0;
    ends[1].load = answer.load;
    sizing.fewestReplicas = std::min(answer.replicas, ends[0].replicas);
    sizing.mostReplicas = ends[1].verdict == SizingVerdict::enough ? std::max(answer.replicas, ends[1].replicas) : 0;
    std::vector<RunRequest> requests{{pointOfFleet(question, ends[1], answer.replicas), 0, question.plan.maxRuns}};
    if (question.gpus == 0 && answer.replicas > answer.leastReplicas)
        requests.push_back({pointOfFleet(question, answer, answer.replicas - 1), 0, question.plan.maxRuns});
    std::vector<PlanOutcome> outcomes = runner.outcomes(requests);
    outcomes.resize(2);
    sizing.slower = std::move(outcomes[0]);
    sizing.oneFewer = std::move(outcomes[1]);
}

}  // namespace

double Sizing::utilisation() const { return curve.capacity > 0 ? offeredRateOf(*question.job) / curve.capacity : 0; }

bool Sizing::isNearSaturation() const {
    constexpr double kHighUtilisation = 0.9, kLargeAmplification = 1.5;
    if (!hasRange()) return false;
    const auto tail = curve.hasTokens ? &LoadPoint::p99Ttft : &LoadPoint::p99Latency;
    return utilisation() * steps.slowest >= kHighUtilisation ||
           loadPointOf(slower).*tail >= kLargeAmplification * steps.slowest * loadPointOf(answer().outcome).*tail;
}

Status chartSizing(Sizing& sizing, RunCache& cache, Progress& progress) {
    const SizingQuestion& question = sizing.question;
    const SizingOption& answer = sizing.answer();
    if (answer.replicas == 0 || sizing.interrupted) return Done{};
    const bool ofLoad = question.gpus > 0;
    const double own = ofLoad ? answer.load : answer.replicas;
    std::set<double> sizes{own, ofLoad ? sizing.lowestLoad : sizing.mostReplicas, ofLoad ? 0.5 * own : std::ceil(1.5 * own) + 1,
                           ofLoad ? 1.2 * own : own - 1, ofLoad ? 0.8 * own : std::ceil(1.2 * own)};
    std::erase_if(sizes, [&](double size) {
        return ofLoad ? size <= 0 : size < answer.leastReplicas || size * answer.gpusOfReplica > kMaxPlannedGpus;
    });
    std::vector<SizingNeighbour> neighbours;
    std::vector<RunRequest> requests;
    for (const double size : sizes) {
        SizingOption option = answer;
        if (ofLoad)
            option.load = question.job->concurrency > 0 ? std::ceil(size) : size;
        else
            option.replicas = static_cast<std::uint32_t>(size);
        neighbours.push_back({option});
        requests.push_back({pointOfFleet(question, option, option.replicas), 0, question.plan.maxRuns});
        for (const double factor : {sizing.steps.fastest, sizing.steps.slowest}) {
            option.slowdown = answer.slowdown * (sizing.hasRange() ? factor : 1);
            requests.push_back({pointOfFleet(question, option, option.replicas)});
        }
    }
    PlanRunner runner(question.plan, cache, progress);
    std::vector<PlanOutcome> outcomes = runner.outcomes(requests);
    if (runner.stopped()) return runner.status();
    for (std::size_t i = 0; i < neighbours.size(); ++i) {
        neighbours[i].option.outcome = std::move(outcomes[3 * i]);
        neighbours[i].faster = std::move(outcomes[3 * i + 1]);
        neighbours[i].slower = std::move(outcomes[3 * i + 2]);
    }
    sizing.neighbours = std::move(neighbours);
    return Done{};
}

Result<Sizing> sizeServing(SizingQuestion question, RunCache& cache, Progress& progress,
                           const Function<void(const Message&)>& preview) {
    Sizing sizing{std::move(question)};
    if (preview) {
        std::vector<SizingOption> open = sizingOptionsOf(sizing.question, progress);
        ranges::erase_if(open, [](const SizingOption& option) { return option.verdict != SizingVerdict::dearer; });
        if (!open.empty()) preview(firstEstimateOf(sizing.question, std::ranges::min(open, {}, promiseOf)));
    }
    cache.openFor(sizing.question.plan);
    PlanRunner runner(sizing.question.plan, cache, progress);
    searchAllOptions(sizing, progress, runner);
    if (!runner.stopped() && sizing.question.fit != nullptr) searchWithFadedFit(sizing, progress, runner);
    if (!runner.stopped() && sizing.meetsGoals()) {
        const SizingOption& answer = sizing.answer();
        const Result<ScenarioPtr> fleet = servingScenarioAt(*sizing.question.plan.subject, answer.outcome.point);
        if (!fleet) return fleet.error();
        const auto& plan = static_cast<const ServingPlan&>(*(*fleet)->system);
        sizing.fleet = *fleet;
        sizing.question.job = plan.job;
        sizing.steps = servingRangeOf(plan, sizing.question.fit.get());
        findSizingRange(sizing, runner);
        sizing.curve = loadCurveOfAnswer(sizing.question, answer, runner);
    }
    if (!runner.status()) return runner.status().error();
    if (!runner.stopped()) return sizing;
    sizing.interrupted = true;
    ranges::erase_if(sizing.options, [](const SizingOption& option) { return option.verdict == SizingVerdict::dearer; });
    if (sizing.options.empty() || sizing.answer().replicas == 0)
        return failure("interrupted before the first configuration was simulated");
    return sizing;
}

}  // namespace loom
