#include "app/views/timeline/schedule_bars.h"

#include <algorithm>

#include "app/views/timeline/cell_writer.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

Time pixelsLater(const TimeScale& range, Time time, double pixels) { return range.time(range.x(time) + pixels); }

// Calls visit(cell, use, share) with the sums of a lane, one look-up to a cell.
template <class Visit>
void forSummedCells(const TimeShares& sums, const TimeScale& grid, Visit visit) {
    const auto bucket = static_cast<double>(sums.bucket());
    const double begin = static_cast<double>(grid.begin.nanoseconds()) / bucket, step = grid.nanosecondsPerPixel() / bucket,
                 perStep = 1 / step;
    SlotShares before = sums.until(begin);
    for (std::size_t cell = 0; cell < static_cast<std::size_t>(grid.right); ++cell) {
        const SlotShares after = sums.until(begin + static_cast<double>(cell + 1) * step);
        for (std::size_t use = 0; use < kSummedUses; ++use)
            if (after[use] > before[use])
                visit(cell, static_cast<SlotUse>(use), static_cast<double>(after[use] - before[use]) * perStep);
        before = after;
    }
}

// The first span that ends after `time`, or the last; quick when it is near the front.
std::span<const RowSpan> skipSpans(std::span<const RowSpan> spans, Time time) {
    std::size_t reach = 1;
    while (reach < spans.size() && spans[reach].end <= time.nanoseconds()) reach *= 2;
    return {ranges::upper_bound(spans.first(std::min(reach, spans.size() - 1)), time.nanoseconds(), {}, &RowSpan::end),
            spans.end()};
}

}  // namespace

std::size_t ScheduleBars::barCount(std::uint32_t row, const TimeScale& range) const {
    std::size_t count = 0;
    for (const TimeTrack track : {TimeTrack::main, TimeTrack::thin})
        for (std::uint32_t lane = 0, lanes = runs_.lanesOf(row, track); lane < lanes; ++lane)
            count += runs_.indexOf(track).model().rowOfTops(runs_.nodeOf(row, track), lane).lanesWithin(range.begin, range.end);
    if (runs_.main()->phases() != nullptr)
        count *= (runs_.main()->phases()->perAttempt() + 1) / 2;  // a phase is quicker to draw than a bar
    if (const NodeId node = runs_.nodeOf(row, TimeTrack::main); node.valid() && runs_.main()->hasTransferBars())
        count += runs_.model()->transfers(node).within(range.begin, range.end).size();
    return count;
}

void ScheduleBars::bars(std::uint32_t row, const TimeScale& range, Time shortest, std::vector<TimeBar>& out) const {
    for (const TimeTrack track : {TimeTrack::thin, TimeTrack::main}) {
        if (!runs_.nodeOf(row, track).valid()) continue;
        addDowns(row, track, range, out);
        if (shortest.isNever()) continue;
        for (std::uint32_t lane = 0, lanes = runs_.lanesOf(row, track); lane < lanes; ++lane)
            addLane(runs_.indexOf(track).model().rowOfTops(runs_.nodeOf(row, track), lane), track, range, shortest, out);
        if (track == TimeTrack::main && shortest == Time::zero()) addTransfers(row, range, out);
    }
}

