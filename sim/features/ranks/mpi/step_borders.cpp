#include "sim/features/ranks/mpi/step_borders.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include "core/base/hash.h"

namespace loom {

namespace {

constexpr std::size_t kLongestStepCycle = 64;

}  // namespace

void StepBorder::pass(std::uint32_t rank, Time now) {
    if (ranks++ == 0) first = now;
    if (now > first) offsets += mix64(mix64(rank + std::uint64_t{1}) + static_cast<std::uint64_t>((now - first).nanoseconds()));
}

StepBorder& StepBorders::after(std::uint64_t step) {
    if (step - passed_ >= open_.size()) open_.resize(step - passed_ + 1);
    return open_[step - passed_];
}

std::optional<StepBorder> StepBorders::takePassed(std::uint32_t ranks) {
    if (open_.empty() || open_.front().ranks == 0 || open_.front().ranks < ranks) return std::nullopt;
    const StepBorder border = open_.front();
    open_.pop_front();
    ++passed_;
    return border;
}

void StepBorders::holdNone() {
    for (StepBorder& border : open_) border.saves = border.reuses = false;
}

void SteadySteps::see(const StepBorder& border, Time duration) {
    if (!border.isClosed()) return forget();
    // After a save all go on together, but only later: a sample must begin and end at borders of the same sort.
    const std::uint64_t offsets = border.saves ? 1 : border.offsets;
    seen_.push_front(offsets + mix64(static_cast<std::uint64_t>(duration.nanoseconds())));
    if (seen_.size() > 2 * kLongestStepCycle + 1) seen_.pop_back();
}

std::optional<std::uint64_t> SteadySteps::cycle() const {
    for (std::ptrdiff_t steps = 1; steps * 2 < std::ssize(seen_); ++steps)
        if (std::equal(seen_.begin(), seen_.begin() + steps + 1, seen_.begin() + steps)) return steps;
    return std::nullopt;
}

void MeanStep::see(const StepBorder& border, Time duration) {
    ++window_.steps;
    window_.sum += duration.seconds();
    window_.squares += duration.seconds() * duration.seconds();
    window_.isClosed = window_.isClosed && border.isClosed();
}

double MeanStep::takeError(std::uint64_t ahead) {
    window_.ahead = ahead;
    const Window last = std::exchange(window_, {}), before = std::exchange(before_, last);
    const bool driftsApart = ahead > before.ahead + 1;
    if (before.steps < 2 || last.steps < 2 || !last.isClosed || driftsApart || last.sum == 0)
        return std::numeric_limits<double>::infinity();
    const double mean = last.sum / last.steps, variance = std::max(0.0, last.squares / last.steps - mean * mean);
    return std::max(std::sqrt(variance / (last.steps - 1)), std::abs(mean - before.sum / before.steps)) / mean;
}

}  // namespace loom
