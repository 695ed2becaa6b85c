// What an attempt does on its executor, from its launch to its result.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "core/base/function.h"
#include "sim/features/spark/spark_broadcasts.h"
#include "sim/features/spark/spark_lineage.h"

namespace loom {

// It starts, gets its broadcasts, reads splits and cached partitions, fetches, computes, spills and merges, caches, and writes
// its output. Its arguments must outlive it.
class SparkRunner {
public:
    struct Calls {
        Function<void(AttemptId, double inputBytes)> succeeded;
        Function<void(AttemptId, Reason)> failed;
        Function<void(AttemptId, const SparkFetchFailure&)> fetchFailed;
    };

    SparkRunner(SystemRuntime& runtime, const SparkPlan& plan, SparkMemory& memory, SparkShuffles& shuffles,
                SparkLineage& lineage, Calls calls);

    AttemptId launch(TaskId task, NodeId node);
    // The attempt is over, however it ended.
    void forget(AttemptId attempt);
    void executorLost(NodeId node) { broadcasts_.lose(node); }
    // B/s: its input over the time that it will take if it goes on as it does.
    [[nodiscard]] double inputRate(AttemptId attempt) const;

private:
    using Step = void (SparkRunner::*)(AttemptId);
    struct Work {
        TaskId task;
        NodeId node;
        std::uint32_t stage = 0, index = 0;
        SparkNeeds needs = {};
        std::vector<FlowOrder> cacheReads = {};
        std::vector<NodeId> unreachable = {};
        Time computing = {};  // nominal, of what is left to compute()
        Time computeBegan = Time::never(), computed = Time::never();
        std::uint32_t awaited = 0;                   // things that go on side by side
        double memory = 0, spilled = 0, toDisk = 0;  // B
    };

    [[nodiscard]] Time recorded(const Work& work, std::vector<double> RecordedStage::*list) const;
    [[nodiscard]] const SparkMemory::Copy* copyFor(const Work& work, std::uint32_t dataset) const;
    SystemRuntime::Then joining(AttemptId attempt, Step next);
    SystemRuntime::FlowThen orFail(AttemptId attempt, SystemRuntime::Then then);
    void onDisk(AttemptId attempt, AttemptPhase phase, FlowPurpose purpose, double bytes, Step next);

    void start(AttemptId attempt);
    void walkLineage(AttemptId attempt);
    void read(AttemptId attempt);
    void fetch(AttemptId attempt);
    void compute(AttemptId attempt);
    void spill(AttemptId attempt);
    void merge(AttemptId attempt);
    void cache(AttemptId attempt);
    void write(AttemptId attempt);
    void succeed(AttemptId attempt);

    SystemRuntime& runtime_;
    const SparkPlan& plan_;
    SparkMemory& memory_;
    SparkShuffles& shuffles_;
    SparkLineage& lineage_;
    SparkBroadcasts broadcasts_;
    Calls calls_;
    std::map<AttemptId, Work> works_;
};

}  // namespace loom
