// A rate of arrivals that follows the hour of the day and the day of the week. A Poisson process of constant rate becomes one of
// that rate by a change of time (inversion of the cumulative rate), so the same draws serve every pattern.
#pragma once

#include <vector>

#include "core/base/wall_time.h"

namespace loom {

class WeekPattern {
public:
    // The rate is in proportion to 1 + daily cos(2 pi (time of day - peak) / day), times `weekend` on Saturday and Sunday, in
    // steps of five minutes. Its mean over a week is 1.
    WeekPattern(double daily, double peak, double weekend, WallTime begins);

    // Seconds after the beginning by which as many jobs are expected as in `even` seconds at the mean rate.
    [[nodiscard]] double timeOf(double even) const;

private:
    std::vector<double> before_;  // by step from Monday 00:00: even seconds of the week before it; empty: no pattern
    double begins_ = 0;           // s since Monday 00:00
    double evenAtBeginning_ = 0;
};

}  // namespace loom
