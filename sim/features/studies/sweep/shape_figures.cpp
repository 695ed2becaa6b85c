#include "sim/features/studies/sweep/shape_figures.h"

#include <algorithm>
#include <limits>

#include "core/results/trace/metrics/workload_figures.h"
#include "core/scenario/workload/shapes_in_use.h"

namespace loom {

std::vector<ShapeFigure> shapeFigures(const Run& run, const Metrics& metrics) {
    constexpr double kNone = std::numeric_limits<double>::quiet_NaN();
    std::vector<ShapeFigure> out;
    const auto count = [&](const char* key, const char* title, std::size_t value) {
        out.push_back({key, title, static_cast<double>(value)});
    };
    for (const WorkloadFigures& each : workloadFigures(run)) {
        out.push_back({each.name + ".firstStart", "", each.firstStart.value_or(kNone), true});
        out.push_back({each.name + ".response", each.name + ": response", each.response.value_or(kNone), true});
        out.push_back({each.name + ".coreSeconds", "", each.coreSeconds, true});
        out.push_back({each.name + ".share", "", each.share});
    }
    const ShapesInUse has = shapesInUse(*run.scenario);
    if (has.additions) out.push_back({"lastAdded", "last added", std::ranges::max(additionTimes(run)).value_or(kNone), true});
    if (has.secondAttempts || has.copies) {
        count("stoppedAttempts", "stopped", metrics.stoppedAttempts);
        out.push_back({"stoppedSeconds", "", metrics.stoppedSeconds, true});
    }
    if (has.saves > 0) {
        count("savePoints", "saves", metrics.savePoints);
        count("restores", "restores", metrics.restores);
        out.push_back({"restoredSeconds", "", metrics.restoredSeconds, true});
    }
    if (has.hostedScheduler) {
        count("schedulerFailures", "", metrics.schedulerFailures);
        count("lostSchedulerMessages", "lost messages", metrics.lostSchedulerMessages);
    }
    if (has.secondAttempts || has.copies || has.saves > 0 || has.hostedScheduler)
        out.push_back({"wastedSeconds", "wasted", metrics.wastedSeconds, true});
    return out;
}

}  // namespace loom
