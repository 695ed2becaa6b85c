#include "sim/features/planning/search/search.h"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "sim/features/planning/search/race.h"
#include "sim/features/planning/search/system_resources.h"
#include "sim/features/planning/subject/log_subject.h"
#include "sim/features/planning/subject/round_values.h"

namespace loom {

namespace {

// The question without the goals that more nodes lead away from, unless it has no others.
PlanQuestion withoutCeilings(PlanQuestion question) {
    const auto isCeiling = [](const PlanGoal& goal) {
        return goal.wantsBusyCores() || (goal.wantsLess() && (goal.measure.isCost() || goal.measure.name == "nodes"));
    };
    if (!ranges::all_of(question.goals, isCeiling)) ranges::erase_if(question.goals, isCeiling);
    return question;
}

// More nodes do not help an autoscaler that may not use them, or that starts them too late. So it gets another maximum, and the
// question is then about its minimum.
class AutoscalerLimits {
public:
    // The runner may judge by fewer goals than the question has.
    AutoscalerLimits(const PlanQuestion& question, const Spec& rule, PlanRunner& runner)
        : question_(question),
          runner_(runner),
          least_(rule.find("min")),
          most_(rule.find("max")),
          today_(std::min<double>(question.subject->cluster.nodes, most_ != nullptr ? settingNumber(*most_) : HUGE_VAL)) {}

    // None if no other maximum does better than the answer.
    [[nodiscard]] std::optional<PlanQuestion> questionOfMinimum(const PlanOutcome& answer) const {
        const double maximum = answer.enough ? fasterMaximum(answer) : sufficientMaximum();
        if (maximum == 0) return std::nullopt;
        const double first = std::clamp(least_ != nullptr ? settingNumber(*least_) : 1, 1.0, maximum);
        PlanQuestion question = question_;
        question.settings = pointOf(maximum);
        question.axes = {{kAutoscalerMinimum, valuesOver({first, maximum, Dimension::number, 1}, kMaxPlanColumns / 2)}};
        question.growsSizes = false;
        return question;
    }

private:
    [[nodiscard]] PlanPoint pointOf(double maximum) const {
        PlanPoint point = question_.pointWith({{kClusterNodes, settingText(maximum)}});
        if (most_ != nullptr) point.push_back({"autoscaler.max", settingText(maximum)});
        return point;
    }

    [[nodiscard]] PlanOutcome outcomeOf(double maximum, bool allStay) const {
        constexpr std::size_t kRuns = 16;
        const PlanPoint minimum = allStay ? PlanPoint{{kAutoscalerMinimum, settingText(maximum)}} : PlanPoint();
        return runner_.outcomeUnlessShort(changedPoint(pointOf(maximum), minimum), std::min(kRuns, question_.maxRuns))
            .value_or(PlanOutcome{});
    }

    // The least maximum that is enough with today's minimum. Where only nodes that all stay are enough, it is a quarter above
    // their number, so that the minimum can be lower. 0 if none is enough.
    [[nodiscard]] double sufficientMaximum() const {
        const bool hasCeilings = runner_.question().goals.size() < question_.goals.size();
        const double largest = settingNumber(question_.axes.front().values.back());
        if (hasCeilings && outcomeOf(most_ != nullptr ? today_ : largest, false).enough) return 0;  // only a ceiling is missed
        for (const bool allStay : {false, true}) {
            double tooFew = today_ - 1, enough = std::max(4 * today_, largest);
            if ((!allStay && most_ == nullptr) || !outcomeOf(enough, allStay).enough) continue;
            while (enough - tooFew > 1) {
                const double middle = std::floor((tooFew + enough) / 2);
                (outcomeOf(middle, allStay).enough ? enough : tooFew) = middle;
            }
            return allStay ? std::ceil(1.25 * enough) : enough;
        }
        return 0;
    }

    // Of the stated maximum's multiples that meet the goals, the one that shortens the minimised time most. 0 if none does.
    [[nodiscard]] double fasterMaximum(const PlanOutcome& answer) const {
        constexpr double kLeastGain = 0.05;
        if (most_ == nullptr || !question_.objective || !question_.objective->isTime()) return 0;
        double best = 0, time = answer.objective;
        for (const double factor : {1.25, 1.5, 2.0, 3.0, 4.0})
            if (const PlanOutcome tried = outcomeOf(std::ceil(factor * today_), false);
                tried.enough && tried.objective < (1 - kLeastGain) * time)
                std::tie(best, time) = std::pair(std::ceil(factor * today_), tried.objective);
        return best;
    }

