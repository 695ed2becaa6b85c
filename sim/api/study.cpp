// compare() and sweep() of study.h.
#include "core/include/clusterloom/study.h"

#include <algorithm>

#include "core/api/access.h"
#include "core/io/report/write_data.h"
#include "sim/api/json_table.h"
#include "sim/api/study_tables.h"
#include "sim/api/watched_threads.h"
#include "sim/features/studies/farm/run_farm.h"
#include "sim/features/studies/study/comparison_verdict.h"
#include "sim/features/studies/study/metric_curves.h"
#include "sim/features/studies/study/sweep_study.h"
#include "sim/features/studies/study/system_comparison.h"
#include "sim/features/studies/sweep/contest_report.h"

namespace clusterloom {

namespace {

template <class Options>
loom::GridRequest gridRequestOf(const Options& options) {
    loom::GridRequest request{
        {}, wordsOfOption(options.schedulers), wordsOfOption(options.networks), options.repeat, wordsOfOption(options.measures)};
    request.overrides.settings = options.settings;
    return request;
}

// Runs all sweeps; returns an Error unless every one was completed.
Result<std::vector<loom::SweepResult>> sweptResults(std::span<const loom::SweepPlan> plans, unsigned jobs, const StudyCall& call,
                                                    WatchedWork& watched) {
    loom::RunFarm farm({.threads = jobs});
    loom::Result<std::vector<loom::SweepResult>> results = loom::sweepFor(call.caller(), plans, farm, watched.progress);
    if (!results) return errorOf(results.error());
    if (std::ranges::any_of(*results, &loom::SweepResult::cancelled)) return stoppedError();
    return std::move(*results);
}

Table standingsOf(const loom::Contest& contest) {
    if (contest.cases().empty()) return {};
    loom::ReportValue rows;
    loom::contestStandings(contest).data().forEach([&](std::string_view, loom::ReportValue row) {
        if (contest.cases().size() == 1) row["ci95"] = nullptr;  // the JSON has 0
        rows.add(std::move(row));
    });
    return tableOfRows(rows);
}

void addTests(Study& study, const loom::MetricCurves& curves) {
    study.tests = loom::writeJson(loom::curvesSection(curves).data, false);
    study.latex = loom::curvesLatex(curves);
}

Result<Study> studyOfSchedulers(const loom::ComparisonRequest& request, const CompareOptions& options, const StudyCall& call,
                                WatchedWork& watched) {
    const loom::Result<loom::ComparisonPlan> plan = loom::planComparison(call.inputs(), request, call.caller());
    if (!plan) return call.refusal(plan.error());
    const loom::CurveRequest asked{options.labels, options.baseline};
    const bool needsTests = !asked.labels.empty() || !asked.baseline.empty();
    const loom::Status hasTests = loom::checkCurveRequest(plan->sweeps.front(), asked, call.caller());
    if (needsTests && !hasTests) return errorOf(hasTests.error());
    const auto results = sweptResults(plan->sweeps, options.jobs, call, watched);
    if (!results) return results.error();
    const std::vector<loom::ComparedRound> rounds = loom::roundsOf(*plan, *results);
    loom::warnOfUnequalWork(rounds, call.caller());
    const loom::Contest contest = loom::contestOf(rounds);
    Study study = studyOfSweeps(loom::dataOf({loom::verdictSection(rounds, contest, watched.progress),
                                              loom::comparisonSection(rounds, false), loom::contestSection(contest)}),
                                loom::sweptCases(rounds), call);
    study.tables["standings"] = standingsOf(contest);
    constexpr std::size_t kMostTested = 16;  // the tests of all pairs take long for more
    if (!hasTests || (!needsTests && contest.contestants().size() > kMostTested)) return study;
    if (const loom::Result<loom::MetricCurves> curves = loom::comparedCurves(rounds, asked))
        addTests(study, *curves);
    else if (needsTests)
        study.warnings.push_back(curves.error().text());
    return study;
}

Result<Study> studyOfSystems(const loom::ComparisonRequest& request, unsigned jobs, const StudyCall& call, WatchedWork& watched) {
    const loom::Result<loom::SystemComparison> plan = loom::planSystemComparison(call.inputs(), request, call.caller());
    if (!plan) return call.refusal(plan.error());
    const auto results = sweptResults(plan->sweeps, jobs, call, watched);
    if (!results) return results.error();
    loom::warnOfRefused(*plan, call.caller());
    std::vector<loom::SweptCase> cases;
    cases.reserve(results->size());
    for (std::size_t i = 0; i < results->size(); ++i) cases.push_back({{}, &plan->sweeps[i], &(*results)[i]});
    loom::ReportValue data = loom::dataOf({loom::verdictSection(*plan, *results, watched.progress)});
    data.merge(loom::systemComparisonData(*plan, *results, false));
    Study study = studyOfSweeps(data, cases, call);
    study.tables["standings"] = {};
    return study;
}

loom::Result<loom::Axis> checkedAxis(const Axis& axis) {
    if (axis.path.empty()) return loom::failure("a path is missing");
    if (axis.values.empty()) return loom::parseAxis(axis.path + "=" + axis.range);
    if (!axis.range.empty()) return loom::failureAt(axis.path, "has values and a range; give one of the two");
    return loom::Axis{axis.path, axis.values};
}

}  // namespace

Result<Study> compare(const std::vector<Scenario>& scenarios, const CompareOptions& options) {
    if (scenarios.empty()) return Error{{}, "scenarios", "there is none to compare on"};
    return watchThreads(options.watcher, [&](WatchedWork& watched) {
        const StudyCall call(scenarios);
        const loom::ComparisonRequest request = loom::withSavedChoices(
            {gridRequestOf(options), wordsOfOption(options.platforms), wordsOfOption(options.systems), options.rankBy},
            call.inputs(), call.caller());
        return loom::comparesSystems(call.inputs().front(), request) ? studyOfSystems(request, options.jobs, call, watched)
                                                                     : studyOfSchedulers(request, options, call, watched);
    });
}

Result<Study> sweep(const Scenario& scenario, const SweepOptions& options) {
    return watchThreads(options.watcher, [&](WatchedWork& watched) -> Result<Study> {
        std::vector<loom::Axis> axes;
        for (const Axis& given : options.vary) {
            loom::Result<loom::Axis> axis = checkedAxis(given);
            if (!axis) return Error{{}, "vary", axis.error().text()};
            axes.push_back(std::move(*axis));
        }
        const StudyCall call({&scenario, 1});
        loom::Result<loom::SweepPlan> plan =
            loom::planSweep(call.inputs().front(), gridRequestOf(options), std::move(axes), call.caller());
        if (!plan) return call.refusal(plan.error());
        const auto terms = loom::readDeadlineTerms(options.deadline, options.price, *plan->base, call.caller());
        if (!terms) return errorOf(terms.error());
        const loom::CurveRequest asked{.labels = options.labels,
                                       .deadline = *terms ? std::optional((*terms)->deadline) : std::nullopt};
        const bool needsTests = !options.rankBy.empty() || !options.labels.empty();
        loom::Status ready = needsTests ? loom::checkCurveRequest(*plan, asked, call.caller()) : loom::Done{};
        if (ready && needsTests) ready = loom::chooseCurveMetric(*plan, options.rankBy, call.caller());
        if (!ready) return errorOf(ready.error());
        const auto results = sweptResults({&*plan, 1}, options.jobs, call, watched);
        if (!results) return results.error();
        const loom::SweepResult& result = results->front();
        loom::warnOfSweptSettings(*plan, result, call.caller());
        const loom::SweepTableOptions shown{.deadline = *terms};
        const loom::Result<loom::MetricCurves> curves = needsTests ? loom::metricCurves(*plan, result, asked) : loom::Error{};
        if (needsTests && !curves) call.caller().warn(curves.error().message());
        loom::ReportValue data = loom::sweepSection(*plan, result, shown).data;
        if (curves) data.merge(loom::curvesSection(*curves).data);
        Study study = studyOfSweeps(data, {{{}, &*plan, &result}}, call, shown);
        if (curves) addTests(study, *curves);
        return study;
    });
}

}  // namespace clusterloom
