#include "sim/features/studies/sweep/unused_settings.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "core/base/ranges.h"
#include "sim/features/studies/sweep/grid.h"

namespace loom {

namespace {

// The warning itself, or its last argument after the name of a file. Null if it is of another kind.
const Message* unusedSettingIn(const Message& warning) {
    if (warning.tag() == MessageTag::unusedSetting) return &warning;
    const bool isNamed = !warning.arguments().empty() && warning.arguments().back().tag() == MessageTag::unusedSetting;
    return isNamed ? &warning.arguments().back() : nullptr;
}

// The last of several arguments tells the cause, which may differ between the points.
bool isOfSameSetting(const Message& a, const Message& b) {
    const Messages &ofA = a.arguments(), &ofB = b.arguments();
    if (ofA.size() < 2 || ofA.size() != ofB.size()) return a == b;
    return std::string_view(a.pattern().english) == b.pattern().english && std::equal(ofA.begin(), ofA.end() - 1, ofB.begin());
}

}  // namespace

Caller holdingUnusedSettings(const Caller& caller, Messages& held) {
    return {caller.isCommandLine, [&caller, &held](const Message& warning) {
                if (unusedSettingIn(warning) == nullptr)
                    caller.warn(warning);
                else
                    held.push_back(warning);
            }};
}

Messages withoutUsedSettings(Messages warnings, std::size_t points,
                             const Function<Result<ScenarioPtr>(std::size_t)>& scenarioAt) {
    constexpr std::size_t kMaxSampledPoints = 64;
    const std::size_t samples = std::min(points, kMaxSampledPoints);
    for (std::size_t i = 0; i < samples && ranges::any_of(warnings, unusedSettingIn); ++i) {
        const Result<ScenarioPtr> point = scenarioAt(i == 0 ? 0 : i * (points - 1) / (samples - 1));
        if (!point) continue;
        std::erase_if(warnings, [&](const Message& each) {
            const Message* unused = unusedSettingIn(each);
            return unused != nullptr &&
                   ranges::none_of((*point)->warnings, [&](const Message& other) { return isOfSameSetting(*unused, other); });
        });
    }
    return warnings;
}

void warnOfSettingsUnusedThroughout(Messages held, const SweepPlan& plan, const Caller& caller) {
    if (held.empty() && plan.axes.empty()) return;
    const Progress progress;
    const Result<SweepGrid> grid = SweepGrid::of(plan, progress);
    const auto scenarioAt = [&](std::size_t point) -> Result<ScenarioPtr> {
        const Result<ScenarioFile> file = grid->file(grid->row(point), 0);
        if (!file) return file.error();
        // A scenario that shares its workload but not its platform lacks the workload's warnings.
        return plan.axes.empty() ? resolveScenario(*file, *plan.base) : resolveScenario(*file);
    };
    // A setting that only an axis gives is not in the base.
    if (const Result<ScenarioPtr> first = grid && !plan.axes.empty() ? scenarioAt(0) : Error{})
        for (const Message& warning : (*first)->warnings)
            if (warning.tag() == MessageTag::unusedSetting &&
                ranges::none_of(held, [&](const Message& each) { return isOfSameSetting(*unusedSettingIn(each), warning); }))
                held.push_back(warning);
    for (const Message& warning : withoutUsedSettings(std::move(held), grid ? grid->points() : 0, scenarioAt))
        caller.warn(warning);
}

}  // namespace loom
