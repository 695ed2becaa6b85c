// The teams of workers as the parameter servers see them: each pulls the weights, computes, and pushes its gradients.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "core/base/function.h"
#include "core/features/training/data_parallel/data_parallel_plan.h"
#include "sim/features/training/data_parallel/step_run.h"

namespace loom {

// A team has one push under way at a time; buckets that become ready meanwhile travel together in the next. The runtime and the
// gang must outlive it.
class ShardClients {
public:
    using Load = Function<double(std::uint32_t rank)>;     // asked when the weights have arrived
    using Delivered = Function<void(std::uint32_t team)>;  // its whole gradient is at the servers, and its workers wait

    ShardClients(SystemRuntime& runtime, Gang& gang, Load load, Delivered delivered);

    // The team's workers must have nodes.
    void add(std::uint32_t team);
    // The work of the team's attempts must have ended or been interrupted.
    void remove(std::uint32_t team);
    [[nodiscard]] bool has(std::uint32_t team) const { return teams_[team].run != nullptr; }
    [[nodiscard]] bool isBusy(std::uint32_t team) const { return teams_[team].busy; }
    [[nodiscard]] std::uint32_t count() const { return static_cast<std::uint32_t>(teams_.size()); }

    // Begins step `clock` of an idle team, on weights that contain `updates` updates.
    void begin(std::uint32_t team, std::uint64_t clock, std::uint64_t updates);
    // Interrupts its workers, and so also the flows of the shards among them.
    void abandon(std::uint32_t team);
    // The phase of the dedicated servers.
    void showServers(AttemptPhase phase);

private:
    struct Team {
        std::unique_ptr<TrainingStepRun> run = {};
        std::vector<ShardSlice> slices = {};
        std::uint32_t buckets = 0;
        bool busy = false;
        std::vector<Ticket> wave = {};   // the flows of its pull or push
        std::uint32_t underWay = 0;      // flows of `wave`
        std::uint32_t readyBuckets = 0;  // buckets of the current step
        double readyBytes = 0;           // bytes that are not on their way yet
        bool hasReady = false;
    };

    void moveWave(std::uint32_t team, FlowPurpose purpose, double bytes);
    void compute(std::uint32_t team);
    void push(std::uint32_t team);
    void cancelWave(Team& team);
    void show(std::uint32_t first, std::uint32_t ranks, AttemptPhase phase);

    SystemRuntime& runtime_;
    Gang& gang_;
    const DataParallelPlan& plan_;
    Load load_;
    Delivered delivered_;
    std::vector<Team> teams_;
    std::map<std::uint32_t, std::shared_ptr<const StepProgram>> programs_;  // by the size of a team
};

}  // namespace loom
