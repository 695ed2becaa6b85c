// The usable capacity, limits and policy of a batch system, learnt from its log of jobs.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/scenario/variation.h"
#include "sim/features/planning/calibrate/past_replay.h"

namespace loom {

// Whether jobs with these recorded times can have run on so many cores: they use a quarter more at most, or more for moments.
bool fitsCluster(const RecordedUse& use, double clusterCores, double recordedSpan);

struct BatchModelOptions {
    bool keepsPolicy = false;
    double share = 1;                 // of the jobs, the first to become ready, whose recorded starts and ends it may look at
    unsigned threads = 0;             // 0: one per core. The result does not depend on it.
    std::optional<Spec> policy = {};  // the only one to try beside the scenario's
};

struct BatchModel {
    std::vector<Setting> settings;  // empty: nothing explains the waits better than the scenario does
    ScenarioPtr scenario;           // the scenario with those settings
    // The jobs that it was learnt from, as they are simulated, and the rest, as they are predicted: with the waits that the
    // simulation does not explain.
    PastFigures learnt, unseen;
    std::size_t runs = 0;
    RunPtr run = {};  // of `scenario`, with the records of its tasks
};

// Whether the scenario has independent jobs with recorded waits, under a batch policy.
bool isLogOfWaits(const Scenario& scenario);

// Takes about ten simulations. What the scenario states of usable nodes, users and queues stays. An Error where it cannot run,
// and once cancelled.
Result<BatchModel> learnBatchModel(const ScenarioPtr& scenario, const BatchModelOptions& options, Progress& progress);

}  // namespace loom