    const PlanQuestion& question_;
    PlanRunner& runner_;
    const std::string *least_, *most_;  // null unless they are stated
    double today_;                      // the most nodes that it may use
};

// Resources are enlarged until no trial run misses the goals, but the share of runs that is asked for may need less. Takes back
// one size after the other, for as long as the same nodes are still enough.
Status trimResources(PlanResult& best, PlanQuestion question, RunCache& cache, Progress& progress) {
    if (question.enlarged.empty() || !best.answer().enough) return Done{};
    const std::vector<SystemResource> own = question.subject->scenario->system->resources(*question.subject->file);
    for (SystemResource& each : question.enlarged)
        for (; each.size > ranges::find(own, each.path, &SystemResource::path)->size + 1; --each.size) {
            PlanQuestion less = question;
            --ranges::find(less.enlarged, each.path, &SystemResource::path)->size;
            less.settings = withSizes(less.settings, less.enlarged);
            PlanRunner runner(less, cache, progress);
            const PlanOutcome& answer = best.answer();
            const std::optional<PlanOutcome> trial =
                runner.outcomeUnlessShort(withSizes(answer.point, less.enlarged), answer.runs);
            if (!runner.status()) return runner.status();
            // A size that only just reaches the share would take thousands of runs at every number of nodes.
            if (!trial || !trial->enough || trial->interval.low < std::min(less.share, answer.interval.low)) break;
            std::optional<PlanResult> raced;
            const auto keep = [&](const PlanResult& result) { raced = result; };
            if (Status status = raceCells(less, cache, progress, keep); !status) return status;
            if (!raced || !raced->settled || !raced->answer().enough || raced->answer().nodes > best.answer().nodes) break;
            best = std::move(*raced);
        }
    return Done{};
}

}  // namespace

Status searchPlan(const PlanQuestion& question, RunCache& cache, Progress& progress,
                  const Function<void(const PlanResult&)>& publish) {
    cache.openFor(question);
    const Result<PlanQuestion> equipped = withEnoughResources(question, false, cache, progress);
    if (!equipped) return equipped.error();
    std::optional<PlanResult> first;
    const auto holdBack = [&](const PlanResult& result) {
        if (result.settled)
            first = result;
        else
            publish(result);
    };
    if (Status raced = raceCells(*equipped, cache, progress, holdBack); !raced || !first) return raced;
    if (!first->answer().enough) {
        const Result<PlanQuestion> ample = withEnoughResources(question, true, cache, progress);
        if (!ample) return ample.error();
        if (settingsText(ample->settings) != settingsText(equipped->settings) && !ample->enlarged.empty())
            return raceCells(*ample, cache, progress, publish);
    }
    if (Status trimmed = trimResources(*first, *equipped, cache, progress); !trimmed) return trimmed;
    // The bisection for a maximum needs goals that every larger one meets too. The race then judges by all.
    const PlanQuestion judged = first->answer().enough ? first->question : withoutCeilings(first->question);
    PlanRunner runner(judged, cache, progress);
    if (const Autoscaling& scaling = question.subject->file->autoscaling;
        question.growsSizes && scaling.rule && scaling.pools.empty())
        if (const std::optional<PlanQuestion> second =
                AutoscalerLimits(first->question, *scaling.rule, runner).questionOfMinimum(first->answer()))
            return raceCells(*second, cache, progress, publish);
    publish(*first);
    return runner.status();
}

// Newcombe's interval of a difference of two shares (Statistics in Medicine 17, 1998, method 10) must hold 0.
std::optional<PlanCheck> checkPlan(const PlanResult& result, std::size_t runs, PlanRunner& runner) {
    const PlanOutcome& said = result.answer();
    const std::optional<PlanOutcome> fresh = runner.outcome({said.point, kFirstCheckingRun, runs});
    if (!fresh) return std::nullopt;
    const PlanOutcome &high = said.share() > fresh->share() ? said : *fresh, &low = &high == &said ? *fresh : said;
    const double allowed = std::hypot(high.share() - high.interval.low, low.interval.high - low.share());
    // The few runs of a purchase have an interval so wide that it also holds shares that are too low.
    const bool refutes = result.question.purchase && said.enough && fresh->interval.high < result.question.share;
    return PlanCheck{*fresh, !refutes && said.interval.low <= fresh->share() && fresh->share() <= said.interval.high,
                     !refutes && high.share() - low.share() <= allowed};
}

std::optional<PlanResult> preliminaryResultOf(const PlanSubject& plain, const PlanKeys& keys, unsigned threads,
                                              const Progress& progress) {
    constexpr std::size_t kPreliminaryRuns = 4;
    std::optional<PlanSubject> subject = progress.cancelled() ? std::nullopt : preliminarySubjectOf(plain);
    if (!subject) return std::nullopt;
    const Result<PlanQuestion> question =
        planQuestionOf(keys, std::make_shared<const PlanSubject>(std::move(*subject)), &progress);
    if (!question || question->purchase) return std::nullopt;
    Progress searching;
    searching.isPartOf(progress);
    RunCache cache(threads);
    std::optional<PlanResult> result;
    const Status searched = searchPlan(*question, cache, searching, [&](const PlanResult& better) {
        result.emplace(better).settled = false;
        if (better.runs >= kPreliminaryRuns) searching.cancel();
    });
    return searched && !progress.cancelled() ? result : std::nullopt;
}

}  // namespace loom
