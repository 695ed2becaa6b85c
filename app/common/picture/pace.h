// How fast each moment of a run is played: slowly while something short and rare is under way, and quickly while nothing is.
#pragma once

#include <vector>

#include "core/model/record/trace.h"

namespace loom {

// A piecewise linear map between the time of a run and the seconds of its playback. The speed is even for a run that has not
// ended, or that has too many records for single events to be seen.
class PlaybackPace {
public:
    static constexpr double kEvenSeconds = 16;  // the length of a playback at even speed

    explicit PlaybackPace(const Trace& trace);

    [[nodiscard]] std::size_t records() const { return records_; }
    // The seconds of playback from the start until `time`.
    [[nodiscard]] double playedAt(Time time) const;
    // The time of the run `seconds` of playback later, or earlier if they are negative. Going on always makes progress.
    [[nodiscard]] Time after(Time time, double seconds) const;
    // In seconds of the run per second of playback.
    [[nodiscard]] double speedAt(Time time) const { return segmentAt(time).speed; }

private:
    struct Segment {
        Time begin;
        double played = 0, speed = 1;
    };
    [[nodiscard]] const Segment& segmentAt(Time time) const;

    std::size_t records_;
    std::vector<Segment> segments_;  // ascending from time zero; the last one has no end
};

}  // namespace loom
