// The workers of MapReduce: they take attempts through their steps, and say how far each is.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "core/base/function.h"
#include "core/features/mapreduce/attempt_steps.h"
#include "core/features/mapreduce/mapreduce_messages.h"
#include "sim/features/mapreduce/mapreduce_board.h"
#include "sim/features/mapreduce/mapreduce_files.h"

namespace loom {

// The board and the files must outlive it.
class MapReduceWorkers {
public:
    // What the workers tell the master.
    struct Reports {
        Function<void(AttemptId, double spilledBytes)> done;
        Function<void(AttemptId, MapReduceRule, Reason)> failed;  // the attempt is still running
        Function<void(AttemptId, std::uint32_t shuffle, const FetchFailure&)> fetchFailed;
    };

    MapReduceWorkers(MapReduceBoard& board, MapReduceFiles& files, Reports reports);

    AttemptId begin(TaskId task, NodeId node);
    // Call this when the attempt has ended.
    void forget(AttemptId attempt);

    // 0 to 1, weighted as Hadoop's. Of a silent node, what it last said. A flow is assumed to be as far as on an idle node.
    double progress(AttemptId attempt);
    [[nodiscard]] bool fetches(AttemptId attempt) const;
    [[nodiscard]] bool hasYetToFetch(AttemptId attempt) const;
    // The share of its partition that a fetching attempt has.
    [[nodiscard]] double fetched(AttemptId attempt) const;

private:
    struct Course {
        std::vector<MapReduceStep> steps;
        std::size_t next = 0;  // the next step; the previous one is in progress
        Time since = {};
        std::uint32_t fetching = 0;  // number of shuffles
        double progress = 0;
    };

    void advance(AttemptId attempt);
    void take(AttemptId attempt, const MapReduceStep& step);
    void useDisk(AttemptId attempt, const MapReduceStep& step);
    void fetch(AttemptId attempt, double diskShare);
    [[nodiscard]] MapReduceJobState& jobOf(AttemptId attempt) const;
    void explain(TaskId task, NodeId node);
    [[nodiscard]] double partDone(AttemptId attempt, const Course& course) const;

    MapReduceBoard& board_;
    SystemRuntime& runtime_;
    MapReduceFiles& files_;
    Reports reports_;
    std::vector<MapReducePace> paces_;  // by node
    std::map<AttemptId, Course> attempts_;
};

}  // namespace loom
