// Runs a StepProgram on a group of workers: their computing, and the collectives beside it.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/base/function.h"
#include "core/features/training/data_parallel/step_program.h"
#include "sim/features/ranks/collectives/collective_run.h"
#include "sim/features/ranks/gang/gang.h"

namespace loom {

// Workers where they are now.
struct StepWorkers {
    std::shared_ptr<const CollectiveMembers> members;
    std::vector<AttemptId> attempts;
};
StepWorkers stepWorkersOf(const SystemRuntime& runtime, const Gang& gang, const std::vector<std::uint32_t>& ranks);

// One step at a time. A worker that cannot compute is in the phase `waiting` while another is not ready for the collective that
// it needs, and in `collective` from then on. The runtime must outlive it.
class TrainingStepRun {
public:
    struct Hooks {
        AttemptPhase afterwards = AttemptPhase::waiting;  // the phase of a worker that has finished
        bool notesExchanges = false;
        Function<void(const StepExchange&)> firstLeft = {};  // the first worker has left it
        SystemRuntime::Then done = {};                       // all are through; never called from begin()
    };

    TrainingStepRun(SystemRuntime& runtime, StepWorkers stepWorkers, std::shared_ptr<const StepProgram> program, Hooks hooks);
    TrainingStepRun(const TrainingStepRun&) = delete;
    TrainingStepRun& operator=(const TrainingStepRun&) = delete;
    // The work of the attempts has ended or been interrupted by then.
    ~TrainingStepRun() { cancel(); }

    // `loads` has the load of each worker.
    void begin(const std::vector<double>& loads);
    // Ends its collectives. The work under way is the caller's to interrupt.
    void cancel();

private:
    struct Worker {
        double load = 0;
        std::uint32_t segment = 0;                          // the next segment
        std::uint32_t released = 0, entered = 0, left = 0;  // counts of exchanges
        bool computes = false, through = false;
    };
    struct Exchange {
        std::uint32_t ready = 0;  // number of workers
        Time readyAt = {};
        std::unique_ptr<CollectiveRun> run = {};
        std::vector<std::uint32_t> waiting = {};  // workers that wait until all are ready
    };

    void advance(std::uint32_t place);
    void release(std::uint32_t place);
    void enterNext(std::uint32_t place);
    void leave(std::uint32_t place);
    void stall(std::uint32_t place);
    void showStalled();
    void show(std::uint32_t place, AttemptPhase phase);

    SystemRuntime& runtime_;
    std::shared_ptr<const CollectiveMembers> members_;
    std::vector<AttemptId> attempts_;
    std::shared_ptr<const StepProgram> program_;
    Hooks hooks_;
    std::vector<Worker> workers_;
    std::vector<Exchange> exchanges_;
    std::vector<std::uint32_t> stalled_;  // workers that stalled in this instant
    std::uint32_t through_ = 0;
    Time begun_, lastOver_;
    Ticket showing_;
};

}  // namespace loom
