// The usable capacity, limits and policy of a batch system, learnt from its log of jobs.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/scenario/variation.h"
#include "sim/features/planning/subject/calibrate/log_record.h"
#include "sim/features/planning/subject/calibrate/past_replay.h"

namespace loom {

// Whether the jobs can have run on the scenario's cluster: it has the cores that the log states, or they use a quarter more at
// most, or more for moments.
bool fitsCluster(std::span<const PastJob> jobs, const Scenario& scenario);

struct BatchModelOptions {
    bool keepsPolicy = false;
    double share = 1;      // of the jobs, the first to become ready, whose recorded starts and ends it may look at
    unsigned threads = 0;  // 0: one per core. The result does not depend on it.
    RunPtr run = {};       // with the records of its tasks; saves the last simulation if it has the model's settings
};

struct BatchModel {
    std::vector<Setting> settings;  // empty: nothing explains the waits better than the scenario does
    ScenarioPtr scenario;           // the scenario with those settings
    // The jobs that it was learnt from, as they are simulated, and the rest, whose mean wait and percentile are
    // those of `forecast`.
    PastFigures learnt, unseen;
    std::size_t runs = 0;
    RunPtr run = {};  // of `scenario`, with the records of its tasks
    WaitForecast forecast = {};
};

// Whether the scenario's workload is a log of jobs, some of which waited or gave up waiting.
bool hasRecordedWaits(const Scenario& scenario);
// Whether there is enough to learn from: 20 such jobs, mostly independent, under a batch policy.
bool isLogOfWaits(const Scenario& scenario);

// Takes about a dozen simulations of an extract, and one of the whole log. What the scenario states of usable nodes and limits
// stays. An Error where it cannot run, and once cancelled.
Result<BatchModel> learnBatchModel(const ScenarioPtr& scenario, const BatchModelOptions& options, Progress& progress);

}  // namespace loom
