// When the nodes of a run worked, idled and were down, and when its tasks waited.
#pragma once

#include <set>
#include <vector>

#include "core/results/causes/run_facts.h"
#include "core/results/trace/path_split.h"
#include "core/results/trace/timeline.h"

namespace loom::causes {

struct Stretch {
    Time begin, end;
    bool followsRepair = false;
    TaskId task = {};  // that waits in it
    [[nodiscard]] double seconds() const { return (end - begin).seconds(); }
};

// The s that they have in common.
double overlapOf(const std::vector<Stretch>& ascending, const Stretch& with);

// What the critical chain loses to pauses and slow-downs of nodes.
struct SlowdownLoss {
    double seconds = 0, ofWorst = 0;  // s in all, and in the one stretch that costs most
    NodeId node = {};                 // of that stretch
    TaskId task = {};
    Time begin = {}, end = {};
    std::set<TaskId> tasks = {};  // all that lose time
    bool isPause = false, isOfOneNode = true;
};

// What a node did until the last commit. Work is in core-seconds.
struct NodeHistory {
    std::vector<Stretch> idle, outages;
    double busy = 0, down = 0;
};

struct ScheduleFacts : RunFacts {
    explicit ScheduleFacts(const RunFacts& facts);

    // The s that the whole cluster needs for so many core-seconds of a node.
    [[nodiscard]] double shareOf(NodeId node, double work) const { return work * platform.node(node).speed / capacity; }
    // The s for which a node's work would fill all its cores.
    [[nodiscard]] double busyTimeOf(NodeId node) const { return nodes[node.index()].busy / platform.node(node).cores; }
    [[nodiscard]] double waitOf(TaskId id) const {
        const ScheduledTask& task = tasks[id.index()];
        return (task.start - task.ready - (task.fetchEnd - task.fetchBegin)).seconds();
    }

    // When the task's inputs could have reached the node, had each been sent as soon as it was made.
    [[nodiscard]] Time earliestInputsAt(NodeId node, TaskId task) const;

    // The same task in the other run. Null unless it has run in one piece in both.
    [[nodiscard]] const ScheduledTask* runIn(const RunFacts& other, TaskId id) const {
        const TaskId same = counterpart(id);
        const bool hasRun = same.valid() && tasks[id.index()].node.valid() && other.tasks[same.index()].node.valid();
        return hasRun ? &other.tasks[same.index()] : nullptr;
    }

    Estimator estimate;
    std::vector<ChainStep> chain, path;  // through cores and inputs, and through inputs alone
    PathSplit split;                     // of `chain`
    SlowdownLoss slowdown;
    std::vector<NodeHistory> nodes;
    std::vector<Stretch> waits;         // of the tasks of `path` for a core
    std::vector<Stretch> queued;        // in which any task waits for a core
    std::vector<Bar> lost;              // attempts whose results were not kept
    std::set<TaskId> repeated;          // their tasks
    double lostWork = 0, capacity = 0;  // core-seconds, and flop/s
};

// A possible cause, with the s of the gap that it explains.
struct Suspect {
    double seconds = 0;
    GapCause cause{};
};

// In link_cause.cpp.
Suspect suspectInLinks(const ScheduleFacts& worse, const ScheduleFacts& better);
// Its kind is none unless a task of the critical path waits longer for its data after it is ready.
GapCause causeInLateData(const ScheduleFacts& worse, const ScheduleFacts& better);

// In order_cause.cpp. Its kind is none unless a task of the critical path waits longer.
GapCause causeInOrder(const ScheduleFacts& worse, const ScheduleFacts& better);
// The node `busy` has work that the better run gives to `idle`, which is marked in that stretch.
GapCause causeInShares(const ScheduleFacts& worse, const ScheduleFacts& better, NodeId busy, NodeId idle, const Stretch& stretch);

// In slowdown_cause.cpp. Sets `slowdown`, and takes the pauses out of the chain's transfers.
void takeSlowdowns(ScheduleFacts& facts);
// The run must have lost time to one.
GapCause causeInSlowdown(const ScheduleFacts& worse);

}  // namespace loom::causes
