#include "app/session/studio/failure_variants.h"

#include <cassert>
#include <memory>
#include <utility>

#include "core/base/ranges.h"
#include "core/scenario/scheduler_choice.h"
#include "core/schedule/scheduler.h"

namespace loom {

Model modelWithFailures(const Model& model, const FailurePlan& plan, const RunList& runs) {
    auto file = std::make_shared<ScenarioFile>(*model.file);
    file->failures = plan;
    // A script may have changed between two runs of equal files.
    if (ranges::any_of(schedulersInUse(*file), namesScript)) return {std::move(file), model.whatIf};
    for (const RunEntry& entry : runs.entries()) {
        const Model& known = entry.model;
        if (known.whatIf == model.whatIf && known.file->failures == file->failures && *known.file == *file) return known;
    }
    return {std::move(file), model.whatIf};
}

Model modelWithoutCrashes(const Model& model, std::size_t first, std::size_t count, const RunList& runs) {
    FailurePlan plan = model.file->failures;
    assert(first + count <= plan.crashes.size());
    const auto begin = plan.crashes.begin() + static_cast<std::ptrdiff_t>(first);
    plan.crashes.erase(begin, begin + static_cast<std::ptrdiff_t>(count));
    return modelWithFailures(model, plan, runs);
}

}  // namespace loom
