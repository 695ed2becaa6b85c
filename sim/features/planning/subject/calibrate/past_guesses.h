// What a log suggests for the settings of a fit. A queue answers a small change with another order of jobs, so the error has a
// narrow dip at the right value, which a search finds only from nearby. Inside sim/features/planning/subject/calibrate only.
#pragma once

#include <span>
#include <vector>

#include "sim/features/planning/subject/calibrate/past_jobs.h"

namespace loom {

// recorded run time = stretch * time of computing + overhead
struct RunTimeLine {
    double stretch = 1, overhead = 0;
};
// Through the medians of the shortest and of the longest third (Tukey's resistant line). `overhead` is the one that the simulated
// times hold.
RunTimeLine runTimeLineOf(std::span<const PastJob> jobs, double overhead);

struct DelayGuesses {
    double leastWait = 0;      // shortest wait of any job: the latency of an order
    double usualWait = 0;      // the lower quartile
    double afterAnEnd = 0;     // from the last end to the start of a job that waited for it: the ways of report and order
    double betweenStarts = 0;  // of jobs that waited together: the time of a decision
};
DelayGuesses delayGuessesOf(std::span<const PastJob> jobs);

}  // namespace loom
