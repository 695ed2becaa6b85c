// The map outputs of the running jobs: what becomes of those that are lost, and of fetches that break.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <map>
#include <utility>

#include "core/base/function.h"
#include "core/features/mapreduce/mapreduce_messages.h"
#include "sim/features/mapreduce/mapreduce_board.h"
#include "sim/features/mapreduce/mapreduce_workers.h"

namespace loom {

// A map whose output is lost runs again only when a reduce lacks it. The board and the workers must outlive it.
class MapReduceOutputs {
public:
    // `redo` queues a map that had committed.
    MapReduceOutputs(MapReduceBoard& board, const MapReduceWorkers& workers, Function<void(TaskId)> redo);

    // The map has committed there.
    void add(TaskId map, NodeId node);
    // `rule` is lostWithNode or lostWithDisk.
    void lose(NodeId node, MapReduceRule rule);
    // A new attempt of the reduce will fetch everything.
    void needAll(TaskId reduce);
    // Returns false if the attempt gives up.
    bool fetchFailed(AttemptId attempt, std::uint32_t shuffle, const FetchFailure& failure);
    void forget(AttemptId attempt) { troubles_.erase(attempt); }

private:
    struct Trouble {
        std::map<NodeId, std::uint32_t> failures = {};
        double fetched = -1;  // the share fetched at `since`, unchanged since then
        Time since = {};
    };

    void lose(std::uint32_t job, NodeId node, MapReduceRule rule, std::initializer_list<double> amounts);
    void report(std::uint32_t job, NodeId from);

    MapReduceBoard& board_;
    SystemRuntime& runtime_;
    const MapReduceWorkers& workers_;
    Function<void(TaskId)> redo_;
    std::map<AttemptId, Trouble> troubles_;
    std::map<std::pair<std::uint32_t, NodeId>, std::uint32_t> reports_;  // reports of failed fetches, by job and holder
};

}  // namespace loom