void ScheduleBars::cover(TimeLane place, const TimeScale& range, std::span<LaneCell> cells) const {
    if (!runs_.nodeOf(place.row, place.track).valid() || cells.empty()) return;
    const TimeScale grid{range.begin, range.end, 0, static_cast<double>(cells.size())};
    CellWriter writer(range, cells);
    if (place.track == TimeTrack::strip) {
        std::vector<TimeBar> transfers;
        addTransfers(place.row, grid, transfers);
        for (const TimeBar& bar : transfers) writer.add(bar.begin.nanoseconds(), bar.end.nanoseconds(), bar.look, false);
        return;
    }
    const bool isThin = place.track == TimeTrack::thin;
    if (isThin && runs_.sameBars() >= runs_.thin()->model().bars().size()) return;
    const Time from = isThin ? std::max(range.begin, runs_.thin()->model().bars()[runs_.sameBars()].begin) : range.begin;
    const GanttRow& lane = runs_.indexOf(place.track).model().row(runs_.nodeOf(place.row, place.track), place.lane);
    const ColorBy by = isThin ? ColorBy::state : colorBy();
    const std::uint8_t ofNode = by == ColorBy::node ? runs_.model()->groupOf(lane.node) : kNoGroup;
    const bool isStyled = !isThin && runs_.style() != nullptr;
    const auto look = [&](SlotUse use, const RowSpan& span) {
        if (isStyled && use == SlotUse::compute) return runs_.usefulLook(runs_.model()->bars()[lane.barOf(span)], lane.node);
        if (by > ColorBy::workload)
            return lookOf(use, runs_.model()->groupOf(runs_.model()->bars()[lane.barOf(span)], lane.node, by));
        return isThin ? kThinLook
                      : lookOf(use, by == ColorBy::kind       ? span.kind
                                    : by == ColorBy::workload ? span.workload
                                                              : ofNode);
    };

    const PhaseIndex* phases = !isThin && !isStyled && by == ColorBy::state ? runs_.main()->phases() : nullptr;
    const auto barOf = [&](const RowSpan& span) -> const Bar& { return runs_.model()->bars()[lane.barOf(span)]; };

    std::span<const RowSpan> spans = lane.within(from, range.end);
    if (spans.size() > cells.size() && !lane.shares.empty() &&
        static_cast<double>(lane.shares.bucket()) <= grid.nanosecondsPerPixel()) {
        const auto firstCell = static_cast<std::size_t>(grid.x(from));
        forSummedCells(lane.shares, grid, [&](std::size_t cell, SlotUse use, double share) {
            if (isThin && (cell < firstCell || use == SlotUse::held)) return;
            const Time middle = grid.time(static_cast<double>(cell) + 0.5);
            const bool byPhase = phases != nullptr && use == SlotUse::compute;
            if (byPhase || isStyled || (by != ColorBy::state && by != ColorBy::node)) spans = skipSpans(spans, middle);
            writer.addShare(cell, share,
                            byPhase ? lookOf(phases->phaseAt(barOf(spans.front()), middle).phase) : look(use, spans.front()),
                            use == SlotUse::lost);
        });
        spans = std::span(lane.spans).subspan(lane.summarised);
    }
    const bool mayBeLost = !isThin && runs_.main()->lost().anyResultLost();
    for (const RowSpan& span : spans) {
        if (isThin && span.use == SlotUse::held) continue;
        const SlotUse use = mayBeLost && runs_.main()->lost().isResultLost(lane.barOf(span)) ? SlotUse::lost : span.use;
        if (const auto useful = isStyled && isAttempt(barOf(span)) ? runs_.style()->usefulPart(barOf(span)) : std::nullopt) {
            writer.add(span.begin, useful->begin.nanoseconds(), look(SlotUse::repeated, span), false);
            writer.add(useful->begin.nanoseconds(), useful->end.nanoseconds(), look(SlotUse::compute, span), false);
            writer.add(useful->end.nanoseconds(), span.end, look(use, span), true);
            continue;
        }
        if (phases != nullptr && use == SlotUse::compute)
            phases->forPhasesOf(barOf(span), [&](const PhaseSpan& phase) {
                writer.add(phase.begin.nanoseconds(), phase.end.nanoseconds(), lookOf(phase.phase), false);
            });
        else
            writer.add(span.begin, span.end, look(use, span), use == SlotUse::lost);
    }
}

