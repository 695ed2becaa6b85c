// Which running tasks get a speculative attempt: by Google's rule, by that of Hadoop 1, or by that of Hadoop 2 and 3.
#pragma once

#include <cstdint>

#include "core/base/function.h"
#include "sim/features/mapreduce/mapreduce_board.h"
#include "sim/features/mapreduce/mapreduce_workers.h"

namespace loom {

// No rule acts while a task of the same side and job still waits for its first slot. The board and the workers must outlive it.
class MapReduceSpeculator {
public:
    MapReduceSpeculator(MapReduceBoard& board, MapReduceWorkers& workers, Function<void(TaskId)> backUp);

    // The job's tasks begin.
    void watch(std::uint32_t job);
    // An attempt of the task has begun or ended.
    void review(TaskId task);

private:
    [[nodiscard]] bool applies(std::uint32_t job, MapReduceSide side) const;
    // Whether the task has one attempt, and no other is queued.
    [[nodiscard]] bool runsAlone(TaskId task) const;
    void backUpRemaining(TaskId task);
    void scan(std::uint32_t job);
    void scanForGaps(std::uint32_t job, MapReduceSide side);
    bool scanForGain(std::uint32_t job, MapReduceSide side);

    MapReduceBoard& board_;
    SystemRuntime& runtime_;
    MapReduceWorkers& workers_;
    Function<void(TaskId)> backUp_;
    Time lastChange_;
};

}  // namespace loom
