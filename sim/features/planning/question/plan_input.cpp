#include "sim/features/planning/question/plan_input.h"

#include <memory>
#include <utility>

#include "core/base/ranges.h"
#include "core/files/runfile/load_scenario.h"
#include "core/io/text/shell_text.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/import_cache.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"

namespace loom {

std::vector<std::string> PlanInput::runWords() const { return {"clusterloom", "run", name.empty() ? "SCENARIO" : name}; }

std::vector<std::string> PlanInput::optionWords(const PlanPoint& point) const {
    std::vector<std::string> words;
    for (const auto& [key, word] : {std::pair("platform", &overrides.platform),
                                    {"system", &overrides.system},
                                    {"scheduler", &overrides.scheduler},
                                    {"network", &overrides.network},
                                    {"compute", &overrides.compute}})
        if (!word->empty() && ranges::count(point, key, &Setting::path) == 0)
            words.insert(words.end(), {std::string("--") + key, *word});
    for (const std::string& word : overrides.assume) words.insert(words.end(), {"--assume", word});
    // Today's size matters to another size only where the nodes differ.
    const bool replacesSize = ranges::any_of(point, isSizeSetting) && !overrides.sets(kClusterAdd) &&
                              ranges::count(point, kClusterAdd, &Setting::path) == 0;
    for (const std::string& word : overrides.settings)
        if (!replacesSize || !isSizeSetting({word.substr(0, word.find('=')), {}})) words.insert(words.end(), {"--set", word});
    return words;
}

Result<ScenarioPtr> underSchedulerOfPlan(const ScenarioPtr& scenario, const ScenarioInput& input, Overrides& overrides) {
    const bool knowsFuture = scenario->file.scheduler == ScenarioFile{}.scheduler && scenario->work.arrives;
    if (!(knowsFuture ? input.letsStudyChoose(overrides) : hasTests(*scenario) && input.leavesSchedulerOpen(overrides)))
        return scenario;
    overrides.scheduler = knowsFuture ? "fifo" : "priority-queue";
    ScenarioFile file = scenario->file;
    useScheduler(file, Spec{overrides.scheduler, {}});
    return resolveScenario(std::move(file), *scenario);
}

Message assumeSurroundingsOfLog(PlanInput& input, std::span<const std::string> vary, const Progress& progress) {
    Overrides& overrides = input.overrides;
    if (const System* system = systemTakenFromLog(input.name, overrides, vary)) {
        overrides.system = system->entry.name;
        return {};
    }
    const bool needsPlatform = overrides.platform.empty() && !overrides.sets("platform");
    const bool needsScheduler = overrides.scheduler.empty() && !overrides.sets("scheduler");
    if (!needsPlatform && !needsScheduler) return {};
    if (!overrides.imports) overrides.imports = std::make_shared<ImportCache>();
    ScenarioInput log{input.name, input.name, loadScenarioFile(input.name, overrides.imports.get())};
    if (!log.followJobLog(overrides, &progress)) return {};
    const auto* builder = std::get_if<Spec>(&log.file->platform);
    if (needsPlatform) overrides.platform = builder != nullptr ? builder->text() : input.name;
    if (needsScheduler) overrides.scheduler = log.file->scheduler.text();
    Messages assumed;
    if (needsPlatform && !overrides.platform.empty())
        assumed.push_back(Message("--platform %1", {shellLine({overrides.platform})}));
    if (needsScheduler && !overrides.scheduler.empty())
        assumed.push_back(Message("--scheduler %1", {shellLine({overrides.scheduler})}));
    return assumed.empty() ? Message()
                           : Message("%1: the log is taken to have run with %2", {input.name, joinSentences(assumed)});
}

bool assumeLeastSize(PlanInput& input, const ScenarioInput& opened) {
    const auto withNodes = [&](std::uint32_t nodes) {
        Overrides overrides = input.overrides;
        overrides.settings.push_back(std::string(kClusterNodes) + "=" + std::to_string(nodes));
        return overrides;
    };
    const auto runsOn = [&](std::uint32_t nodes) {
        std::vector<Spec> schedulers;
        return static_cast<bool>(resolveInput(opened, withNodes(nodes), schedulers, {.warn = [](const Message&) {}}));
    };
    // A failure that the smallest cluster does not have, such as a mistyped size, has another cause.
    std::uint32_t tooFew = 1, enough = 1024;
    if (!opened.file || runsOn(tooFew) || !runsOn(enough)) return false;
    while (enough - tooFew > 1) (runsOn((tooFew + enough) / 2) ? enough : tooFew) = (tooFew + enough) / 2;
    input.overrides = withNodes(enough);
    return input.assumesSize = true;
}

}  // namespace loom
