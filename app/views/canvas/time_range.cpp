#include "app/views/canvas/time_range.h"

#include <algorithm>

namespace loom {

Time axisEnd(const ViewState& state) {
    return std::max(state.knownEnd(), state.ghost() ? state.ghost()->trace->end() : Time::zero());
}

void zoomRange(ViewState& state, double factor, Time around) {
    const double begin = static_cast<double>(state.rangeBegin().nanoseconds()),
                 end = static_cast<double>(state.rangeEnd().nanoseconds());
    const double fixed = static_cast<double>(around.nanoseconds());
    const double whole = std::max(1.0, static_cast<double>(axisEnd(state).nanoseconds()));
    const double shortest = 100, longest = whole * 1.5;  // ns
    if (longest < shortest) return;                      // a run that has no length yet
    const double span = std::clamp((end - begin) * factor, shortest, longest);
    const double share = end > begin ? (fixed - begin) / (end - begin) : 0.5;
    const double first = std::clamp(fixed - share * span, std::min(0.0, whole - span), std::max(0.0, whole * 1.05 - span));
    state.setRange(Time::fromNanoseconds(std::max<std::int64_t>(0, static_cast<std::int64_t>(first))),
                   Time::fromNanoseconds(static_cast<std::int64_t>(std::max(0.0, first) + span)));
}

void panRange(ViewState& state, double fraction) {
    const std::int64_t span = (state.rangeEnd() - state.rangeBegin()).nanoseconds();
    const std::int64_t latest = std::max<std::int64_t>(0, axisEnd(state).nanoseconds() + span / 20 - span);
    const std::int64_t wanted =
        state.rangeBegin().nanoseconds() + static_cast<std::int64_t>(fraction * static_cast<double>(span));
    const std::int64_t begin = std::clamp<std::int64_t>(wanted, 0, std::max(latest, std::int64_t{0}));
    state.setRange(Time::fromNanoseconds(begin), Time::fromNanoseconds(begin + span));
}

}  // namespace loom
