#include "core/schedule/planning/gap_list.h"

#include <algorithm>

#include "core/base/ranges.h"

namespace loom {

Time GapList::earliest(Time ready, Time duration) const {
    if (ready.isNever() || duration.isNever()) return Time::never();
    // Gaps that end before ready + duration cannot hold the task wherever it starts.
    auto gap = ranges::lower_bound(gaps_, ready + duration, [](const Gap& g, Time t) { return g.end < t; });
    while (std::max(ready, gap->start) + duration > gap->end) ++gap;
    const Time inGap = std::max(ready, gap->start);
    if (duration > Time::zero()) return inGap;
    const auto seam = ranges::lower_bound(seams_, ready);
    return seam == seams_.end() ? inGap : std::min(inGap, *seam);
}

bool GapList::isIdle(Time start, Time duration) const {
    const auto gap = ranges::lower_bound(gaps_, start + duration, [](const Gap& g, Time t) { return g.end < t; });
    return gap->start <= start || (duration == Time::zero() && std::binary_search(seams_.begin(), seams_.end(), start));
}

Time GapList::changeAfter(Time time) const {
    const auto gap = ranges::upper_bound(gaps_, time, [](Time t, const Gap& g) { return t < g.start; });
    const auto seam = ranges::upper_bound(seams_, time);
    return std::min(gap != gaps_.end() ? gap->start : Time::never(), seam != seams_.end() ? *seam : Time::never());
}

void GapList::occupy(Time start, Time end) {
    auto gap = ranges::lower_bound(gaps_, end, [](const Gap& g, Time t) { return g.end < t; });
    if (start < gap->start) return;  // of zero length, on a seam
    const auto touch = [this](Time at) { seams_.insert(ranges::upper_bound(seams_, at), at); };
    const bool atStart = start == gap->start;
    const bool atEnd = end == gap->end;
    if (atStart) touch(start);
    if (atEnd) touch(end);
    if (atStart && atEnd) {
        gaps_.erase(gap);
    } else if (atStart) {
        gap->start = end;
    } else if (atEnd) {
        gap->end = start;
    } else {
        const Time before = gap->start;
        gap->start = end;
        gaps_.insert(gap, Gap{before, start});
    }
}

GapList GapList::from(Time time) const {
    GapList later;
    const auto gap = ranges::lower_bound(gaps_, time, [](const Gap& g, Time t) { return g.end < t; });
    later.gaps_.assign(gap, gaps_.end());
    later.seams_.assign(ranges::lower_bound(seams_, time), seams_.end());
    return later;
}

}  // namespace loom
