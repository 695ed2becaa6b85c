// The metrics of a run under MapReduce, beyond the counts of its rules.
#pragma once

#include <vector>

#include "core/features/mapreduce/mapreduce_plan.h"
#include "core/systems/system_figures.h"

namespace loom {

// When the phases of a job began and ended; never() where they did not.
struct MapReducePhases {
    Time firstMap = Time::never(), lastMap = Time::never();
    Time firstFetch = Time::never(), lastFetch = Time::never();
    Time lastReduce = Time::never();
};
MapReducePhases phasesOfJob(const MapReduceJob& job, const SystemTotals& totals);

// Times and waves are summed over the jobs; the skew is that of the most skewed.
std::vector<Figure> mapReduceFigures(const MapReducePlan& plan, const SystemTotals& totals);

}  // namespace loom
