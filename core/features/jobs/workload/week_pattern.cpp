#include "core/features/jobs/workload/week_pattern.h"

#include <algorithm>
#include <cmath>
#include <numbers>

#include "core/base/ranges.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

constexpr double kPatternStep = 300;
constexpr double kPatternWeek = 7 * kSecondsInDay;
constexpr auto kPatternSteps = static_cast<std::size_t>(kPatternWeek / kPatternStep);

}  // namespace

WeekPattern::WeekPattern(double daily, double peak, double weekend, WallTime begins) : begins_(begins.secondsOfWeek()) {
    if (daily == 0 && weekend == 1) return;
    before_.assign(kPatternSteps + 1, 0);
    for (std::size_t step = 0; step < kPatternSteps; ++step) {
        const double middle = (static_cast<double>(step) + 0.5) * kPatternStep;
        const double ofDay = 1 + daily * portable(std::cos(2 * std::numbers::pi * (middle - peak) / kSecondsInDay));
        before_[step + 1] = before_[step] + ofDay * (middle < 5 * kSecondsInDay ? 1 : weekend);
    }
    const double whole = before_.back();
    for (double& sum : before_) sum = sum / whole * kPatternWeek;
    const std::size_t step = std::min(static_cast<std::size_t>(begins_ / kPatternStep), kPatternSteps - 1);
    evenAtBeginning_ = before_[step] + (before_[step + 1] - before_[step]) * (begins_ / kPatternStep - static_cast<double>(step));
}

double WeekPattern::timeOf(double even) const {
    if (before_.empty() || !std::isfinite(even)) return even;
    const double sinceMonday = evenAtBeginning_ + even, inWeek = std::fmod(sinceMonday, kPatternWeek);
    const auto step = static_cast<std::size_t>(ranges::upper_bound(before_, inWeek) - before_.begin()) - 1;
    const double steps = static_cast<double>(step) + (inWeek - before_[step]) / (before_[step + 1] - before_[step]);
    return sinceMonday - inWeek + steps * kPatternStep - begins_;
}

}  // namespace loom
