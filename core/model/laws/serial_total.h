// How long a job of many parts takes when one worker does everything, one transfer after another, and what the same times come
// to in parallel. Seconds throughout. None of it knows queueing, stragglers, failures or start-up.
#pragma once

#include <span>

namespace loom::laws {

// The totals of tasks of t_i seconds whose results take c_i seconds to a collector, which needs r seconds at the end.
struct TaskTotals {
    double serialTotal = 0;        // sum(t_i + c_i) + r: one worker
    double privateLinks = 0;       // max(t_i + c_i) + r: a worker and a link for every task
    double sharedCollector = 0;    // one ingress link at the collector: e = max(e, t) + c in order of t, + r
    double overlapLowerBound = 0;  // max(max t_i, sum c_i) + r: nothing with one ingress link can be faster
};
// `compute` and `transfer` are of one length: t_i and c_i.
TaskTotals taskTotals(std::span<const double> compute, std::span<const double> transfer, double reduce);

// The totals of n items with m compute and c transfer seconds each, on p workers.
struct ItemTotals {
    double serialTotal = 0;        // n m + n c + r: one worker
    double parallelTransfers = 0;  // (n / p)(m + c) + r: private links
    double serialTransfers = 0;    // n m / p + n c + r: the master receives one message after another, after computing
    double overlapped = 0;         // max(n m / p, n c) + r: the same, overlapped; a lower bound
    double saturation = 0;         // p = m / c: from here on the master's link is the bottleneck
};
ItemTotals itemTotals(double items, double compute, double transfer, double reduce, double workers);

}  // namespace loom::laws
