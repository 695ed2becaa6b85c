// What a scenario has that laws leave out, in words. Inside core/prediction only.
#pragma once

#include <string>

#include "core/prediction/scenario_facts.h"

namespace loom {

// A clause each; empty where the scenario has no such thing.
struct Features {
    // The jobs.
    std::string dependencies, waiting, multicore, releases, uneven, otherTasks;
    // The nodes.
    std::string oneWorker, heterogeneous, apart, memory, accelerators, besideCores, sharing, speeds, faster, failures, stragglers;
    // The data.
    std::string transfers, overlap, sharedNetwork, gathering, disks;
    // The scheduler.
    std::string lateView, queued, idling;
    // The shape of the work (core/scenario/shapes_in_use.h).
    std::string choosy, saves, secondAttempts, hosted, workloads, additions, processes;
};
Features describe(const Scenario& scenario, const ScenarioFacts& facts);

}  // namespace loom
