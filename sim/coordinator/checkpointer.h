// Runs the attempts of tasks with save points (TaskTerms::save): read the last state, compute, write the state, compute again.
#pragma once

#include <map>
#include <vector>

#include "core/graph/task_graph.h"
#include "sim/booking/bookings.h"
#include "sim/coordinator/activity_table.h"

namespace loom {

// A state of some bytes outlives a crash of the node that keeps it, but cannot be read while that is down: the attempt then
// starts from the beginning. A write that fails leaves the state before it. All it refers to must outlive it.
class Checkpointer {
public:
    Checkpointer(const TaskGraph& graph, const Platform& platform, const Bookings& bookings, ActivityTable& activities)
        : graph_(&graph), platform_(&platform), bookings_(&bookings), activities_(&activities) {}

    // Instead of requesting `compute`, whose duration is what precedes the task's own `work`.
    void begin(const Compute& compute, Time work, Context& context);
    // What such an attempt would take that begins on the node now, alone on links and disks.
    [[nodiscard]] Time expected(TaskId task, NodeId node, Time work) const;
    // Of a ComputeDone. False: the attempt is through, or has no save points.
    bool pause(ActivityId id, Context& context);
    // Ignores transfers that are not its own.
    void transferEnded(ActivityId transfer, bool arrived, Context& context);
    // After the events of an instant, when it is known which nodes are up.
    void goOn(Context& context);
    // Attempts with a part on the node that do not compute at this moment, so that no world reports their failure.
    [[nodiscard]] std::vector<ActivityId> pausedOn(NodeId node) const;
    // The attempt has failed or was stopped.
    void drop(ActivityId id, Context& context);
    // Whether the task has saved a further state than ever before since this was last asked: failures do not keep it from its
    // end.
    bool hasAdvanced(TaskId task);
    // The next attempt of the task starts from the beginning.
    void forget(TaskId task) { states_.erase(task); }

private:
    struct State {
        double share = 0;  // of the task's work
        NodeId keeper;     // none(): it has no bytes, and is always at hand
    };
    struct Attempt {
        enum class Step : std::uint8_t { read, compute, write, giveUp };  // giveUp: reading or writing
        Compute compute;
        Time work, done = {};
        Step next = Step::compute;
        bool paused = false;
        State moving = {};  // what is read or written
        ActivityId transfer = {};
    };
    [[nodiscard]] const State* readable(TaskId task) const;
    [[nodiscard]] NodeId keeperFor(TaskId task, NodeId node) const;
    void computeOn(Attempt& attempt, Context& context);
    void moveState(Attempt& attempt, Context& context);
    void stateMoved(Attempt& attempt, Context& context);

    const TaskGraph* graph_;
    const Platform* platform_;
    const Bookings* bookings_;
    ActivityTable* activities_;
    std::map<TaskId, State> states_;
    std::map<TaskId, double> furthest_;  // share, as of hasAdvanced()
    std::map<ActivityId, Attempt> attempts_;
    std::map<ActivityId, ActivityId> attemptOf_;  // by transfer
    std::vector<ActivityId> due_;                 // attempts that take their next step in this instant
};

}  // namespace loom
