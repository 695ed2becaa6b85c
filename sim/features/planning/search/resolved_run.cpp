#include "sim/features/planning/search/resolved_run.h"

#include <memory>
#include <utility>

#include "core/base/ranges.h"
#include "core/model/graph/graph_builder.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/planning/subject/log_subject.h"

namespace loom {

namespace {

// The same independent jobs, `load` times as densely.
Result<ScenarioPtr> withDenserArrivals(const Scenario& scenario, double load) {
    GraphBuilder builder;
    builder.reserve(scenario.graph->taskCount(), 0);
    for (std::size_t task = 0; task < scenario.graph->taskCount(); ++task) {
        TaskAttributes job = attributesOf(*scenario.graph, TaskId(task));
        job.release /= load;
        builder.addTask(job);
    }
    Result<TaskGraph> graph = builder.build();
    if (!graph) return graph.error();
    return ScenarioPtr(withGraph(scenario, std::move(*graph)));
}

ScenarioChange changeOfSetting(const Setting& setting) {
    return firstAnswer(simFeatures(), &SimFeature::changeOfPath, setting.path);
}

}  // namespace

Result<ResolvedRun> resolvedRun(const PlanSubject& subject, PlanPoint point, std::size_t run, PreviousRun& previous) {
    const auto load = ranges::find(point, kPlanArrivals, &Setting::path);
    const double density = load == point.end() ? 1 : settingNumber(load->value);
    if (load != point.end()) point.erase(load);
    const auto isAssumed = [](const Setting& setting) { return changeOfSetting(setting) != nullptr; };
    const auto found = ranges::find_if(point, isAssumed);
    const std::optional<Setting> assumed = found == point.end() ? std::nullopt : std::optional(*found);
    ranges::erase_if(point, isAssumed);
    if (std::string text = settingsText(point); previous.point != text) {
        Result<ScenarioFile> first = scenarioOfRun(subject, std::move(point), 0);
        if (!first) return first.error();
        previous.point = std::move(text);
        previous.file = std::move(*first);
    }
    ScenarioFile file = previous.file;
    file.seed += run;
    ScenarioPtr& last = previous.scenario;
    Result<ScenarioPtr> scenario = resolveScenario(std::move(file), run == 0 ? nullptr : last.get(), *subject.imports);
    if (!scenario) return scenario.error();
    last = *scenario;
    if (assumed)
        scenario = changeOfSetting(*assumed)(last, *assumed);
    else if (density != 1)
        scenario = withDenserArrivals(*last, density);
    if (!scenario) return scenario.error();
    return ResolvedRun{*scenario, *scenario == last};
}

}  // namespace loom