std::optional<TimeBar> ScheduleBars::barAt(TimeLane lane, Time time) const {
    const NodeId node = runs_.nodeOf(lane.row, lane.track);
    if (!node.valid() || lane.track == TimeTrack::strip) return std::nullopt;
    const GanttModel& all = runs_.indexOf(lane.track).model();
    const Bar* bar = all.barAt(node, lane.lane, time);
    const std::optional<HeldLanes> part = bar != nullptr ? all.partAt(*bar, node, lane.lane) : std::nullopt;
    if (!part || (lane.track == TimeTrack::thin && !runs_.showsThin(*bar, *part))) return std::nullopt;
    TimeBar shown = runs_.toTimeBar(*bar, *part, lane.track);
    if (runs_.main()->phases() != nullptr && shown.look == lookOf(AttemptPhase::computing)) {
        const PhaseSpan span = runs_.main()->phases()->phaseAt(*bar, time);
        shown.begin = span.begin;
        shown.end = span.end;
        shown.look = lookOf(span.phase);
    }
    return shown.begin <= time ? std::optional(shown) : std::nullopt;
}

bool ScheduleBars::isDown(std::uint32_t row, Time time) const {
    const NodeId node = runs_.nodeOf(row, TimeTrack::main);
    if (!node.valid()) return false;
    const std::vector<std::uint32_t>& downs = runs_.model()->downs(node);
    const auto after = ranges::upper_bound(downs, time, {}, [&](std::uint32_t bar) { return runs_.model()->bars()[bar].begin; });
    if (after == downs.begin() || isByAutoscaler(runs_.model()->bars()[*std::prev(after)].down)) return false;
    const Time end = runs_.model()->bars()[*std::prev(after)].end;
    return time < end || end == runs_.model()->readEnd();
}

// Splits off the work that checkpoints have saved, and what is no longer a repeat. Returns the last stretch that it has added,
// which gets the phases. With a style that is the earliest, in which a restart lies.
TimeBar ScheduleBars::addStretches(const Bar& bar, const HeldLanes& part, std::vector<TimeBar>& out) const {
    const TimeBar whole = runs_.toTimeBar(bar, part, TimeTrack::main);
    const auto add = [&](Time begin, Time end, std::uint8_t look) {
        TimeBar& stretch = out.emplace_back(whole);
        stretch.begin = begin;
        stretch.end = end;
        stretch.look = look;
    };
    if (const auto useful = runs_.style() != nullptr && isAttempt(bar) ? runs_.style()->usefulPart(bar) : std::nullopt) {
        if (useful->end < bar.end || bar.begin == bar.end) add(useful->end, bar.end, whole.look);
        if (useful->begin < useful->end) add(useful->begin, useful->end, runs_.usefulLook(bar, part.node));
        if (bar.begin < useful->begin) add(bar.begin, useful->begin, lookOf(SlotUse::repeated, kNoGroup));
        return out.back();
    }
    const Time newFrom = whole.look == lookOf(SlotUse::repeated, kNoGroup) ? runs_.main()->lost().repeatsUntil(bar) : bar.end;
    if (newFrom < bar.end) {
        if (bar.begin < newFrom) add(bar.begin, newFrom, whole.look);
        add(newFrom, bar.end, runs_.usefulLook(bar, part.node));
        return out.back();
    }
    const Time lostFrom = runs_.main()->lost().lostFrom(bar);
    if (lostFrom > bar.begin) add(bar.begin, lostFrom, runs_.usefulLook(bar, part.node));
    add(lostFrom, bar.end, whole.look);
    return out.back();
}

void ScheduleBars::addAttempt(const Bar& bar, const HeldLanes& part, const TimeScale& range, std::vector<TimeBar>& out) const {
    const TimeBar shown = addStretches(bar, part, out);
    if (bar.kind == BarKind::running && shown.end == bar.end) out.back().end = std::max(bar.end, now_);
    if (runs_.main()->phases() != nullptr) addPhases(bar, range, out);

    constexpr double kSaveWidth = 12;  // pixels
    const std::span<const SavePoint> saves = runs_.model()->savesOf(bar);
    if (saves.empty() || runs_.model()->partBelow(bar, part) || bar.end < pixelsLater(range, bar.begin, kSaveWidth)) return;
    for (auto save = ranges::lower_bound(saves, range.begin, {}, &SavePoint::at); save != saves.end() && save->at <= range.end;) {
        out.push_back({shown.place, save->at, save->at, kSaveLook, shown.id, shown.lanes});
        save = std::ranges::lower_bound(save + 1, saves.end(), pixelsLater(range, save->at, kSaveWidth), {}, &SavePoint::at);
    }
}

