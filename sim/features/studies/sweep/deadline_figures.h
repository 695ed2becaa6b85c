// What repeated runs say about a deadline. A night is one run; one that does not finish takes infinitely long and is late.
#pragma once

#include <array>
#include <cstddef>
#include <span>

namespace loom {

struct DeadlineFigures {
    std::size_t nights = 0, inTime = 0, unfinished = 0;
    std::array<double, 5> done{};  // s: the quantiles 5, 25, 50, 75 and 95 %
    double mean = 0, cost = 0;     // s and money, over the nights that finish; infinite without any
    [[nodiscard]] double share() const { return static_cast<double>(inTime) / static_cast<double>(nights); }
    [[nodiscard]] double median() const { return done[2]; }
};

// At least one makespan, in s. `hourlyPrice` is of the whole cluster.
DeadlineFigures deadlineFigures(std::span<const double> makespans, double deadline, double hourlyPrice);

}  // namespace loom
