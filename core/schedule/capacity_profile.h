// How much of something a node has - slots, memory, devices - is free when.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/time.h"

namespace loom {

// A step function of time. Value type, not thread-safe.
class CapacityProfile {
public:
    explicit CapacityProfile(std::uint64_t capacity) : steps_{{Time::zero(), capacity}} {}

    // The first moment not before `ready` from which `amount` stays free for `duration`. It must not exceed the capacity. Logarithmic in the number of steps, plus the steps passed over.
    [[nodiscard]] Time earliest(Time ready, Time duration, std::uint64_t amount) const;
    // The first moment from which `amount` is free for good.
    [[nodiscard]] Time freeForGood(std::uint64_t amount) const;
    // What is free all the time during [start, start + duration).
    [[nodiscard]] std::uint64_t freeDuring(Time start, Time duration) const;
    [[nodiscard]] std::uint64_t capacity() const { return steps_.back().free; }  // whatever is taken is given back
    // The first moment after `time` at which something else is free; never() when there is none.
    [[nodiscard]] Time changeAfter(Time time) const;
    // Takes `amount` during [start, end), where it must be free. A task of no duration leaves a step of no
    // width, so that no longer task is laid across the moment it needs its share.
    void occupy(Time start, Time end, std::uint64_t amount);
    // Gives back what occupy() took during [start, end), which is not empty.
    void vacate(Time start, Time end, std::uint64_t amount) { occupy(start, end, -amount); }  // modulo 2^64
    // Nothing before `time` will be asked about.
    void forgetBefore(Time time) { steps_.erase(steps_.begin(), steps_.begin() + static_cast<std::ptrdiff_t>(stepAt(time))); }
    // A copy that is asked about nothing before `time`.
    [[nodiscard]] CapacityProfile from(Time time) const;

private:
    struct Step {
        Time at;             // from here to the next step
        std::uint64_t free;
    };
    using Steps = std::vector<Step>;
    // The step in force at `time`: the last that begins at or before it.
    [[nodiscard]] std::size_t stepAt(Time time) const;
    // What is free for a task of no duration at `time`, where `step` is in force.
    [[nodiscard]] std::uint64_t freeForAMoment(std::size_t step, Time time) const;
    void occupyMoment(Time time, std::uint64_t amount);
    void merge(std::size_t first, std::size_t last);

    Steps steps_;
};

}  // namespace loom
