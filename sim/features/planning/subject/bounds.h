// What formulas say of a configuration, whatever a short simulation of it shows.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "core/results/measures/measures.h"
#include "core/results/trace/metrics/overloaded_link.h"
#include "sim/features/planning/subject/goal.h"

namespace loom {

// The bounds of one run. A load is the offered load over the capacity, and is 0 unless the work goes on arriving.
struct RunBounds {
    double work = 0;  // s that all cores need for all tasks
    double coreLoad = 0, linkLoad = 0;
    std::uint32_t resource = 0;  // what limits `coreLoad`, as in ResourceBound
    LinkLoad link{};             // empty unless a link may need longer than the run or its arrivals took
    double sharedTime = 0;       // s that the run takes at least if it was faster than that link allows; else 0
    Message systemOverload{};    // see SystemPlan::overload()

    // The backlog grows for as long as the load lasts.
    [[nodiscard]] bool isOverloaded() const { return coreLoad >= 1 || linkLoad > 1 || !systemOverload.empty(); }
};

template <class Fields>
void listFields(Fields& fields, RunBounds& bounds) {
    fields(bounds.work, bounds.coreLoad, bounds.linkLoad, bounds.resource, bounds.link.name, bounds.link.bytes,
           bounds.link.seconds, bounds.sharedTime, bounds.systemOverload);
}

// The s on one link beyond which its sharing must be simulated.
double noticeableLinkTime(const Run& run, const PlanSubject& subject);
// Whether boundsOf() needs the run with the records of its transfers.
bool mayOverloadLink(const RunMeasures& measures, const PlanSubject& subject);
// The run must be complete.
RunBounds boundsOf(const RunMeasures& measures, const PlanSubject& subject);

// The `values` of a run's metrics as they are in the steady state. They stay unless a generator draws all jobs.
std::vector<double> steadyStateOf(const Scenario& scenario, const RunBounds& bounds, std::span<const std::string> metrics,
                                  std::vector<double> values);

// Whether the scenario is an M/M/c queue, whose steady state the formulas give exactly.
bool isErlangQueue(const Scenario& scenario);

// The settings that draw more jobs, where a generator states no end and no formula gives the steady state of the goals.
struct LongerSample {
    PlanPoint settings;         // empty: the sample stays
    double span = 0, jobs = 0;  // s of arrivals, and the jobs of the settings
};
// `isReclaimed`: the configuration adds spot nodes, of which the formulas know nothing.
LongerSample longerSampleOf(const PlanSubject& subject, std::span<const PlanGoal> goals, bool isReclaimed = false);

// The number of nodes on which every task can start as soon as it is ready. Tasks count if they are marked, or if none is.
double nodesWithRoom(const Scenario& scenario, const ClusterMeasures& cluster, bool isMixed,
                     const std::vector<bool>& ofTask = {});

}  // namespace loom
