#include "sim/features/studies/study/sweep_study.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/schedulers/rented/deadline_report.h"
#include "core/features/schedulers/script_calls.h"
#include "core/io/text/lines.h"
#include "core/io/text/shell_text.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/cluster/fold_cores.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/cluster/named_platform.h"
#include "core/scenario/failures/fault_targets.h"
#include "core/scenario/own_system.h"
#include "core/scenario/workload/workload_sources.h"
#include "sim/features/studies/study/spec_lists.h"
#include "sim/features/studies/sweep/unused_settings.h"

namespace loom {

namespace {

ScenarioPtr baseOfSweep(const ScenarioPtr& loaded, bool namesPlatform) {
    if (!namesPlatform || ownSystemOf(loaded->file.workload) == nullptr) return loaded;
    auto base = std::make_shared<Scenario>(*loaded);
    pinNamedPlatform(base->file);
    return base;
}

void nameKeptNodes(const Scenario& base, const Axis& axis, const Caller& caller) {
    constexpr std::size_t kMostNamedSizes = 4;
    if (!isSizeSetting({axis.path, {}})) return;
    const ScenarioVariation variation(base.file);
    std::vector<std::pair<std::uint32_t, Message>> sizes;
    bool movesFailures = false;
    for (const std::string& value : std::span(axis.values).first(std::min(axis.values.size(), kMostNamedSizes))) {
        const Setting size{axis.path, value};
        const Result<ScenarioFile> file = variation.with({&size, 1});
        if (!file) continue;
        sizes.emplace_back(static_cast<std::uint32_t>(*parseQuantity(value, Dimension::number)),
                           keptNodesPhrase(*base.platform, *file));
        movesFailures = movesFailures || file->failures.crashes != base.file.failures.crashes;
    }
    if (movesFailures)
        caller.warn(Message("a smaller size lacks what a failure names, so it happens to other nodes or is left out"));
    if (const Message kept = keptNodesSentence(sizes); !kept.empty())
        caller.warn(Message("the nodes differ, and a smaller size keeps the first. %1", {kept}));
}

bool sweepVaries(const SweepPlan& plan, const std::string& path) { return ranges::count(plan.axes, path, &Axis::path) > 0; }

}  // namespace

Result<SweepPlan> planSweep(ScenarioInput input, GridRequest request, std::vector<Axis> axes, const Caller& caller) {
    if (axes.empty() && input.file && input.file->question) {
        const ScenarioQuestion& question = *input.file->question;
        if (const Result<std::string> found = ScenarioVariation(*input.file).valueAt(question.slider); !found)
            return failureAt("question.slider", found.error().cause).in(input.path);
        axes.push_back({question.slider, question.values});
        for (const std::string& name : question.metrics)
            if (name != "makespan" && ranges::count(request.measures, name) == 0) request.measures.push_back(name);
    }
    Overrides& given = request.overrides;
    // A single one takes the place of the scenario's, so that an axis reaches its parameters.
    for (const auto& [list, own] : {std::pair(&request.schedulers, &given.scheduler), {&request.networks, &given.network}})
        if (list->size() == 1 && list->front() != "all") *own = std::exchange(*list, {}).front();
    Result<std::vector<Spec>> schedulers = schedulerList(request.schedulers, caller);
    if (!schedulers) return schedulers.error();
    given.variesCores = ranges::any_of(axes, isCoresAxis);
    given.besideSystems = ranges::any_of(axes, [](const Axis& axis) { return axis.path == "system"; });
    const bool namesPlatform = input.named.platform || !given.platform.empty() || given.sets("platform") || given.sets("cluster");
    Messages unused;
    const Result<ScenarioPtr> scenario =
        resolveInput(std::move(input), given, *schedulers, holdingUnusedSettings(caller, unused));
    if (!scenario) return scenario.error();
    for (const Axis& axis : axes) {
        warnOfNarrowNodes((*scenario)->file, axis, caller);
        if (ranges::count(axes, kClusterAdd, &Axis::path) == 0) nameKeptNodes(**scenario, axis, caller);
    }
    Result<std::vector<Spec>> networks = networkList(request.networks, caller);
    if (!networks) return networks.error();
    SweepPlan plan{baseOfSweep(*scenario, namesPlatform),
                   std::move(axes),
                   std::move(*schedulers),
                   std::move(*networks),
                   request.repeat,
                   std::move(request.measures)};
    // A system that is set takes the default network for one that nobody chose.
    if (given.besideSystems && plan.networks.empty() && plan.base->file.network == ScenarioFile{}.network &&
        ranges::none_of(plan.axes, [](const Axis& axis) { return axis.path.starts_with("network"); }))
        plan.networks = {plan.base->file.network};
    warnOfSettingsUnusedThroughout(std::move(unused), plan, caller);
    warnOfListedScripts(plan, caller);
    warnOfSavedQuestion(plan, !given.scheduler.empty(), caller);
    return plan;
}

Result<std::optional<DeadlineTerms>> readDeadlineTerms(const std::string& deadline, const std::string& price,
                                                       const Scenario& scenario, const Caller& caller) {
    if (deadline.empty() && !price.empty()) return caller.blame("price", Message("needs a deadline"));
    if (deadline.empty()) return std::optional<DeadlineTerms>();
    if (hasNoTasks(scenario.file)) return caller.blame("deadline", Message("applies to tasks, and the scenario has none"));
    const Result<double> time = parseQuantity(deadline, Dimension::time);
    if (!time) return caller.blame("deadline", time.error().message());
    if (finiteNumber(std::string_view(deadline)))
        caller.warn(
            Message("%1 %2 has no unit and counts as seconds; write %2s, %2min or %2h", {caller.option("deadline"), deadline}));
    if (price.empty()) return std::optional(DeadlineTerms{*time});
    const Result<double> money = parseQuantity(price, Dimension::number);
    if (!money) return caller.blame("price", money.error().message());
    if (!currencyOf(scenario).empty())
        return caller.blame("price", Message("the scenario has prices, which say what a run costs; leave it out, or add %1 none",
                                             {caller.option("prices")}));
    return std::optional(DeadlineTerms{*time, *money});
}

DeadlineFigures deadlineFiguresOf(const SweepRow& row, const DeadlineTerms& terms) {
    return deadlineFigures(row.everyMakespan, terms.deadline, row.nodes * terms.price.value_or(0));
}

bool isCoresAxis(const Axis& axis) { return axis.path == "cluster.cores" || axis.path == "platform.cores"; }

void warnOfNarrowNodes(const ScenarioFile& base, const Axis& axis, const Caller& caller) {
    const bool isOfSize = isCoresAxis(axis) || isSizeSetting({axis.path, {}}) || axis.path == "platform.nodes";
    if (!isOfSize || !hasWorkloadSource<FileReference>(base)) return;
    const auto cores = [](const std::string& value) { return finiteNumber(std::string_view(value)).value_or(0); };
    const Setting fewest{axis.path, *std::ranges::min_element(axis.values, {}, cores)};
    const Result<ScenarioFile> file = ScenarioVariation(base).with({&fewest, 1});
    if (const Result<ScenarioPtr> scenario = file ? resolveScenario(*file) : file.error())
        for (const Message& warning : (*scenario)->warnings)
            if (isCoresAxis(axis) ? tellsOfNarrowNodes(warning) : tellsOfMissingCores(warning) && !tellsOfNarrowNodes(warning))
                caller.warn(Message("%1: %2", {settingsText({&fewest, 1}), warning}));
}

void warnOfListedScripts(const SweepPlan& plan, const Caller& caller) {
    for (const Spec& scheduler : plan.schedulers)
        if (scheduler.name != plan.base->file.scheduler.name)
            for (const Message& warning : warningsOfScheduler(scheduler, plan.base->file.baseFolder)) caller.warn(warning);
}

void warnOfSavedQuestion(const SweepPlan& plan, bool schedulerGiven, const Caller& caller) {
    const ScenarioFile& file = plan.base->file;
    if (file.plan.empty()) return;
    const Result<ClusterMeasures> own = measureCluster(file);
    if (!own) return;
    std::vector<std::string> missing;
    const auto saved = [&](const char* key, Dimension dimension, double otherwise) {
        if (!file.plan.contains(key)) return otherwise;
        const Result<double> value = parseQuantity(file.plan.at(key), dimension);
        return value ? *value : otherwise;
    };
    const auto compare = [&](const char* key, const std::string& path, Dimension dimension, double used) {
        const std::string ofPlatform = "platform" + path.substr(path.find('.'));
        if (formatNumber(saved(key, dimension, used), 12) == formatNumber(used, 12)) return;
        if (!sweepVaries(plan, path) && !sweepVaries(plan, ofPlatform))
            missing.insert(missing.end(), {caller.option("vary"), path + "=" + file.plan.at(key)});
    };
    // As in the window, a number of the platform on an axis takes the place of size and links.
    if (ranges::none_of(plan.axes, [](const Axis& axis) { return axis.path.starts_with("platform."); })) {
        compare("nodes", kClusterNodes, Dimension::number, own->nodes);
        compare("link", kClusterBandwidth, Dimension::bandwidth, own->bandwidth);
    }
    compare("cores", kClusterCores, Dimension::number, own->cores);
    compare("memory", kClusterMemory, Dimension::memory, own->memory);
    compare("mttf", kClusterMttf, Dimension::time, own->mttf);
    if (saved("mttf", Dimension::time, own->mttf) > 0 || sweepVaries(plan, kClusterMttf))
        compare("mttr", kClusterMttr, Dimension::time, own->mttr);
    if (const auto scheduler = file.plan.find("scheduler");
        scheduler != file.plan.end() && !scheduler->second.empty() && !schedulerGiven && plan.schedulers.empty())
        missing.insert(missing.end(), {caller.option("schedulers"), scheduler->second});
    if (!missing.empty())
        caller.warn(Message("the question saved under 'plan' is not applied; it has %1; 'clusterloom plan' asks it again",
                            {shellLine(missing)}));
}

static void warnOfUnusedBudget(const SweepPlan& plan, const SweepRow& row, const Caller& caller) {
    if (!plan.base->file.plan.contains("budget") && !sweepVaries(plan, "plan.budget")) return;
    Result<ScenarioFile> file = ScenarioVariation(plan.base->file).with(row.settings);
    const Result<ScenarioPtr> scenario = file ? resolveScenario(std::move(*file), *plan.base) : file.error();
    if (const Message unused = scenario ? unusedBudgetWarning(**scenario) : Message(); !unused.empty()) caller.warn(unused);
}

void warnOfSweptSettings(const SweepPlan& plan, const SweepResult& result, const Caller& caller) {
    const auto isOfWorkload = [](const Axis& axis) {
        return axis.path.starts_with("workload.") && !axis.path.ends_with("instances");
    };
    if (plan.base->system && ranges::all_of(plan.axes, isOfWorkload) && !result.rows.empty())
        if (const auto [fewest, most] = std::ranges::minmax(result.rows, {}, &SweepRow::nodes);
            fewest.nodes > 0 && most.nodes > fewest.nodes)
            caller.warn(Message("the default cluster follows the workload, so the rows have %1 to %2 nodes; %3 keeps one size",
                                {fewest.nodes, most.nodes, caller.option("platform")}));
    if (!result.rows.empty()) warnOfUnusedBudget(plan, result.rows.back(), caller);
    if (result.rows.empty() || sweepVaries(plan, kClusterMttr)) return;
    const auto failed = ranges::find_if(result.rows, [](const SweepRow& row) { return !row.failure.empty(); });
    if (failed == result.rows.end() && !sweepVaries(plan, kClusterMttf)) return;
    const SweepRow& row = failed == result.rows.end() ? result.rows.back() : *failed;
    const Result<ScenarioFile> file = ScenarioVariation(plan.base->file).with(row.settings);
    if (!file) return;
    const auto everyNode = ranges::find_if(file->failures.random, isOfEveryNode);
    if (everyNode != file->failures.random.end() && everyNode->meanTimeToRepair == 0)
        caller.warn(
            Message("nodes that fail never come back, because no time to repair is given; add one, as %1 cluster.mttr=30min",
                    {caller.option("vary")}));
}

}  // namespace loom
