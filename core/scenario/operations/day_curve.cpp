#include "core/scenario/operations/day_curve.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/wall_time.h"

namespace loom {

DayCurve::DayCurve(std::vector<Step> steps) : steps_(std::move(steps)) {
    if (steps_.empty()) return;
    std::ranges::sort(steps_, {}, &Step::from);
    if (steps_.front().from > 0) steps_.insert(steps_.begin(), {0, steps_.back().value});
    for (std::size_t i = 0; i < steps_.size(); ++i) {
        before_.push_back(day_);
        day_ += steps_[i].value * ((i + 1 < steps_.size() ? steps_[i + 1].from : kSecondsInDay) - steps_[i].from);
    }
}

double DayCurve::integral(double seconds) const {
    if (steps_.empty()) return 0;
    if (steps_.size() == 1) return steps_.front().value * seconds;
    const double days = std::floor(seconds / kSecondsInDay);
    const double rest = std::max(0.0, seconds - days * kSecondsInDay);
    const auto at = static_cast<std::size_t>(ranges::upper_bound(steps_, rest, {}, &Step::from) - steps_.begin()) - 1;
    return days * day_ + before_[at] + steps_[at].value * (rest - steps_[at].from);
}

}  // namespace loom
