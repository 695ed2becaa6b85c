#include "app/views/timeline/lane_curve.h"

#include <iterator>

#include "core/base/ranges.h"

namespace loom {

void LaneCurve::change(Time at, std::int64_t lanes) {
    if (steps_.empty()) steps_.push_back({at, 0, 0});
    if (const Step last = steps_.back(); last.at < at) {
        const Step next{at, last.lanes, last.before + static_cast<double>(last.lanes) * (at - last.at).seconds()};
        if (steps_.size() > 1 && steps_[steps_.size() - 2].lanes == last.lanes)
            steps_.pop_back();  // drops a step that leaves the count unchanged
        steps_.push_back(next);
    }
    steps_.back().lanes += lanes;
}

double LaneCurve::until(Time time) const {
    const auto after = ranges::upper_bound(steps_, time, {}, &Step::at);
    if (after == steps_.begin()) return 0;
    const Step& step = *std::prev(after);
    return step.before + static_cast<double>(step.lanes) * (time - step.at).seconds();
}

std::int64_t LaneCurve::at(Time time) const {
    const auto after = ranges::upper_bound(steps_, time, {}, &Step::at);
    return after == steps_.begin() ? 0 : std::prev(after)->lanes;
}

}  // namespace loom
