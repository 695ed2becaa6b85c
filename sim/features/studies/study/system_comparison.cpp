#include "sim/features/studies/study/system_comparison.h"

#include <algorithm>
#include <array>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/studies/rival_faults.h"
#include "core/io/report/write_data.h"
#include "core/results/measures/measures.h"
#include "core/scenario/own_system.h"
#include "core/systems/system.h"
#include "core/systems/system_figures.h"
#include "sim/features/studies/study/spec_lists.h"
#include "sim/features/studies/study/sweep_table.h"

namespace loom {

namespace {

// Metrics that rows without key metrics have, with their headings. The parts of the path add up to the makespan.
constexpr std::array<std::pair<const char*, const char*>, 6> kSystemColumns{{{"pathComputing", "computing"},
                                                                             {"pathMoving", "moving"},
                                                                             {"pathWaiting", "waiting"},
                                                                             {"pathRecovering", "recovering"},
                                                                             {"pathWasted", "wasted"},
                                                                             {"bytesMoved", "over links"}}};

// The system with each choice of its varied parameter.
std::vector<std::string> everyVariant(const System& row, Spec system) {
    std::vector<std::string> systems;
    if (row.variants != nullptr) {
        for (const Spec& variant : row.variants(system)) systems.push_back(variant.text());
        return systems;
    }
    for (const std::string& choice : ranges::find(row.entry.params, row.variedParameter, &ParamDef::name)->choices) {
        system.set(row.variedParameter, choice);
        systems.push_back(system.text());
    }
    return systems;
}

std::vector<std::string> everySystemFor(const Result<ScenarioFile>& file) {
    const char* own = file ? leadingSystemOf(*file) : nullptr;
    if (const System* row = own != nullptr ? findSystem(own) : nullptr; row != nullptr && row->variesByDefault)
        return everyVariant(*row, file->system.value_or(Spec{own, {}}));
    std::vector<Spec> systems;
    for (const std::string& name : systemsLike(own != nullptr ? own : ""))  // the scenario's own keeps its parameters
        systems.push_back(file && file->system && file->system->name == name ? *file->system : Spec{name, {}});
    removeUnequalFaults(systems);
    std::vector<std::string> texts(systems.size());
    std::ranges::transform(systems, texts.begin(), &Spec::text);
    return texts;
}

// A system's variants start from its settings, which must then not be made again. So they are taken from the overrides.
Result<ScenarioInput> withSettingsOfSystem(ScenarioInput input, Overrides& overrides, const Caller& caller) {
    const System* row = input.file && input.file->system ? findSystem(input.file->system->name) : nullptr;
    if (row == nullptr || row->variants == nullptr) return input;
    Overrides own{.settings = overrides.settings};
    ranges::erase_if(own.settings, [](const std::string& word) { return !word.starts_with("system"); });
    ranges::erase_if(overrides.settings, [](const std::string& word) { return word.starts_with("system"); });
    if (!overrides.system.empty()) own.settings.insert(own.settings.begin(), "system=" + overrides.system);
    if (const Status set = applySettings(own, *input.file, caller); !set) return set.error();
    return input;
}

Result<std::vector<SystemEntrant>> systemEntrants(const ScenarioInput& input, const ComparisonRequest& request,
                                                  const Caller& caller) {
    const bool all = request.systems.empty() || request.systems == std::vector<std::string>{"all"};
    std::vector<SystemEntrant> entrants;
    for (const std::string& text : all ? everySystemFor(input.file) : request.systems) {
        Result<Spec> spec = parseSpec(text);
        if (spec) spec = asRegistered(*spec, systemEntries(), Message("system"));
        if (!spec) return caller.blame("systems", spec.error().cause);
        entrants.push_back({spec->text(), spec->text(), {}});
    }
    const Result<std::vector<Spec>> schedulers = schedulerList(request.grid.schedulers, caller);
    if (!schedulers) return schedulers.error();
    for (const Spec& scheduler : *schedulers) entrants.push_back({"scheduler " + scheduler.text(), {}, scheduler.text()});
    return entrants;
}

// The key metrics of any entrant, or else the parts of the critical path; then those asked for.
std::vector<ComparedMeasure> comparedMeasures(const std::vector<SweepPlan>& sweeps, const std::vector<std::string>& asked) {
    std::vector<ComparedMeasure> all;
    const auto add = [&](const std::string& name, const std::string& title) {
        if (ranges::count(all, name, &ComparedMeasure::name) == 0) all.push_back({name, title});
    };
    for (const SweepPlan& each : sweeps)
        for (const std::string& name : keyMeasures(*each.base))
            add(name, systemFigureTitle(*each.base->system->system, name.substr(name.find('.') + 1)).english());
    if (all.empty())
        for (const auto& [name, title] : kSystemColumns) add(name, title);
    for (const std::string& name : asked) add(name, name);
    return all;
}

}  // namespace

bool comparesSystems(const ScenarioInput& first, const ComparisonRequest& request) {
    if (!request.systems.empty()) return true;
    return request.grid.schedulers.empty() && first.file &&
           (first.file->system || employsPeople(ownFamilyOf(first.file->workload)));
}

Result<SystemComparison> planSystemComparison(const std::vector<ScenarioInput>& inputs, const ComparisonRequest& request,
                                              const Caller& caller) {
    if (inputs.size() > 1) return failure("systems are compared on one input; compare the inputs one after the other");
    for (const auto& [key, values] : {std::pair("platform", &request.platforms), {"network", &request.grid.networks}})
        if (values->size() > 1)
            return failure("systems are compared on one %1; 'sweep' compares several with %2 '%1=%3'",
                           {key, caller.option("vary"), joinTexts(*values, ",")});
    Overrides overrides = request.grid.overrides;
    const Result<ScenarioInput> own =
        request.systems.empty() ? withSettingsOfSystem(inputs.front(), overrides, caller) : inputs.front();
    const Result<std::vector<SystemEntrant>> entrants = own ? systemEntrants(*own, request, caller) : own.error();
    if (!entrants) return entrants.error();
    if (!request.platforms.empty()) overrides.platform = request.platforms.front();
    if (!request.grid.networks.empty()) overrides.network = request.grid.networks.front();
    overrides.besideSystems = true;
    SystemComparison plan;
    Error firstRefusal;
    for (const SystemEntrant& entrant : *entrants) {
        overrides.system = entrant.system;
        overrides.scheduler = entrant.scheduler;
        std::vector<Spec> none;
        if (const Result<ScenarioPtr> scenario = resolveInput(inputs.front(), overrides, none, caller)) {
            plan.entrants.push_back(entrant);
            plan.sweeps.push_back({*scenario, {}, {}, {}, request.grid.repeat});
        } else {
            if (plan.refused.empty()) firstRefusal = scenario.error();
            plan.refused.emplace_back(entrant.name, scenario.error().cause);
        }
    }
    if (plan.sweeps.empty()) return firstRefusal;
    std::vector<const ScenarioFile*> rivals;
    rivals.reserve(plan.sweeps.size());
    for (const SweepPlan& each : plan.sweeps) rivals.push_back(&each.base->file);
    plan.unequalFailures = unequalFailuresSentence(rivals);
    plan.omittedFaults = omittedFaultsSentence(*inputs.front().file, rivals);
    plan.measures = comparedMeasures(plan.sweeps, request.grid.measures);
    for (SweepPlan& each : plan.sweeps)
        for (const ComparedMeasure& measure : plan.measures) each.measures.push_back(measure.name);
    if (const Status chosen = chooseRankMetric(plan.sweeps, request, caller); !chosen) return chosen.error();
    if (const std::string& name = plan.sweeps.front().rankBy;
        name != kMakespanMetric && ranges::count(plan.measures, name, &ComparedMeasure::name) == 0)
        plan.measures.push_back({name, name});
    return plan;
}

void warnOfRefused(const SystemComparison& plan, const Caller& caller) {
    for (const auto& [name, cause] : plan.refused) caller.warn(Message("%1 is left out: %2", {name, cause}));
    if (const SystemPlan* only = plan.sweeps.front().base->system.get();
        plan.entrants.size() == 1 && plan.refused.empty() && only != nullptr && only->system->variants != nullptr)
        caller.warn(
            Message("only one system is named, so nothing is ranked; to rank its variants, give it as %1 'system=%2' instead",
                    {caller.option("set"), plan.entrants.front().system}));
}

ReportValue systemComparisonData(const SystemComparison& plan, const std::vector<SweepResult>& results, bool times) {
    ReportValue rows = ReportValue::list(), refused = ReportValue::object();
    for (std::size_t i = 0; i < results.size(); ++i)
        appendTableRows(sweepTable(plan.sweeps[i], results[i], {times}),
                        ReportValue::object({{"system", plan.entrants[i].system}}), rows);
    for (const auto& [name, cause] : plan.refused) refused[name] = cause;
    const ScenarioFile& file = plan.sweeps.front().base->file;
    return ReportValue::object({{"scenario", file.name}, {"seed", file.seed}, {"rows", rows}, {"refused", refused}});
}

}  // namespace loom
