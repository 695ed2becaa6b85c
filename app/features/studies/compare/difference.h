// Where two runs part: who computes more at each moment, and which tasks they put on other nodes.
#pragma once

#include <memory>
#include <vector>

#include "core/base/progress.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/run.h"

namespace loom {

// One step function minus another, with its integral, so that the mean over any stretch costs two look-ups.
class DifferenceSeries {
public:
    DifferenceSeries() = default;
    // Both as core/results/trace/metrics/metrics.h gives them; beyond its last point a series is 0.
    DifferenceSeries(const Series& a, const Series& b);

    // Times in seconds, from < to; 0 outside of what is known.
    [[nodiscard]] double mean(double from, double to) const;
    // The largest value without its sign.
    [[nodiscard]] double largest() const { return largest_; }
    [[nodiscard]] bool empty() const { return time_.empty(); }

private:
    [[nodiscard]] double integral(double until) const;

    std::vector<double> time_, value_, area_;  // area_[i] is the integral up to time_[i]
    double largest_ = 0;
};

// A task that `a` and `b` put on different nodes: at first, or else for a later attempt that both make.
struct Parting {
    TaskId task;  // of `a`
    NodeId a, b;
    Time at;  // the earlier of the two moments at which it takes its slot: an online placement, else the start
    bool later = false;
    Time beginA{}, beginB{};  // of that later attempt
};

struct RunDifference {
    RunPtr a, b;
    DifferenceSeries busy;          // cores computing in a minus in b
    std::vector<Parting> partings;  // in the order of `at`, then of the tasks
    std::size_t commonTasks = 0;
};
using RunDifferencePtr = std::shared_ptr<const RunDifference>;

// Linear in both traces; thread-safe. Both runs must be whole; tasks and nodes are matched by name. Null after a cancel.
RunDifferencePtr makeDifference(const RunPtr& a, const RunPtr& b, const Progress& progress);

}  // namespace loom
