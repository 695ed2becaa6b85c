// One run put together: the coordinators of its task graphs and the host of its programs, under the one loop. Simulations, real
// runs and tests differ in the world and in nothing else.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "core/base/function.h"
#include "core/results/trace/run.h"
#include "sim/logic/coordinator/coordinator.h"
#include "sim/logic/coordinator/late_news.h"
#include "sim/logic/coordinator/member_logic.h"
#include "sim/features/scaling/fleet.h"
#include "sim/features/programs/host/program_host.h"
#include "sim/loop/control.h"
#include "sim/loop/world.h"

namespace loom {

class DeviceShutdown;
class LiveMonitor;
class ResponseTally;
class StorageService;
class SystemDriver;
class SystemRuntime;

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
    // scenario's members, or its one graph; none under a system.
    Conduct(Run& run, const std::vector<ScheduledGraph>& graphs);
    // Under a system, with another driver than its own.
    Conduct(Run& run, const std::vector<ScheduledGraph>& graphs,
            const Function<std::unique_ptr<SystemDriver>(SystemRuntime&)>& driver);
    ~Conduct();

    // Runs from the first event to the last. Call it once. `responses`, if given, is told every commit.
    void play(World& world, RunControl& control, ResponseTally* responses = nullptr);

private:
    Run& run_;
    Bookings bookings_;
    NodeVerdicts verdicts_;
    std::optional<FairShare> share_;           // only if several parties take cores
    std::unique_ptr<StorageService> storage_;  // null without a store
    std::vector<std::unique_ptr<Coordinator>> coordinators_;
    std::unique_ptr<SystemRuntime> system_;     // replaces the coordinators; null without a system
    std::vector<MemberLogic> members_;          // only with several coordinators
    std::vector<LateNews> lateNews_;            // with a detector, one wraps each coordinator
    std::unique_ptr<ProgramHost> programs_;     // null without programs
    std::unique_ptr<DeviceShutdown> shutdown_;  // null without edge devices
    std::unique_ptr<Fleet> fleet_;              // null without autoscaler and spot nodes
    std::unique_ptr<LiveMonitor> monitor_;      // null without monitoring
};

}  // namespace loom
