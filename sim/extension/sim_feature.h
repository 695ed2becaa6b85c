// What a feature adds to sim. Its row is NAMESimFeature() in sim/features/NAME/NAME_feature.cpp. Any hook may be null, and is
// called from any thread.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/id.h"
#include "core/base/result.h"
#include "core/extension/rows.h"
#include "sim/extension/plan_hooks.h"
#include "sim/extension/run_part.h"

namespace loom {

struct Remedy;
struct Run;
class RunSymptoms;
struct Scenario;
class Scheduler;
struct Spec;

// Something that can be simulated, but that worker threads cannot do.
struct RealObstacle {
    bool isPresent;
    Text what;                   // completes "a real run cannot have"
    std::string_view name = {};  // needed only if others are listed after it
};

struct SimFeature : PlanHooks {
    std::vector<PartMaker> parts;
    // Opens a scheduler for which namesScript() holds, if it is in the feature's language. Its path starts at `baseFolder`.
    std::optional<Result<std::unique_ptr<Scheduler>>> (*openScript)(const Spec& scheduler,
                                                                    const std::string& baseFolder) = nullptr;
    // Has another process simulate the scenario, if its scheduler runs only there. The run has all records.
    std::optional<Result<std::shared_ptr<const Run>>> (*simulateElsewhere)(const std::shared_ptr<const Scenario>&,
                                                                           const Progress&) = nullptr;
    // Finds what keeps a run from beginning and what resolution cannot see.
    Status (*checkRun)(const Scenario&) = nullptr;
    // Whether the feature has nodes started, drained or released during the run.
    bool (*movesNodes)(const Scenario&) = nullptr;
    // Whether its transfers read and write the disks of nodes.
    bool (*usesDisks)(const Scenario&) = nullptr;
    // Whether it keeps some work off the node.
    bool (*restrictsNode)(const Scenario&, NodeId) = nullptr;
    // A real run is refused for the first obstacle that is present.
    void (*addRealObstacles)(const Scenario&, Listing<RealObstacle>&) = nullptr;
    // Remedies that cost nothing to own are tried first. The others are not tried under a system.
    void (*addFreeRemedies)(const Scenario&, std::vector<Remedy>&) = nullptr;
    void (*addCostlyRemedies)(const Scenario&, const RunSymptoms&, std::vector<Remedy>&) = nullptr;
    // The sentences with which the report of a run begins.
    Messages (*answerOfRun)(const Run&) = nullptr;
};

RowMakers<SimFeature> linkedSimFeatures();
std::span<const SimFeature> simFeatures();

}  // namespace loom
