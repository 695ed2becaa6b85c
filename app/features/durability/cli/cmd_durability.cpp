// `clusterloom durability`: how likely it is that stored data is lost.
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/cli/common/arguments.h"
#include "app/cli/common/input.h"
#include "app/cli/common/output.h"
#include "app/cli/common/watched.h"
#include "app/cli/scenario_options.h"
#include "app/features/durability/cli/commands.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/durability/durability_report.h"
#include "core/features/durability/scenario_durability.h"

namespace loom::cli {

namespace {

constexpr std::size_t kMaxComparedLayouts = 64;

struct DurabilityOptions {
    std::string input;
    Overrides overrides;
    std::map<std::string, std::string> keys;  // values by parameter of durabilityEntry(); empty if not given
    std::vector<std::string> layouts, placements;
    bool json = false;
};

// Some keys of a scenario hold only together: the two of its event, and the number and size of its blocks.
void makeWayForOptions(Spec& known, const Spec& given) {
    if (given.find("lose-nodes") != nullptr || given.find("lose-racks") != nullptr)
        ranges::erase_if(known.arguments, [](const auto& argument) { return argument.first.starts_with("lose-"); });
    const std::string *blocks = known.find("blocks"), *block = known.find("block");
    if (given.find("block") == nullptr || blocks == nullptr || block == nullptr) return;
    const Result<double> count = parseQuantity(*blocks, Dimension::number), size = parseQuantity(*block, Dimension::bytes);
    if (count && size) setDurabilityKey(known, "data", formatNumber(*count * *size, 12));
}

Result<ScenarioDurability> durabilityKeysOf(const DurabilityOptions& options) {
    ScenarioDurability known;
    if (!options.input.empty()) {
        const Result<ScenarioPtr> scenario = loadScenario(options.input, options.overrides);
        if (!scenario) return scenario.error();
        known = scenarioDurability(**scenario);
    } else if (!options.overrides.settings.empty()) {
        return failure("--set changes a scenario, and none is given");
    }
    Spec given{durabilityEntry().name, {}};
    for (const auto& [key, value] : options.keys)
        if (!value.empty()) given.set(key, value);
    if (const Status checked = checkDurabilityKeys(given); !checked) return checked.error();
    makeWayForOptions(known.keys, given);
    for (const auto& [key, value] : given.arguments) setDurabilityKey(known.keys, key, value);
    return known;
}

// Combines each layout that names no placement with each placement.
Result<std::vector<DataLayout>> layoutsToCompare(const DurabilityOptions& options, const DurabilityQuestion& question,
                                                 const std::optional<DataLayout>& own) {
    if (options.layouts.empty() && options.placements.empty()) return usualDataLayouts(question, own);
    const DataLayout usual = own.value_or(DataLayout{});
    std::vector<DataLayout> layouts;
    for (const std::string& text : options.layouts.empty() ? std::vector{usual.unitsText()} : options.layouts)
        for (const std::string& word : options.placements.empty() ? std::vector{usual.placement.text()} : options.placements) {
            const Result<Spec> placement = parseOption("--placement", word);
            if (!placement) return placement.error();
            Result<DataLayout> layout = parseDataLayout(text, *placement);
            if (!layout) return layout.error();
            if (ranges::find(layouts, *layout) == layouts.end()) layouts.push_back(std::move(*layout));
            if (layouts.size() > kMaxComparedLayouts) return failure("at most %1 layouts are compared", {kMaxComparedLayouts});
        }
    return layouts;
}

Result<std::vector<DurabilityAnswer>> assessLayouts(const DurabilityQuestion& question, const std::vector<DataLayout>& layouts,
                                                    Progress& progress) {
    for (const DataLayout& layout : layouts)
        if (const Result<BlockPlacer> placer = placerOfLayout(question, layout); !placer) return placer.error();
    const Watched watched(progress, "placing blocks and failing nodes");
    progress.begin(layouts.size());
    std::vector<DurabilityAnswer> answers;
    for (const DataLayout& layout : layouts) {
        Result<DurabilityAnswer> answer = assessLayout(question, layout, &progress);
        if (!answer) return answer.error();
        answers.push_back(std::move(*answer));
        progress.add(1);
    }
    return answers;
}

int runDurability(const DurabilityOptions& options) {
    const Result<ScenarioDurability> known = durabilityKeysOf(options);
    if (!known) return reportError(known.error());
    const Result<DurabilityQuestion> question = readDurabilityQuestion(known->keys, known->rackOfNode);
    if (!question) return reportError(question.error());
    const Result<std::vector<DataLayout>> layouts = layoutsToCompare(options, *question, known->layout);
    if (!layouts) return reportError(layouts.error());
    Progress progress;
    const Result<std::vector<DurabilityAnswer>> answers = assessLayouts(*question, *layouts, progress);
    if (!answers) return reportError(answers.error(), progress.cancelled() ? kRunFailed : kBadInput);
    printReport(durabilityReport({*question, *answers, known->notes}), options.json);
    return kDone;
}

}  // namespace

CommandAction declareDurability(CLI::App& command) {
    static DurabilityOptions options;
    command.add_option("INPUT", options.input, "a scenario whose cluster, storage and failures fill in the options")
        ->transform(inputFile());
    addList(command, "--layout,--replicas", options.layouts,
            "a number of replicas or an erasure code, with or without a placement: 3, 6+3, 3@random; repeatable (default: the "
            "usual ones)");
    addList(command, "--placement", options.placements,
            "rack (default), spread, random, window[size=11] or copysets[scatter=10]; repeatable");
    for (const ParamDef& param : durabilityEntry().params) {
        std::string& value = options.keys[param.name];
        if (param.type == ParamType::boolean)
            command.add_flag_callback(
                "--" + param.name, [&value] { value = "true"; }, param.help);
        else
            command
                .add_option("--" + param.name, value,
                            param.help + (param.defaultValue.empty() ? "" : " (default: " + param.defaultValue + ")"))
                ->check(notEmpty());
    }
    addSettings(command, options.overrides);
    addJson(command, options.json);
    return [](const CLI::App&) { return runDurability(options); };
}

}  // namespace loom::cli
