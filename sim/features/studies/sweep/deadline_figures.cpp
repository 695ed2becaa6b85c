#include "sim/features/studies/sweep/deadline_figures.h"

#include <algorithm>
#include <limits>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/statistics.h"

namespace loom {

DeadlineFigures deadlineFigures(std::span<const double> makespans, double deadline, double hourlyPrice) {
    constexpr double kUnfinished = std::numeric_limits<double>::infinity();
    std::vector<double> sorted(makespans.begin(), makespans.end());
    std::ranges::sort(sorted);
    DeadlineFigures figures{.nights = sorted.size(), .mean = kUnfinished, .cost = kUnfinished};
    figures.inTime = static_cast<std::size_t>(ranges::upper_bound(sorted, deadline) - sorted.begin());
    figures.unfinished = static_cast<std::size_t>(ranges::count(sorted, kUnfinished));
    std::ranges::transform(std::array{0.05, 0.25, 0.5, 0.75, 0.95}, figures.done.begin(),
                           [&](double share) { return nearestRankQuantile(sorted, share); });
    if (figures.unfinished == figures.nights) return figures;
    figures.mean = mean(std::span(sorted).first(figures.nights - figures.unfinished));
    figures.cost = figures.mean / 3600 * hourlyPrice;
    return figures;
}

}  // namespace loom
