// The borders between the steps of ranks that are not in step, and when their passing repeats.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "core/base/time.h"

namespace loom {

// The end of one step. What happens there is decided by the first rank to pass.
struct StepBorder {
    Time first = {};
    std::uint32_t ranks = 0;      // ranks that have passed
    std::uint64_t stepsLeft = 0;  // steps left in its loop
    bool saves = false, reuses = false;
    std::uint64_t offsets = 0;   // a hash of how long after the first each rank came; 0: all together
    std::int64_t unmatched = 0;  // the step's operations that none of the same step matches
    bool isCrossed = false;      // a request is open across the border

    [[nodiscard]] bool holds() const { return saves || reuses; }
    // Whether the next step depends on this one through nothing but the times at which the ranks pass.
    [[nodiscard]] bool isClosed() const { return unmatched == 0 && !isCrossed; }
    void pass(std::uint32_t rank, Time now);
};

class StepBorders {
public:
    // The border of a step, from 0, that some rank has not ended yet.
    StepBorder& after(std::uint64_t step);
    // The next border, if so many ranks have passed it.
    std::optional<StepBorder> takePassed(std::uint32_t ranks);
    [[nodiscard]] std::uint64_t passed() const { return passed_; }
    void skip(std::uint64_t steps) { passed_ += steps; }
    // Ranks are no longer held at any border that one has come to.
    void holdNone();

private:
    std::uint64_t passed_ = 0;
    std::deque<StepBorder> open_;
};

// Ranks that wait for each other settle into a cycle of one or several steps, unless their messages meet on links.
class SteadySteps {
public:
    void see(const StepBorder& border, Time duration);
    void forget() { seen_.clear(); }
    // The steps of the shortest cycle that has come twice in a row.
    [[nodiscard]] std::optional<std::uint64_t> cycle() const;

private:
    std::deque<std::uint64_t> seen_;  // a hash of each step, the last first
};

// Steps that never repeat, because of noise or because their messages meet differently each time, may still have a stable mean.
class MeanStep {
public:
    void see(const StepBorder& border, Time duration);
    // Of the steps seen since the last call: how uncertain their mean time is, as a share of it. That is the larger of its
    // standard error and its distance from the mean of those before. Infinite where they cannot stand for others.
    // `ahead`: the steps by which the first rank leads the last.
    double takeError(std::uint64_t ahead);

private:
    struct Window {
        double steps = 0, sum = 0, squares = 0;  // count, and sums of seconds and their squares
        bool isClosed = true;
        std::uint64_t ahead = 0;
    };
    Window window_, before_;
};

}  // namespace loom
