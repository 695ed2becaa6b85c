// The features of a scenario that the formulas ignore, in words.
#pragma once

#include "core/results/prediction/scenario_facts.h"

namespace loom {

// A sentence each; empty where the scenario has no such thing.
struct Features {
    // Features of the jobs.
    Message dependencies, waiting, multicore, releases, uneven, otherTasks;
    // Features of the nodes.
    Message oneWorker, heterogeneous, apart, memory, accelerators, besideCores, sharing, speeds, faster, failures, stragglers;
    // Features of the data.
    Message transfers, overlap, sharedNetwork, gathering, disks;
    // Features of the scheduler.
    Message lateView, queued, idling;
    // The shape of the work (core/scenario/workload/shapes_in_use.h).
    Message choosy, saves, secondAttempts, delays, workloads, additions, processes;
};
Features describe(const Scenario& scenario, const ScenarioFacts& facts);

}  // namespace loom
