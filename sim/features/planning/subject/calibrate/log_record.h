// The recorded waits of a log beside the simulated ones on the same cluster, by which plans and backtests correct a simulation.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sim/features/planning/subject/calibrate/model_error.h"
#include "sim/features/planning/subject/calibrate/past_jobs.h"

namespace loom {

struct LastingDelays;

// How far the simulated waits are from the recorded ones, job by job: from 0 to 1, which most real logs reach.
double misfitOf(std::span<const PastJob> jobs);

struct LogRecord {
    std::vector<PastJob> jobs;  // whose waits count from their release
    double nodes = 0;           // of that cluster
    double misfit = 0;          // see misfitOf()
    bool mayShorten = true;     // false if the cluster or its limits are tighter than the log's: longer waits are no error
    bool isFloor = true;        // false if the plan is for less demand or another speed than was recorded
    bool isCeiling = true;      // false if it is for more demand, another speed or failures
    double unobserved = 0;      // s of the plan's runs before startOfWindow()
    double speedup = 1;         // the recorded work over the planned one
    double lostNodes = 0;       // that the stated crashes keep down, on average over a run
    // By job, its waits on a cluster with room for all; empty if they are not known.
    std::vector<ModelError::Floors> floors = {};

    // The model's error for a metric of waits, response times, slowdowns, deadlines or the end; unknown for any other metric.
    // It is taken over the tasks that are marked, or over all if `ofTask` is empty.
    [[nodiscard]] ModelError errorOf(const std::string& statistic, const std::vector<bool>& ofTask = {}) const;
};

// `replay` is a run of a log on the cluster that recorded it, with the records of its tasks. Without `causes`, all the waiting
// that the replay lacks counts as unexplained.
LogRecord recordOfReplay(const Run& replay, const LastingDelays* causes);

struct WaitForecast {
    Prediction mean, p95;
};

// What a plan predicts on today's cluster for the `unseen` jobs, whose recorded times are not read. In place of its own
// unexplained wait, each gets that of a similar `known` job. `residuals` are those of RecordedLoad, by known job.
WaitForecast forecastWaits(std::span<const PastJob> known, std::span<const double> residuals, const TaskGraph& graph,
                           std::span<const PastJob> unseen);

}  // namespace loom
