#include "sim/features/studies/study/unused_settings.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "sim/features/studies/sweep/grid.h"

namespace loom {

// A scenario's warning is the last argument, after the name of its file.
Caller holdingUnusedSettings(const Caller& caller, Messages& held) {
    return {caller.isCommandLine, [&caller, &held](const Message& warning) {
                if (warning.arguments().empty() || warning.arguments().back().tag() != MessageTag::unusedSetting)
                    caller.warn(warning);
                else
                    held.push_back(warning);
            }};
}

void warnOfSettingsUnusedThroughout(Messages held, const SweepPlan& plan, const Caller& caller) {
    if (held.empty()) return;
    constexpr std::size_t kMaxSampledPoints = 64;
    const Progress progress;
    const Result<SweepGrid> grid = SweepGrid::of(plan, progress);
    const std::size_t samples = grid ? std::min(grid->points(), kMaxSampledPoints) : 0;
    for (std::size_t i = 0; i < samples && !held.empty(); ++i) {
        const Result<ScenarioFile> file = grid->file(grid->row(i == 0 ? 0 : i * (grid->points() - 1) / (samples - 1)), 0);
        if (!file) continue;
        // A scenario that shares its workload but not its platform lacks the workload's warnings.
        const Result<ScenarioPtr> point = plan.axes.empty() ? resolveScenario(*file, *plan.base) : resolveScenario(*file);
        if (!point) continue;
        std::erase_if(held, [&](const Message& each) { return ranges::count((*point)->warnings, each.arguments().back()) == 0; });
    }
    for (const Message& warning : held) caller.warn(warning);
}

}  // namespace loom
