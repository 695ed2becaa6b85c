// What the master of MapReduce knows of its jobs and tasks, and the queues of those that wait for a slot.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "core/features/mapreduce/mapreduce_plan.h"
#include "core/features/schedulers/frameworks/locality.h"
#include "sim/features/dataflow/shuffle.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// The maps or the reduces of a job.
struct MapReduceSideState {
    std::optional<PendingTasks> queue;  // set while its tasks may begin
    LocalityWait wait{Time::zero(), Time::zero()};
    std::uint32_t queued = 0, backupsQueued = 0;  // `queued` includes `backupsQueued`
    std::uint32_t done = 0;                       // excludes maps whose output is lost
    std::set<AttemptId> running;
    std::uint32_t timed = 0;  // number of first commits
    double seconds = 0;       // the total time of their attempts
    bool closing = false;     // so few tasks remain that all get speculative attempts

    [[nodiscard]] std::uint32_t waiting() const { return queued - backupsQueued; }
};

struct MapReduceJobState {
    std::array<MapReduceSideState, 2> sides;
    std::vector<Shuffle> shuffles;               // by stage of its maps
    std::vector<TaskId> unneeded;                // maps whose output was lost when no reduce lacked it
    std::map<NodeId, std::uint32_t> failuresOn;  // the job's failed attempts, by node
    std::vector<NodeId> blacklist;
    std::uint32_t fetching = 0;  // attempts of its reduces
    std::uint32_t joined = 0;    // nodes that work for it, in the order of MapReduceAssigner
};

struct MapReduceTaskState {
    enum class Queued : std::uint8_t { no, first, backup };
    Queued queued = Queued::no;
    std::uint16_t failures = 0, badRecords = 0;
    bool everDone = false;
    AttemptId backup = {};  // its latest speculative attempt
    std::vector<NodeId> failedOn = {};
};

// The runtime must outlive it.
class MapReduceBoard {
public:
    explicit MapReduceBoard(SystemRuntime& system);

    [[nodiscard]] std::uint32_t jobOf(TaskId task) const { return chain.stageOf(task).job; }
    [[nodiscard]] MapReduceSideState& sideOf(TaskId task) { return jobs[jobOf(task)].sides[chain.stageOf(task).side]; }
    // Whether the task skips the record that has made it fail.
    [[nodiscard]] bool skips(TaskId task) const;
    // Nothing begins or commits without a master.
    [[nodiscard]] bool hasMaster() const { return !masterAway && (!master.valid() || !runtime.nodes().isDown(master)); }

    // A failed task goes first, a speculative attempt last. The task's side must have a queue.
    void enqueue(TaskId task, MapReduceTaskState::Queued as, std::vector<NodeId> preferred);
    // Returns how the task was queued.
    MapReduceTaskState::Queued dequeue(TaskId task);
    // Changes by `step` how many are done, and the gauge of that.
    void countDone(TaskId task, int step);

    SystemRuntime& runtime;
    const MapReducePlan& plan;
    const MapReduceChain& chain;
    const MapReduceSettings& settings;
    std::vector<MapReduceJobState> jobs;
    std::vector<MapReduceTaskState> tasks;
    std::vector<std::uint32_t> active;      // jobs whose tasks run or wait, the oldest first
    std::array<std::uint64_t, 2> queued{};  // queued tasks of all jobs, by side
    std::vector<TaskId> fresh;              // queued since slots were last filled
    bool news = false;                      // a task may fit where none did
    NodeId master;
    bool masterAway = false;  // the master is restarting

private:
    std::array<double, 2> done_{};
};

}  // namespace loom
