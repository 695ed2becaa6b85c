// The shuffle files of all stages: where the driver believes them to be (MapOutputTracker.scala), and the fetches of tasks, which
// find out (ShuffleBlockFetcherIterator.scala, RetryingBlockTransferor.java).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <vector>

#include "core/base/function.h"
#include "sim/features/dataflow/shuffle.h"
#include "sim/features/spark/spark_executors.h"

namespace loom {

struct SparkFetchFailure {
    std::uint32_t stage = 0;  // the stage whose output is missing
    NodeId from = {};         // none() if the driver knows no place of it
    std::uint32_t map = 0;
};

// Its arguments must outlive it.
class SparkShuffles {
public:
    struct Calls {
        SystemRuntime::Then done;
        Function<void(const SparkFetchFailure&)> failed;
    };

    SparkShuffles(SystemRuntime& runtime, const SparkPlan& plan, SparkExecutors& executors);

    // What the driver believes, of a stage that shuffles.
    [[nodiscard]] const MapOutputs& registered(std::uint32_t stage) const { return stages_[stage]->registered; }
    // Where the output of the task lay last.
    [[nodiscard]] NodeId lastHolder(std::uint32_t stage, std::uint32_t map) const { return stages_[stage]->holders[map]; }
    [[nodiscard]] std::size_t countOn(NodeId node) const;
    void add(std::uint32_t stage, std::uint32_t map, NodeId node);
    void unregister(std::uint32_t stage, std::uint32_t map);
    // Unregisters the node's outputs, and returns the tasks that made them.
    std::vector<TaskId> unregisterOn(NodeId node);
    // The files are gone from the node, whatever the driver believes.
    void destroyOn(NodeId node);
    // No job will read the stage's files any more.
    void release(std::uint32_t stage);

    // One of the calls follows, possibly at once, unless the attempt ends first.
    void fetch(AttemptId attempt, const std::vector<SparkFetch>& fetches, Calls calls);
    void forget(AttemptId attempt) { fetching_.erase(attempt); }

private:
    struct Stage {
        Shuffle files;
        MapOutputs registered;
        std::vector<NodeId> holders;
        std::set<std::uint32_t> staleOutputs = {};  // registered, and gone
    };
    // Failed fetches with one node, in one shuffle.
    struct Trouble {
        std::uint32_t map = 0, retries = 0;
        bool waiting = false, hopeless = false;
    };
    struct Fetching {
        Calls calls;
        std::vector<SparkFetch> left;  // the last one is under way
        std::map<NodeId, Trouble> troubles = {};
        bool arrived = false;
    };

    void fetchNext(AttemptId attempt);
    void broken(AttemptId attempt, NodeId from, std::uint32_t map, bool hopeless);
    void retry(AttemptId attempt, NodeId from);
    void goOn(AttemptId attempt);

    SystemRuntime& runtime_;
    const SparkPlan& plan_;
    SparkExecutors& executors_;
    std::vector<std::unique_ptr<Stage>> stages_;  // null for those that do not shuffle
    std::set<std::uint32_t> needed_;              // stages that have had an output, and are not released
    std::map<AttemptId, Fetching> fetching_;
};

}  // namespace loom
