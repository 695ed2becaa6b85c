#include "core/schedule/planning/slot_timeline.h"

#include "core/base/ranges.h"

namespace loom {

namespace {

std::variant<GapList, CapacityProfile, SlotEnds> emptySlots(std::uint32_t cores, Fill fill) {
    if (fill == Fill::append) return SlotEnds(cores);
    if (cores > 1) return CapacityProfile(cores);
    return GapList();
}

}  // namespace

void SlotEnds::occupy(Time start, Time end, std::uint32_t cores) {
    for (Time& slot : ends_) {
        if (cores == 0) break;
        if (slot > start) continue;
        slot = end;
        --cores;
    }
    soonest_ = *std::min_element(ends_.begin(), ends_.end());
}

Time SlotEnds::availableMany(std::uint32_t cores) const {
    std::vector<Time> ends = ends_;
    const auto last = ends.begin() + static_cast<std::ptrdiff_t>(cores - 1);
    std::nth_element(ends.begin(), last, ends.end());
    return *last;
}

bool Scarce::any() const {
    return memory || ranges::any_of(devices, [](const auto& count) { return count.has_value(); });
}

SlotTimeline::SlotTimeline(std::uint32_t cores, Fill fill, const Scarce& scarce) : slots_(emptySlots(cores, fill)) {
    if (scarce.memory) holdings_.push_back({Needs::kNone, CapacityProfile(*scarce.memory)});
    for (std::uint32_t i = 0; i < scarce.devices.size(); ++i)
        if (scarce.devices[i]) holdings_.push_back({i, CapacityProfile(*scarce.devices[i])});
}

std::uint64_t SlotTimeline::shareOf(const Needs& needs, const Holding& holding) {
    if (holding.device == Needs::kNone) return needs.memory;
    return holding.device == needs.device ? needs.devices : 0;
}

const CapacityProfile* SlotTimeline::groupOf(const Needs& needs) const {
    const auto group = apart_.find(needs.apart);
    return group != apart_.end() ? &group->second : nullptr;
}

Time SlotTimeline::earliestSlots(Time ready, Time duration, std::uint32_t cores) const {
    if (const auto* ends = std::get_if<SlotEnds>(&slots_)) return std::max(ready, ends->available(cores));
    if (const auto* gaps = std::get_if<GapList>(&slots_)) return gaps->earliest(ready, duration);
    return std::get<CapacityProfile>(slots_).earliest(ready, duration, cores);
}

Time SlotTimeline::earliest(Time ready, Time duration, const Needs& needs) const {
    Time start = earliestSlots(ready, duration, needs.cores);
    if ((holdings_.empty() && apart_.empty()) || start.isNever()) return start;
    const CapacityProfile* group = groupOf(needs);
    const bool behind = std::holds_alternative<SlotEnds>(slots_);
    // Each may push the start past a gap that another one has, so all are asked until nothing moves.
    for (Time before = Time::never(); start != before;) {
        before = start;
        for (const Holding& holding : holdings_) {
            const std::uint64_t share = shareOf(needs, holding);
            if (share == 0) continue;
            start = behind ? std::max(start, holding.free.freeForGood(share)) : holding.free.earliest(start, duration, share);
        }
        if (group != nullptr) start = behind ? std::max(start, group->freeForGood(1)) : group->earliest(start, duration, 1);
        if (start != before) start = earliestSlots(start, duration, needs.cores);
    }
    return start;
}

SlotTimeline SlotTimeline::from(Time time) const {
    SlotTimeline later(0, Fill::append);
    if (const auto* ends = std::get_if<SlotEnds>(&slots_)) later.slots_ = *ends;
    else if (const auto* gaps = std::get_if<GapList>(&slots_)) later.slots_ = gaps->from(time);
    else later.slots_ = std::get<CapacityProfile>(slots_).from(time);
    for (const Holding& holding : holdings_) later.holdings_.push_back({holding.device, holding.free.from(time)});
    for (const auto& [group, free] : apart_)
        if (free.freeForGood(1) >= time) later.apart_.emplace(group, free.from(time));
    return later;
}

void SlotTimeline::occupy(Time start, Time duration, const Needs& needs) {
    const Time end = start + duration;
    if (needs.apart != Needs::kNone) apart_.try_emplace(needs.apart, 1).first->second.occupy(start, end, 1);
    for (Holding& holding : holdings_)
        if (const std::uint64_t share = shareOf(needs, holding); share > 0) holding.free.occupy(start, end, share);
    if (needs.cores == 0) return;
    if (auto* ends = std::get_if<SlotEnds>(&slots_)) return ends->occupy(start, end, needs.cores);
    if (auto* gaps = std::get_if<GapList>(&slots_)) return gaps->occupy(start, end);
    std::get<CapacityProfile>(slots_).occupy(start, end, needs.cores);
}

template <class Limit>
void SlotTimeline::eachHeld(const Needs& part, Limit limit) const {
    for (const Holding& holding : holdings_)
        if (const std::uint64_t share = shareOf(part, holding); share > 0) limit(holding.free, share);
}

std::uint32_t SlotTimeline::mostParts(const Needs& part) const {
    std::uint64_t slots = 1;
    if (const auto* ends = std::get_if<SlotEnds>(&slots_)) slots = ends->ends().size();
    else if (const auto* profile = std::get_if<CapacityProfile>(&slots_)) slots = profile->capacity();
    std::uint64_t most = slots / part.cores;
    eachHeld(part, [&](const CapacityProfile& free, std::uint64_t share) { most = std::min(most, free.capacity() / share); });
    return static_cast<std::uint32_t>(most);
}

std::uint32_t SlotTimeline::partsDuring(Time start, Time duration, const Needs& part) const {
    std::uint64_t most = 0;
    if (const auto* gaps = std::get_if<GapList>(&slots_)) most = part.cores == 1 && gaps->isIdle(start, duration) ? 1 : 0;
    else most = std::get<CapacityProfile>(slots_).freeDuring(start, duration) / part.cores;
    eachHeld(part, [&](const CapacityProfile& free, std::uint64_t share) {
        most = std::min(most, free.freeDuring(start, duration) / share);
    });
    if (const CapacityProfile* group = groupOf(part); group != nullptr && group->freeDuring(start, duration) == 0) return 0;
    return static_cast<std::uint32_t>(most);
}

Time SlotTimeline::changeAfter(Time time, const Needs& part) const {
    const auto* gaps = std::get_if<GapList>(&slots_);
    Time next = gaps != nullptr ? gaps->changeAfter(time) : std::get<CapacityProfile>(slots_).changeAfter(time);
    for (const Holding& holding : holdings_) next = std::min(next, holding.free.changeAfter(time));
    const CapacityProfile* group = groupOf(part);
    return group != nullptr ? std::min(next, group->changeAfter(time)) : next;
}

void SlotTimeline::appendStarts(const Needs& part, std::uint32_t most, std::vector<Time>& out) const {
    most = std::min(most, mostParts(part));
    std::vector<Time> ends = std::get<SlotEnds>(slots_).ends();
    std::sort(ends.begin(), ends.end());
    for (std::uint32_t parts = 1; parts <= most; ++parts) {
        Time start = ends[std::size_t{parts} * part.cores - 1];
        eachHeld(part, [&](const CapacityProfile& free, std::uint64_t share) {
            start = std::max(start, free.freeForGood(share * parts));
        });
        if (const CapacityProfile* group = groupOf(part)) start = std::max(start, group->freeForGood(1));
        out.push_back(start);
    }
}

}  // namespace loom
