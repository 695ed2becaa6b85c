// The jobs of a log beside those of a simulation. Inside sim/features/planning/subject/calibrate only.
#pragma once

#include <span>
#include <vector>

#include "sim/features/planning/subject/calibrate/past_replay.h"

namespace loom {

struct PastTimes {
    double ready = 0, start = 0, finish = 0;
    [[nodiscard]] double wait() const { return start - ready; }
    [[nodiscard]] double run() const { return finish - start; }
};

struct PastJob {
    TaskId task;
    std::uint64_t cores = 1;  // in slots, capped at the size of the scenario's cluster
    PastTimes recorded, simulated;
    bool finished = false;  // in the simulation; else it counts as begun when that ended
    bool isKilled = false;  // in the simulation, at its time limit
    double deadline = 0;    // s after its release; 0: none
};

// What the simulation's clock shows at time 0 of the log.
double beginningOfLog(const Scenario& scenario);
// The jobs with recorded times, in the order in which they became ready then. The simulated times are not set.
std::vector<PastJob> recordedJobs(const Scenario& scenario);
// Sets the simulated times, and the cores, from a run of the same log.
void takeSimulatedTimes(const Run& run, std::span<PastJob> jobs);

// From when the log covers the cluster. An extract, such as that of sacct -S, also has the few jobs that had been waiting for a
// day or more when it begins, and says nothing else of that time.
double startOfWindow(std::span<const PastJob> jobs);

double startTolerance(std::span<const PastJob> jobs);
bool startAgrees(const PastJob& job, double tolerance);

class PastTally {
public:
    explicit PastTally(double tolerance) : tolerance_(tolerance) {}
    void add(const PastJob& job);
    [[nodiscard]] PastFigures figures() const;

private:
    double tolerance_;
    PastFigures sums_;
};
PastFigures pastFiguresOf(std::span<const PastJob> jobs, double tolerance);

RecordedCoreUse recordedUseOf(std::span<const PastJob> jobs, std::uint64_t clusterCores);
std::vector<PastGroup> pastGroupsOf(std::span<const PastJob> jobs, const TaskGraph& graph, double tolerance);

// A part of the work that `whole` watches. With `counts` it adds the tasks to it, else nothing.
Result<RunPtr> simulatePast(const ScenarioPtr& scenario, Progress& whole, bool counts);

}  // namespace loom
