// Brings the inputs of tasks to their nodes, from other nodes or from a store.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/logic/coordinator/recovery/result_checks.h"
#include "sim/logic/coordinator/tables/data_table.h"
#include "sim/logic/coordinator/tables/speculative_attempts.h"
#include "sim/logic/coordinator/tables/start_candidates.h"
#include "sim/logic/coordinator/tables/task_table.h"

namespace loom {

struct StoreNews;

// The mover alone changes where objects are. At most one transfer of an object to a node is under way, and all consumers there
// share it. A task whose last input arrives is offered as a candidate. What is lost is reported to the Disturbance, and is asked
// for again only when the recovery calls fetchInputs().
class DataMover {
public:
    DataMover(const CoordinatorSetup& setup, const Bookings& bookings, TaskTable& tasks, ActivityTable& activities,
              ResultChecks& checks, SpeculativeAttempts& speculative, StartCandidates& candidates, Disturbance& disturbance);

    [[nodiscard]] const DataTable& locations() const { return data_; }
    // Whether the object was made by a task, and is nowhere any more.
    [[nodiscard]] bool isLost(DataId data) const;
    // Whether the node is as near to the task's data as the task's terms ask.
    [[nodiscard]] bool isNearEnough(TaskId task, NodeId node) const;
    // Why a placed task waits for a stored input, as the end of a sentence; empty if it does not.
    [[nodiscard]] Message storeTrouble(TaskId task) const;

    // Requests the task's inputs that are neither on the node nor on their way there. Returns how many are not on the node.
    std::uint32_t fetchInputs(TaskId task, NodeId node, Context& context);
    // Requests an object that is neither on the node nor on its way there.
    void fetch(DataId data, NodeId to, Context& context);
    // The outputs of the task, which has just committed, are on its node. They are sent on to consumers that are placed
    // elsewhere.
    void publishOutputs(TaskId task, Context& context);

    void transferArrived(const Arrived& arrived, Context& context);
    // A node that is cut off for good is switched off, so that its work is recovered as after a crash.
    void transferLost(const Lost& lost, Context& context);
    // A read from the store has arrived or has broken off.
    void readEnded(const StoreNews& news, Context& context);
    // The store may be able to serve the object now, so placed tasks that could get it from nowhere ask again.
    void offerStored(DataId data, Context& context);

    void setStorageUp(bool up);
    // Stops the transfers to a node, or to all nodes where that is none().
    void cancelTransfers(NodeId to, Reason reason, Context& context);
    // Every copy on the node is lost.
    void forgetNode(NodeId node, Context& context);

private:
    void arrive(DataId data, NodeId node, bool produced, Context& context);
    void wakeConsumer(TaskId consumer, DataId data, NodeId node, bool produced, Context& context);
    bool readStored(DataId data, NodeId to);
    bool writeStored(DataId data, NodeId from, Context& context);
    [[nodiscard]] bool isBorrowed(DataId data) const;
    void returnBorrowed(TaskId committed);

    const CoordinatorSetup setup_;
    const Bookings& bookings_;
    TaskTable& tasks_;
    ActivityTable& activities_;
    ResultChecks& checks_;
    SpeculativeAttempts& speculative_;
    StartCandidates& candidates_;
    Disturbance& disturbance_;
    DataTable data_;
    std::set<DataId> unserved_;  // objects that are wanted, but only on the storage node while it is down
    std::vector<DataId> lost_;   // scratch
    // The tasks that have fetched a borrowed object to a node. Some of them are done with it.
    std::map<std::pair<DataId, NodeId>, std::set<TaskId>> borrowers_;
};

}  // namespace loom
