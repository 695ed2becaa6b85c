// Gives free slots to waiting tasks: the oldest job first, and of it a task whose split is on the node, then in its rack, then
// any.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "core/base/function.h"
#include "sim/features/mapreduce/mapreduce_board.h"
#include "sim/features/mapreduce/mapreduce_files.h"
#include "sim/features/mapreduce/mapreduce_slots.h"

namespace loom {

// Without heartbeats all free slots are filled at once, the nodes in turn. At a heartbeat one node gets as many maps as it has
// room for, but only one from another rack and one reduce (JobQueueTaskScheduler of Hadoop). Where maps and reduces compete for
// cores, reduces ramp up as in RMContainerAllocator. Its arguments must outlive it.
class MapReduceAssigner {
public:
    using Launch = Function<void(TaskId, NodeId)>;

    MapReduceAssigner(MapReduceBoard& board, MapReduceSlots& slots, const MapReduceFiles& files, Launch launch);

    // The nodes join the job from now on.
    void open(std::uint32_t job);
    // Returns true if anything had changed.
    bool assign();
    // Whether a free slot could take a waiting task of the job's side, locality apart.
    [[nodiscard]] bool hasRoom(std::uint32_t job, MapReduceSide side) const;
    // Says why the tasks that were queued since the last call still wait.
    void explainWaits();

private:
    // What may still be given in one round of offers.
    struct Quota {
        std::uint64_t remoteMaps, reduces;
    };

    void join(std::uint32_t job, Time opened);
    void offerAll();
    void offer(const std::vector<NodeId>& nodes, Quota quota);
    void fill(std::uint32_t job, MapReduceSide side, const std::vector<NodeId>& nodes, Quota& quota, std::uint64_t most);
    bool placeOne(std::uint32_t job, MapReduceSide side, NodeId node, Locality farthest, Quota& quota);
    void letPass(MapReduceSideState& side, TaskId task, NodeId node);
    void awaitHeartbeat();
    [[nodiscard]] bool mayRun(TaskId task, NodeId node) const;
    [[nodiscard]] std::uint64_t reduceLimit(std::uint32_t job) const;

    MapReduceBoard& board_;
    SystemRuntime& runtime_;
    MapReduceSlots& slots_;
    const MapReduceFiles& files_;
    Launch launch_;
    CoreWidth width_;
    Time period_;
    std::vector<NodeId> joinOrder_;    // the order in which nodes with slots join a job
    std::vector<std::uint32_t> rank_;  // by node: its index in joinOrder_
    std::vector<NodeId> joiners_;      // nodes that joined since the last offers
    Time askedUntil_;                  // every node has asked by then since the last change
    Time nextBeat_ = Time::never();    // the heartbeat for which a timer is set
    Time firstUnheard_;                // earlier heartbeats are over
    Ticket timer_;
    std::set<Time> wakes_;  // times at which a wait for locality ends
};

}  // namespace loom
