#include "sim/logic/coordinator/data_mover.h"

#include <algorithm>
#include <cassert>
#include <iterator>

#include "sim/logic/hosting/store_port.h"

namespace loom {

DataMover::DataMover(const CoordinatorSetup& setup, const Bookings& bookings, TaskTable& tasks, ActivityTable& activities,
                     ResultChecks& checks, SpeculativeAttempts& speculative, StartCandidates& candidates,
                     Disturbance& disturbance)
    : setup_(setup),
      bookings_(bookings),
      tasks_(tasks),
      activities_(activities),
      checks_(checks),
      speculative_(speculative),
      candidates_(candidates),
      disturbance_(disturbance),
      data_(setup.graph, setup.platform, setup.options.inputsOnDisk, setup.store) {}

bool DataMover::isLost(DataId data) const {
    const TaskId producer = setup_.graph.producer(data);
    return producer.valid() && tasks_.is(producer, TaskStage::committed) && !data_.exists(data);
}

bool DataMover::isNearEnough(TaskId task, NodeId node) const {
    const DataId near = setup_.estimate.nearData(task);
    return !near.valid() || setup_.estimate.isNearEnough(task, node, data_.origin(near));
}

// --- between nodes ---

std::uint32_t DataMover::fetchInputs(TaskId task, NodeId node, Context& context) {
    std::uint32_t missing = 0;
    for (const DataId data : setup_.graph.inputs(task)) {
        if (setup_.store != nullptr && isBorrowed(data)) borrowers_[{data, node}].insert(task);
        const DataTable::Presence presence = data_.presence(data, node);
        if (presence == DataTable::Presence::here) continue;
        ++missing;
        if (presence == DataTable::Presence::absent) fetch(data, node, context);
    }
    return missing;
}

void DataMover::fetch(DataId data, NodeId to, Context& context) {
    assert(data_.presence(data, to) == DataTable::Presence::absent);
    if (setup_.store != nullptr && readStored(data, to)) {
        // Graphs that share cores take their turns after the store has settled; this timer does nothing but let it settle again.
        if (setup_.share != nullptr) context.request(Timer{kAdditionTimer, Time::zero()});
        return;
    }
    const NodeId from = data_.sender(data, to);
    if (!from.valid()) {
        if (data_.exists(data)) unserved_.insert(data);
        return;
    }
    data_.beginTransfer(data, to);
    const ActivityId id = activities_.add({TaskId::none(), data, to});
    Transfer transfer{id, data, from, to, setup_.graph.dataBytes(data), setup_.options.host.transfer};
    transfer.checked = setup_.options.checksums.has_value();
    context.request(transfer);
}

void DataMover::publishOutputs(TaskId task, Context& context) {
    assert(tasks_.is(task, TaskStage::committed));
    const NodeId node = tasks_[task].node;
    if (!setup_.plain) data_.setOrigins(task, node);
    if (!borrowers_.empty()) returnBorrowed(task);
    for (const DataId data : setup_.graph.outputs(task))
        if (setup_.store == nullptr || !writeStored(data, node, context)) arrive(data, node, true, context);
}

// The object is on the node now, where it was `produced` or to which it was sent.
void DataMover::arrive(DataId data, NodeId node, bool produced, Context& context) {
    if (!data_.add(data, node)) return;
    if (!unserved_.empty() && unserved_.erase(data) > 0) disturbance_.deferServedAgain(data);
    if (setup_.store != nullptr && isBorrowed(data)) {
        // An object that is read again and again must not wake all its consumers each time.
        for (const TaskId consumer : borrowers_[{data, node}]) wakeConsumer(consumer, data, node, produced, context);
    } else {
        for (const TaskId consumer : setup_.graph.consumers(data)) wakeConsumer(consumer, data, node, produced, context);
    }
}

inline void DataMover::wakeConsumer(TaskId consumer, DataId data, NodeId node, bool produced, Context& context) {
    const TaskProgress& waiting = tasks_[consumer];
    if (waiting.stage != TaskStage::placed || !waiting.told) {
        if (waiting.stage == TaskStage::running && !speculative_.empty()) speculative_.inputArrived(consumer, node);
    } else if (waiting.node == node) {
        if (tasks_.inputArrived(consumer)) candidates_.offer(consumer);
    } else if (produced && data_.presence(data, waiting.node) == DataTable::Presence::absent) {
        fetch(data, waiting.node, context);
    }
}

void DataMover::transferArrived(const Arrived& arrived, Context& context) {
    const ActivityRow transfer = activities_.end(arrived.id);
    assert(transfer.data.valid());
    if (!setup_.plain) checks_.arrived(transfer.data, transfer.to, arrived.corrupt);
    arrive(transfer.data, transfer.to, false, context);
}

void DataMover::transferLost(const Lost& lost, Context& context) {
    const ActivityRow transfer = activities_.end(lost.id);
    data_.dropTransfer(transfer.data, transfer.to);
    const std::string& node = setup_.platform.node(transfer.to).name;
    if (lost.reason == Reason::cannotRun && !tasks_.finished()) {
        if (!lost.cutOff.valid()) return tasks_.fail(Message("no route leads to node %1 for data it needs", {node}));
        if (lost.cutOff == setup_.platform.storage())
            return tasks_.fail(Message("node %1 needs data from %2, which is cut off for good; give the link a repair time",
                                       {node, setup_.platform.node(lost.cutOff).name}));
        context.request(SwitchNode{lost.cutOff, SwitchNode::To::lost, Reason::linkFailed});
    }
    if (lost.reason == Reason::corrupted && checks_.refuse(transfer.data, transfer.to) == TaskTable::kMaxLosses &&
        !tasks_.finished())
        return tasks_.fail(Message("data for node %1 had a wrong checksum %2 times in a row", {node, TaskTable::kMaxLosses}));
    disturbance_.addLostTransfer(transfer);
}

void DataMover::setStorageUp(bool up) {
    data_.setStorageUp(up);
    if (!up) return;
    for (const DataId data : unserved_) disturbance_.deferServedAgain(data);
    unserved_.clear();
}

void DataMover::cancelTransfers(NodeId to, Reason reason, Context& context) {
    for (std::size_t a = 0; a < activities_.size(); ++a) {
        const ActivityRow transfer = activities_[ActivityId(a)];
        if (!transfer.data.valid() || (to.valid() && transfer.to != to)) continue;
        data_.dropTransfer(transfer.data, transfer.to);
        activities_.stop(ActivityId(a), reason, context);
    }
}

void DataMover::forgetNode(NodeId node, Context& context) {
    lost_.clear();
    data_.forgetNode(node, lost_);
    for (const DataId data : lost_) {
        disturbance_.deferLostCopy(data);
        context.note(RecordKind::dataLost, data.value, node.value);
    }
}

// --- from and to a store ---

void DataMover::readEnded(const StoreNews& news, Context& context) {
    assert(news.what == StoreNews::What::arrived || news.what == StoreNews::What::broke);
    if (!data_.endRead(news.data, news.node)) return;  // the node has lost all that it had or waited for since
    if (news.what == StoreNews::What::arrived) {
        if (!setup_.plain) checks_.arrived(news.data, news.node, news.wrong);
        arrive(news.data, news.node, false, context);
    } else {
        data_.dropTransfer(news.data, news.node);
        disturbance_.addLostTransfer({TaskId::none(), news.data, news.node});
    }
}

void DataMover::offerStored(DataId data, Context& context) {
    for (const TaskId consumer : setup_.graph.consumers(data)) {
        const TaskProgress& waiting = tasks_[consumer];
        if (waiting.stage != TaskStage::placed || !waiting.told || !bookings_.isAlive(waiting.node)) continue;
        if (data_.presence(data, waiting.node) == DataTable::Presence::absent) fetch(data, waiting.node, context);
    }
}

// Returns true when the store has begun the read, or when nobody can ever serve it.
bool DataMover::readStored(DataId data, NodeId to) {
    StorePort& store = *setup_.store;
    if (data_.comesFromStore(data, to)) {
        data_.beginRead(data, to);
        store.read(data, to);
        return true;
    }
    if (!store.keeps(data) || setup_.graph.producer(data).valid() || store.state(data) != FileState::lost ||
        data_.sender(data, to).valid())
        return false;
    tasks_.fail(Message("input file %1 is lost: too few replicas of one of its blocks are left, and no task can make it again",
                        {store.name(data)}));
    return true;
}

// Returns true when the node keeps no copy for tasks.
bool DataMover::writeStored(DataId data, NodeId from, Context& context) {
    StorePort& store = *setup_.store;
    if (!store.keeps(data)) return false;
    store.write(data, from);
    if (!store.traits().through && !setup_.graph.consumers(data).empty()) return false;
    offerStored(data, context);
    return true;
}

Message DataMover::storeTrouble(TaskId task) const {
    if (setup_.store == nullptr) return {};
    const StorePort& store = *setup_.store;
    for (const DataId data : setup_.graph.inputs(task)) {
        if (!store.keeps(data) || data_.presence(data, tasks_[task].node) == DataTable::Presence::here) continue;
        const Message why = store.state(data) == FileState::away ? Message("the nodes that have it are down") : store.trouble();
        return Message(" waits for file %1%2", {store.name(data), why.empty() ? Message() : Message(": %1", {why})});
    }
    return {};
}

// A node holds what it reads from an object store only while its tasks need it. Keeping more is the business of its cache.
bool DataMover::isBorrowed(DataId data) const {
    const StorePort& store = *setup_.store;
    return store.traits().objectStore && store.keeps(data) && (store.traits().through || !setup_.graph.producer(data).valid());
}

void DataMover::returnBorrowed(TaskId committed) {
    const NodeId node = tasks_[committed].node;
    const auto needs = [&](TaskId task) {
        const bool isThere = tasks_.is(task, TaskStage::placed) || tasks_.is(task, TaskStage::running);
        return (isThere && tasks_[task].node == node) || speculative_.count(task) > 0;
    };
    for (const DataId data : setup_.graph.inputs(committed)) {
        const auto borrowed = borrowers_.find({data, node});
        if (borrowed == borrowers_.end()) continue;
        std::set<TaskId>& tasks = borrowed->second;
        while (!tasks.empty() && !needs(*tasks.rbegin())) tasks.erase(std::prev(tasks.end()));
        if (!tasks.empty()) continue;
        borrowers_.erase(borrowed);
        data_.giveUp(data, node);
    }
}

}  // namespace loom
