// The task sets of the stages that run, and what becomes of each attempt. After statusUpdate and executorLost of
// TaskSchedulerImpl.scala, handleFailedTask of TaskSetManager.scala, and handleTaskCompletion of DAGScheduler.scala.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "sim/features/spark/spark_dag.h"
#include "sim/features/spark/spark_runner.h"
#include "sim/features/spark/spark_speculation.h"

namespace loom {

// Its arguments must outlive it.
class SparkScheduler {
public:
    SparkScheduler(SystemRuntime& runtime, const SparkPlan& plan, const SparkExecutors& executors, SparkMemory& memory,
                   SparkShuffles& shuffles, SparkLineage& lineage);

    void start() { dag_.start(); }
    void settle() { offers_.settle(); }
    // With `counts`, it is the application's fault.
    void failed(AttemptId attempt, Reason reason, bool counts);
    // An executor has come or gone there.
    void executorChanged(NodeId node);
    // Its attempts have failed. With `outputsLost`, nothing serves its shuffle files.
    void executorLost(NodeId node, bool outputsLost);
    [[nodiscard]] bool hasTasks() const { return !sets_.empty(); }
    [[nodiscard]] Message waitsFor() const { return dag_.waitsFor(); }

private:
    struct Attempt {
        std::shared_ptr<SparkStageAttempt> set;
        std::uint32_t index = 0;
        bool speculative = false;
    };

    void submit(SparkSetName name, std::uint32_t action, std::vector<TaskId> tasks);
    void open(SparkSetName name, std::vector<TaskId> tasks);
    void close(std::uint32_t stage, bool kill);
    void launch(SparkStageAttempt& set, const SparkTaskSet::Launch& launch, NodeId node);
    void admitAsLogged(const std::shared_ptr<SparkStageAttempt>& set, std::uint32_t index);
    void markReady(TaskId task);
    Attempt forget(AttemptId attempt);
    void succeeded(AttemptId attempt, double inputBytes);
    void countFailure(const Attempt& attempt, TaskId task, NodeId node);
    void fetchFailed(AttemptId attempt, const SparkFetchFailure& failure);
    void runAgain(TaskId task, Reason reason, std::uint32_t failures);
    void unschedulable(const SparkStageAttempt& set, std::uint32_t index);
    std::vector<TaskId> unregisterOn(NodeId node);

    SystemRuntime& runtime_;
    const SparkPlan& plan_;
    const SparkSettings& settings_;
    const SparkExecutors& executors_;
    SparkShuffles& shuffles_;
    const SparkLineage& lineage_;
    SparkPools pools_;
    SparkOffers offers_;
    SparkRunner runner_;
    SparkSpeculation speculation_;
    SparkDag dag_;
    std::map<std::uint32_t, std::shared_ptr<SparkStageAttempt>> sets_;  // by stage: those that may launch
    std::map<std::uint32_t, Ticket> delayed_;                           // by stage: sets that are about to open
    std::map<AttemptId, Attempt> attempts_;
    std::vector<bool> ready_;  // by task
    // Spark's epochs: losses of map outputs are counted, and each node has the count of its last.
    std::size_t losses_ = 0;
    std::vector<std::size_t> lostAt_;
};

}  // namespace loom
