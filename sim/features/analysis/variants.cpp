#include "sim/features/analysis/variants.h"

#include "core/base/ranges.h"
#include "core/scenario/cluster/fold_cores.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "sim/features/planning/search/run_cache.h"
#include "sim/parallel/threads.h"

namespace loom {

std::optional<AnalysisVariants::Outcome> AnalysisVariants::outcomeOf(const RunMeasures& measures) const {
    const Result<MeasureValue> time = measures.value(metric_), makespan = measures.value("makespan");
    if (!measures.run().complete() || !time || !makespan) return std::nullopt;
    Outcome outcome{time->value, makespan->value, std::nullopt};
    if (!base_.file.billing.prices.empty())
        if (const Result<MeasureValue> cost = measures.value("cost")) outcome.cost = cost->value;
    return outcome;
}

Result<ScenarioPtr> AnalysisVariants::resolve(const std::vector<Setting>& settings) const {
    Result<ScenarioFile> file = variation_.with(settings);
    return file ? resolveScenario(std::move(*file), &base_, imports_) : file.error();
}

RunPtr AnalysisVariants::recordedRun(const std::vector<Setting>& settings) const {
    const Result<ScenarioPtr> scenario = resolve(settings);
    RunControl control;
    control.progress.isPartOf(progress_);
    const Result<MeasuredRun> run =
        scenario ? simulateMeasured(*scenario, control, RecordDetail::full, Baseline::skipped) : scenario.error();
    return run && run->run->complete() ? run->run : nullptr;
}

std::optional<AnalysisVariants::Outcome> AnalysisVariants::simulateOne(const Variant& variant) const {
    Result<ScenarioPtr> scenario = resolve(variant.settings);
    if (!scenario) return std::nullopt;
    // An imported task that is too wide would run on fewer cores in the same time.
    if (ranges::any_of((*scenario)->warnings, tellsOfMissingCores) && ranges::none_of(base_.warnings, tellsOfMissingCores))
        return std::nullopt;
    if (!lostPartitionOf(**scenario, *base_.platform).empty()) return std::nullopt;
    if (variant.dropsAssumedDependencies) *scenario = withoutAssumedDependencies(**scenario);
    if (*scenario == nullptr) return std::nullopt;
    RunControl control;
    control.progress.isPartOf(progress_);
    const RecordDetail detail = base_.file.billing.prices.empty() ? RecordDetail::none : detailToMeasure(**scenario, "cost");
    const Result<MeasuredRun> run = simulateMeasured(*scenario, control, detail, Baseline::skipped);
    std::optional<Outcome> outcome = run ? outcomeOf(run->measures) : std::nullopt;
    if (!outcome) return outcome;
    outcome->keptNodes = keptNodesPhrase(*base_.platform, (*scenario)->file);
    outcome->movesFailures = (*scenario)->file.failures.crashes != base_.file.failures.crashes;
    return outcome;
}

Result<std::vector<std::optional<AnalysisVariants::Outcome>>> AnalysisVariants::simulate(
    const std::vector<Variant>& variants) const {
    const auto keyOf = [](const Variant& each) { return std::pair(settingsText(each.settings), each.dropsAssumedDependencies); };
    std::vector<std::optional<Outcome>> outcomes(variants.size());
    Progress counted;
    counted.isPartOf(progress_);
    const RunSimulator simulator = [&](std::size_t index) {
        const auto known = known_.find(keyOf(variants[index]));
        outcomes[index] = known != known_.end() ? known->second : simulateOne(variants[index]);
        return true;
    };
    if (const Status done = simulateOnThreads(
            threads_, variants.size(), [&] { return RunSimulator(simulator); }, counted);
        !done)
        return done.error();
    if (progress_.cancelled()) return failure("interrupted");
    for (std::size_t i = 0; i < variants.size(); ++i) known_.emplace(keyOf(variants[i]), outcomes[i]);
    return outcomes;
}

}  // namespace loom
