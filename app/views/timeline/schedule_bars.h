// The bars in the rows of nodes: one by one, or as cells where they are too many to tell apart.
#pragma once

#include <utility>

#include "app/views/timeline/run_pair.h"

namespace loom {

// The public functions are those of TimeSource.
class ScheduleBars : ScheduleLooks {
public:
    explicit ScheduleBars(const RunPair& runs) : runs_(runs) {}
    [[nodiscard]] std::size_t barCount(std::uint32_t row, const TimeScale& range) const;
    void bars(std::uint32_t row, const TimeScale& range, Time shortest, std::vector<TimeBar>& out) const;
    void cover(TimeLane place, const TimeScale& range, std::span<LaneCell> cells) const;
    [[nodiscard]] std::optional<TimeBar> barAt(TimeLane lane, Time time) const;
    [[nodiscard]] bool isDown(std::uint32_t row, Time time) const;
    // Running attempts reach at least to this time. Returns whether it has changed.
    bool growTo(Time now) { return std::exchange(now_, now) != now; }

private:
    TimeBar addStretches(const Bar& bar, const HeldLanes& part, std::vector<TimeBar>& out) const;
    void addAttempt(const Bar& bar, const HeldLanes& part, const TimeScale& range, std::vector<TimeBar>& out) const;
    void addPhases(const Bar& bar, const TimeScale& range, std::vector<TimeBar>& out) const;
    void addLane(const GanttRow& lane, TimeTrack track, const TimeScale& range, Time shortest, std::vector<TimeBar>& out) const;
    void addDowns(std::uint32_t row, TimeTrack track, const TimeScale& range, std::vector<TimeBar>& out) const;
    void addTransfers(std::uint32_t row, const TimeScale& range, std::vector<TimeBar>& out) const;

    const RunPair& runs_;
    Time now_;
};

}  // namespace loom
