// Jobs and their stages: what is submitted when, and what is submitted again. After DAGScheduler.scala.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "core/base/function.h"
#include "sim/features/spark/spark_lineage.h"

namespace loom {

// Its arguments must outlive it.
class SparkDag {
public:
    struct Calls {
        // An attempt of the stage is to run those tasks for the action, which was submitted as the job of that number.
        Function<void(SparkSetName name, std::uint32_t action, std::vector<TaskId> tasks)> submit;
        // The stage launches nothing more. With `kill`, its running tasks are not needed either.
        Function<void(std::uint32_t stage, bool kill)> close;
    };

    SparkDag(SystemRuntime& runtime, const SparkPlan& plan, SparkMemory& memory, SparkShuffles& shuffles,
             const SparkLineage& lineage, Calls calls);

    void start();
    // Every task of the stage's attempt has succeeded.
    void tasksDone(std::uint32_t stage);
    // A task of that attempt of its stage could not fetch. Returns false if a later attempt has been submitted.
    bool fetchFailed(TaskId task, std::uint32_t attempt);
    // The task has committed, and must run again.
    void redo(TaskId task);
    // The driver's program ends with an exception.
    void abort(std::uint32_t stage, const Message& why);
    [[nodiscard]] Message waitsFor() const;

private:
    enum class State : std::uint8_t { idle, waiting, running, failed };
    struct Stage {
        State state = State::idle;
        std::uint32_t attempts = 0, failuresInARow = 0;
        std::uint32_t action = 0;  // the action that it runs for
        std::uint32_t users = 0;   // jobs that end in it and have not ended, and children that may yet run
        bool hasResult = false;    // only for a stage that does not shuffle
        Time waitingSince = Time::never();
        std::uint32_t lastParent = 0;          // the last parent that has ended while it waited
        std::vector<std::uint32_t> jobs = {};  // jobs that are submitted and end in it
    };
    struct Job {
        std::uint32_t awaited = 0;  // how many earlier actions it still waits for
        std::uint32_t number = 0;
        bool active = false;
        std::vector<std::uint32_t> followers = {};
    };

    [[nodiscard]] bool isAvailable(std::uint32_t stage) const;
    [[nodiscard]] std::uint32_t missingOf(std::uint32_t stage) const;
    [[nodiscard]] TaskId firstOf(std::uint32_t stage) const { return plan_.stages[stage].task(0); }
    void planJob(std::uint32_t action);
    void submitJob(std::uint32_t action);
    void noteSkipped(std::uint32_t action);
    void endJob(std::uint32_t action);
    void release(std::uint32_t stage);
    void submit(std::uint32_t stage, std::uint32_t action);
    void submitTasks(std::uint32_t stage);
    void noteAdaptation(std::uint32_t stage);
    void resubmitFailed();

    SystemRuntime& runtime_;
    const SparkPlan& plan_;
    SparkMemory& memory_;
    SparkShuffles& shuffles_;
    const SparkLineage& lineage_;
    Calls calls_;
    std::vector<Stage> stages_;
    std::vector<Job> jobs_;
    std::set<std::uint32_t> failed_;
    Time resubmitAt_;
    std::uint32_t submitted_ = 0, ended_ = 0;
};

}  // namespace loom
