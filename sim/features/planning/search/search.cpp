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

// More nodes do not help an autoscaler that starts them too late. The question about its minimum has the least ceiling that is
// enough if all nodes stay. None if no ceiling is, or if the user has said what to vary.
std::optional<PlanQuestion> questionOfMinimum(const PlanResult& result, PlanRunner& runner) {
    constexpr std::size_t kRunsOfCeiling = 16;
    PlanQuestion question = result.question;
    const Autoscaling& scaling = question.subject->file->autoscaling;
    if (!result.settled || result.answer().enough || !question.growsSizes || !scaling.rule || !scaling.pools.empty()) return {};
    for (const PlanOutcome& cell : result.outcomes) {
        if (cell.nodes < question.subject->cluster.nodes) continue;
        PlanPoint ceiling = cell.point;
        if (scaling.rule->find("max") != nullptr) ceiling.push_back({"autoscaler.max", settingText(cell.nodes)});
        const std::optional<PlanOutcome> full = runner.outcomeUnlessShort(
            changedPoint(ceiling, {{kAutoscalerMinimum, settingText(cell.nodes)}}), std::min(kRunsOfCeiling, question.maxRuns));
        if (!full || !full->enough) continue;
        question.settings = ceiling;
        question.axes = {{kAutoscalerMinimum, valuesOver({1, 1.0 * cell.nodes, Dimension::number, 1}, kMaxPlanColumns / 2)}};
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
