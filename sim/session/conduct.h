// One run put together: the coordinators of its task graphs and the parts of features, under the one loop. Simulations, real
// runs and tests differ in the world and in nothing else.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "core/results/trace/run.h"
#include "sim/extension/run_part.h"
#include "sim/logic/coordinator/coordinator.h"
#include "sim/logic/coordinator/late_news.h"
#include "sim/logic/coordinator/member_logic.h"
#include "sim/loop/control.h"
#include "sim/loop/world.h"

namespace loom {

class ResponseTally;

// What the scenario says of how its tasks are coordinated, those of workloads[workload] where it has several graphs.
CoordinatorOptions coordinatorOptions(const Scenario& scenario, std::size_t workload = 0);

// A task graph and who schedules it. All it refers to must outlive the conduct.
struct ScheduledGraph {
    const Estimator& estimate;
    Scheduler& scheduler;
    std::span<const Placement> plan;  // the plan of a static scheduler
    CoordinatorOptions options;
};

class Conduct {
public:
    // Fills `run`, whose scenario, trace, plan and detail are set. All of it must outlive the conduct. `graphs` are the
    // scenario's members, or its one graph; none under a system. `own`, if given, replaces the features' parts of its role.
    Conduct(Run& run, const std::vector<ScheduledGraph>& graphs, const PartMaker* own = nullptr);
    ~Conduct();

    // Runs from the first event to the last. Call it once. `responses`, if given, is told every commit.
    void play(World& world, RunControl& control, ResponseTally* responses = nullptr);

private:
    struct Part : RunPart {
        PartRole role;
    };

    void addParts(PartRole role, RunAssembly& assembly, const PartMaker* own);
    void addCoordinators(const std::vector<ScheduledGraph>& graphs, std::span<StorePort* const> stores);
    [[nodiscard]] bool tasksAreFinished() const;

    Run& run_;
    Bookings bookings_;
    NodeVerdicts verdicts_;
    std::optional<FairShare> share_;  // only if several parties take cores
    std::vector<Part> parts_;         // in the order of their making; each may refer to those before it
    std::vector<std::unique_ptr<Coordinator>> coordinators_;
    std::vector<MemberLogic> members_;  // only with several coordinators
    std::vector<LateNews> lateNews_;    // with a detector, one wraps each coordinator
};

}  // namespace loom
