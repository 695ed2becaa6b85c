// The makespan that no scheduler can beat, and the conditions of that claim.
#pragma once

#include "core/results/trace/metrics/metrics.h"

namespace loom {

// A search proves its bound for its estimates. Returns a clause on how the scenario's runs may be faster than those, or nothing
// if the bound holds for every scheduler that does not preempt.
Message whySearchProvesNothing(const Scenario& scenario);

struct LeastMakespan {
    double seconds = 0;       // 0 if there is no bound
    bool isOfSearch = false;  // it does not hold for a scheduler that preempts

    // False also if the makespan is shorter, because the bound then does not hold for that run.
    [[nodiscard]] bool isReachedBy(double makespan) const;
};
// The largest of the critical path, the area bound and the bound of the run's search. There is none where tasks may be dropped or
// killed before they have done their work.
LeastMakespan leastMakespanOf(const Run& run, const Metrics& metrics);

}  // namespace loom
