#include "sim/features/serving/plan/sizing.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/serving/model/serving_job.h"
#include "sim/features/serving/plan/serving_fit.h"

namespace loom {

namespace {

// Encloses an option's least sufficient number of replicas by steps that double away from the estimate, and then bisects.
class ReplicaBracket {
public:
    ReplicaBracket(SizingOption& option, std::size_t requests) : option_(&option), tooFew_(option.leastReplicas - 1) {
        constexpr double kMaxPlannedGpus = 16'384, kLeastLimit = 256;
        const double limit = std::min(
            {std::max(kLeastLimit, 16 * option.estimate), kMaxPlannedGpus / option.gpusOfReplica, static_cast<double>(requests)});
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
        // The number of options in a round is fixed, so that the answer does not depend on the number of threads.
        const std::size_t width = std::isfinite(budget) ? 4 : 2;
        std::vector<ReplicaBracket*> open;
        for (ReplicaBracket& bracket : brackets)
            if (open.size() < width && bracket.next(budget) > 0) open.push_back(&bracket);
        if (open.empty()) return;
        tryFleets(question, open, budget, runner);
        for (const SizingOption& option : options)
            if (compete && option.verdict == SizingVerdict::enough) budget = std::min(budget, option.hourlyCost());
    }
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
        return std::array{static_cast<double>(option.verdict), cost, option.excess, -option.replicaPrice()};
    });
}

// Near the knee a small error of a step's time is a large one of the latency, so the search is repeated with other steps.
void findReplicaRange(Sizing& sizing, PlanRunner& runner) {
    const SizingQuestion& question = sizing.question;
    const SizingOption& answer = sizing.answer();
    sizing.speedError = question.isFittedOn(answer.offer) ? question.fit->speedError : 1;
    if (!sizing.isCalibrated()) sizing.speedError = std::max(sizing.speedError, kUnfittedServingError);
    std::vector<SizingOption> ends;
    for (const double factor : {1 / sizing.speedError, sizing.speedError}) {
        SizingOption& end = ends.emplace_back(answer);
        end.verdict = SizingVerdict::dearer;
        end.slowdown *= factor;
        end.estimate = std::round(answer.replicas * factor);
    }
    searchReplicas(question, ends, false, runner);
    sizing.fewestReplicas = std::min(answer.replicas, ends[0].replicas);
    sizing.mostReplicas = ends[1].verdict == SizingVerdict::enough ? std::max(answer.replicas, ends[1].replicas) : 0;
    std::vector<RunRequest> requests{{pointOfFleet(question, ends[1], answer.replicas), 0, question.plan.maxRuns}};
    if (answer.replicas > answer.leastReplicas)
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
    return utilisation() * speedError >= kHighUtilisation ||
           loadPointOf(slower).*tail >= kLargeAmplification * speedError * loadPointOf(answer().outcome).*tail;
}

Result<Sizing> sizeServing(SizingQuestion question, RunCache& cache, Progress& progress) {
    Sizing sizing{std::move(question)};
    cache.openFor(sizing.question.plan);
    PlanRunner runner(sizing.question.plan, cache, progress);
    sizing.options = sizingOptionsOf(sizing.question, progress);
    stableSort(sizing.options, {},
               [](const SizingOption& option) { return std::max(1.0, option.estimate) * option.replicaPrice(); });
    searchReplicas(sizing.question, sizing.options, true, runner);
    rankSizingOptions(sizing.question.plan, sizing.options);
    if (!runner.stopped() && sizing.meetsGoals()) {
        findReplicaRange(sizing, runner);
        const SizingOption& answer = sizing.answer();
        sizing.curve =
            loadCurveOf(answer.outcome.point, capacityOfFleet(sizing.question, answer, answer.replicas, runner), runner);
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
