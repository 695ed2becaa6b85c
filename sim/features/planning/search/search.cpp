#include "sim/features/planning/search/search.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/function.h"
#include "sim/features/planning/search/race.h"
#include "sim/features/planning/subject/log_subject.h"
#include "sim/features/planning/subject/round_values.h"

namespace loom {

namespace {

// More nodes do not help an autoscaler that may not use them, or that starts them too late. The question about its minimum has
// the least ceiling that is enough with today's minimum, or else if all nodes stay. None if no ceiling is, or if the user has
// said what to vary.
std::optional<PlanQuestion> questionOfMinimum(const PlanResult& result, PlanRunner& runner) {
    constexpr std::size_t kRunsOfCeiling = 16;
    PlanQuestion question = result.question;
    const Autoscaling& scaling = question.subject->file->autoscaling;
    if (!result.settled || result.answer().enough || !question.growsSizes || !scaling.rule || !scaling.pools.empty()) return {};
    const std::string *least = scaling.rule->find("min"), *most = scaling.rule->find("max");
    const double first = std::max(1.0, least != nullptr ? settingNumber(*least) : 1);
    const double today = std::min<double>(question.subject->cluster.nodes, most != nullptr ? settingNumber(*most) : HUGE_VAL);
    const auto ceilingOf = [&](double nodes) {
        PlanPoint point = question.pointWith({{kClusterNodes, settingText(nodes)}});
        if (most != nullptr) point.push_back({"autoscaler.max", settingText(nodes)});
        return point;
    };
    for (const bool allStay : {false, true}) {
        const auto isEnough = [&](double nodes) {
            const std::optional<PlanOutcome> tried = runner.outcomeUnlessShort(
                changedPoint(ceilingOf(nodes), allStay ? PlanPoint{{kAutoscalerMinimum, settingText(nodes)}} : PlanPoint()),
                std::min(kRunsOfCeiling, question.maxRuns));
            return tried && tried->enough;
        };
        double tooFew = today - 1, enough = std::max(4 * today, settingNumber(question.axes.front().values.back()));
        if ((!allStay && most == nullptr) || !isEnough(enough)) continue;
        while (enough - tooFew > 1) {
            const double middle = std::floor((tooFew + enough) / 2);
            (isEnough(middle) ? enough : tooFew) = middle;
        }
        question.settings = ceilingOf(enough);
        question.axes = {
            {kAutoscalerMinimum, valuesOver({std::min(first, enough), enough, Dimension::number, 1}, kMaxPlanColumns / 2)}};
        question.growsSizes = false;
        return question;
    }
    return std::nullopt;
}

}  // namespace

Status searchPlan(const PlanQuestion& question, RunCache& cache, Progress& progress,
                  const Function<void(const PlanResult&)>& publish) {
    cache.openFor(question);
    std::optional<PlanResult> first;
    const auto holdBack = [&](const PlanResult& result) {
        if (result.settled)
            first = result;
        else
            publish(result);
    };
    if (Status raced = raceCells(question, cache, progress, holdBack); !raced || !first) return raced;
    PlanRunner runner(first->question, cache, progress);
    if (const std::optional<PlanQuestion> second = questionOfMinimum(*first, runner))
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
    return PlanCheck{*fresh, said.interval.low <= fresh->share() && fresh->share() <= said.interval.high,
                     high.share() - low.share() <= allowed};
}

std::optional<PlanResult> preliminaryResultOf(const PlanSubject& plain, const PlanKeys& keys, unsigned threads,
                                              const Progress& progress) {
    constexpr std::size_t kPreliminaryRuns = 4;
    std::optional<PlanSubject> subject = progress.cancelled() ? std::nullopt : preliminarySubjectOf(plain);
    if (!subject) return std::nullopt;
    const Result<PlanQuestion> question =
        planQuestionOf(keys, std::make_shared<const PlanSubject>(std::move(*subject)), &progress);
    if (!question) return std::nullopt;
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