// The attempt's own bar is the last of `out`. If that has a special look, the phases leave its edges visible.
void ScheduleBars::addPhases(const Bar& bar, const TimeScale& range, std::vector<TimeBar>& out) const {
    const std::size_t host = out.size() - 1;
    const BarInlay inlay = out[host].look == lookOf(SlotUse::compute, kNoGroup) ? BarInlay::whole : BarInlay::inset;
    runs_.main()->phases()->forPhasesOf(bar, [&](const PhaseSpan& span) {
        if (span.phase == AttemptPhase::computing || span.end < range.begin || span.begin > range.end) return;
        if (span.phase == AttemptPhase::kernel && inlay == BarInlay::whole) {
            out[host].look = lookOf(span.phase);  // unlike an inlay, the bar itself can carry the name
            return;
        }
        out[host].hasInlays = true;
        out.push_back({.place = out[host].place,
                       .begin = span.begin,
                       .end = span.end,
                       .look = lookOf(span.phase),
                       .id = out[host].id,
                       .lanes = out[host].lanes,
                       .inlay = inlay});
    });
}

void ScheduleBars::addLane(const GanttRow& lane, TimeTrack track, const TimeScale& range, Time shortest,
                           std::vector<TimeBar>& out) const {
    const std::span<const RowSpan> spans = lane.within(range.begin, range.end);
    for (auto span = spans.begin(); span != spans.end();) {
        const Bar& bar = runs_.indexOf(track).model().bars()[lane.barOf(*span)];
        if (bar.end - bar.begin < shortest) {
            span = std::ranges::lower_bound(span + 1, spans.end(), (bar.end + shortest).nanoseconds(), {}, &RowSpan::end);
            continue;
        }
        ++span;
        const std::optional<HeldLanes> part = runs_.indexOf(track).model().partAt(bar, lane.node, lane.lane);
        if (!part) continue;  // the parts of a damaged trace may overlap
        if (track == TimeTrack::main)
            addAttempt(bar, *part, range, out);
        else if (runs_.showsThin(bar, *part))
            out.push_back(runs_.toTimeBar(bar, *part, track));
    }
}

void ScheduleBars::addDowns(std::uint32_t row, TimeTrack track, const TimeScale& range, std::vector<TimeBar>& out) const {
    const GanttModel& all = runs_.indexOf(track).model();
    const std::vector<std::uint32_t>& downs = all.downs(runs_.nodeOf(row, track));
    const auto endOf = [&](std::uint32_t bar) { return all.bars()[bar].end; };
    for (auto down = ranges::lower_bound(downs, range.begin, {}, endOf); down != downs.end();) {
        const Bar& bar = all.bars()[*down];
        if (bar.begin > range.end) return;
        if (track == TimeTrack::main || !isDown(row, bar.begin)) out.push_back(runs_.toTimeBar(bar, track));
        down = std::ranges::lower_bound(down + 1, downs.end(), pixelsLater(range, bar.end, 4), {}, endOf);
    }
}

// Adds at most one bar for each pixel.
void ScheduleBars::addTransfers(std::uint32_t row, const TimeScale& range, std::vector<TimeBar>& out) const {
    if (!runs_.main()->hasTransferBars()) return;
    const NodeId node = runs_.nodeOf(row, TimeTrack::main);
    const Time pixel = pixelsLater(range, range.begin, 1) - range.begin;
    const std::span<const TransferTimes::Span> spans = runs_.model()->transfers(node).within(range.begin, range.end);
    for (auto span = spans.begin(); span != spans.end();) {
        const Time end = std::min(span->end, runs_.model()->readEnd());
        if (runs_.main()->needsTransferBar(node, span->begin, end))
            out.push_back({{row, 0, TimeTrack::strip}, span->begin, end, kTransferLook});
        if (++span != spans.end() && span->end < end + pixel)
            span = std::ranges::lower_bound(span, spans.end(), end + pixel, {}, &TransferTimes::Span::end);
    }
}

}  // namespace loom
