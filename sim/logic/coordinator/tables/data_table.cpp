#include "sim/logic/coordinator/tables/data_table.h"

#include <algorithm>
#include <utility>

#include "sim/logic/hosting/store_port.h"

namespace loom {

namespace {

// By data: whether it has no producer. Empty when every object has one.
std::vector<bool> workflowInputs(const TaskGraph& graph) {
    std::vector<bool> input(graph.dataCount(), true);
    std::size_t produced = 0;
    for (std::size_t t = 0; produced < input.size() && t < graph.taskCount(); ++t)
        for (const DataId data : graph.outputs(TaskId(t))) {
            input[data.index()] = false;
            ++produced;
        }
    if (produced == input.size()) input.clear();
    return input;
}

}  // namespace

DataTable::DataTable(const TaskGraph& graph, const Platform& platform, bool inputsOnDisk, StorePort* store)
    : graph_(&graph),
      platform_(&platform),
      store_(store),
      storage_(platform.storage()),
      inputsOnDisk_(inputsOnDisk),
      isInput_(workflowInputs(graph)),
      rows_(graph.dataCount()) {
    for (const DataId data : nearData(graph))
        if (data.valid()) origins_[data] = NodeId::none();
    if (store != nullptr && store->traits().storesInputs) isInput_.clear();
    if (!storage_.valid() || inputsOnDisk) return;
    for (std::size_t d = 0; d < isInput_.size(); ++d)
        if (isInput_[d]) insert(DataId(d), Place(storage_, true));
    isInput_.clear();
}

template <class Visit>
bool DataTable::anyPlace(DataId data, Visit&& visit) const {
    const Row& row = rows_[data.index()];
    if (row.first.empty()) return false;
    if (visit(row.first)) return true;
    if (row.second.empty()) return false;
    if (!row.second.isChain()) return visit(row.second);
    for (std::uint32_t i = row.second.chainStart(); i != kEnd; i = links_[i].next)
        if (visit(links_[i].place)) return true;
    return false;
}

const DataTable::Place* DataTable::findInChain(std::uint32_t start, NodeId node) const {
    for (std::uint32_t i = start; i != kEnd; i = links_[i].next)
        if (links_[i].place.holds(node)) return &links_[i].place;
    return nullptr;
}

bool DataTable::exists(DataId data) const {
    if (everywhere(data) || anyPlace(data, [](const Place& place) { return place.here(); })) return true;
    if (store_ == nullptr || !store_->keeps(data)) return false;
    // Nobody could make an input again: tasks wait for it, or the run fails.
    return !graph_->producer(data).valid() || store_->state(data) == FileState::readable ||
           (store_->traits().through && store_->writer(data).valid());
}

bool DataTable::comesFromStore(DataId data, NodeId destination) const {
    if (!store_->keeps(data) || store_->state(data) != FileState::readable) return false;
    return store_->traits().through || !graph_->producer(data).valid() || !sender(data, destination).valid();
}

// none() unless the object would be read from a node of the store.
NodeId DataTable::storedSource(DataId data, NodeId destination) const {
    return comesFromStore(data, destination) ? store_->nearest(data, destination) : NodeId::none();
}

NodeId DataTable::source(DataId data, NodeId destination) const {
    if (store_ == nullptr || !store_->keeps(data) || presence(data, destination) == Presence::here) return sender(data, destination);
    if (const NodeId stored = storedSource(data, destination); stored.valid()) return stored;
    if (const NodeId node = sender(data, destination); node.valid() || !exists(data)) return node;
    return store_->writer(data).valid() ? store_->writer(data) : destination;
}

void DataTable::beginRead(DataId data, NodeId to) {
    beginTransfer(data, to);
    reads_.emplace(to, data);
}

NodeId DataTable::sender(DataId data, NodeId destination) const {
    if (everywhere(data)) return destination;
    const auto serves = [&](const Place& place) { return place.here() && (storageUp_ || place.node() != storage_); };
    const Row& row = rows_[data.index()];
    if (row.second.empty()) return !row.first.empty() && serves(row.first) ? row.first.node() : NodeId::none();
    if (presence(data, destination) == Presence::here) return destination;
    NodeId best;
    Time bestTime = Time::never();
    anyPlace(data, [&](const Place& place) {
        if (!serves(place)) return false;
        const Time time = transferDuration(*platform_, graph_->dataBytes(data), place.node(), destination);
        if (best.valid() && (time > bestTime || (time == bestTime && place.node() > best))) return false;
        best = place.node();
        bestTime = time;
        return false;
    });
    return best;
}

NodeId DataTable::origin(DataId data) const {
    const auto found = origins_.find(data);
    if (found == origins_.end() || !found->second.valid()) return NodeId::none();
    if (store_ != nullptr && store_->traits().through) return found->second;
    return presence(data, found->second) == Presence::here && (storageUp_ || found->second != storage_) ? found->second : NodeId::none();
}

void DataTable::setOrigins(TaskId task, NodeId node) {
    if (origins_.empty()) return;
    for (const DataId data : graph_->outputs(task))
        if (const auto found = origins_.find(data); found != origins_.end()) found->second = node;
}

void DataTable::insertInChain(Row& row, Place place) {
    const auto newLink = [&](Place linked, std::uint32_t next) {
        std::uint32_t index = free_;
        if (index == kEnd) {
            index = static_cast<std::uint32_t>(links_.size());
            links_.emplace_back();
        } else {
            free_ = links_[index].next;
        }
        links_[index] = Link{linked, next};
        return index;
    };
    const std::uint32_t rest = row.second.isChain() ? row.second.chainStart() : newLink(row.second, kEnd);
    row.second = Place::chain(newLink(place, rest));
}

void DataTable::erase(DataId data, NodeId node) {
    Row& row = rows_[data.index()];
    if (row.second.isChain()) {
        // Unlink in the chain, or move its first link into the row's first place.
        std::uint32_t before = kEnd;
        std::uint32_t at = row.second.chainStart();
        if (row.first.empty() || row.first.node() != node) {
            while (at != kEnd && links_[at].place.node() != node) {
                before = at;
                at = links_[at].next;
            }
            if (at == kEnd) return;
        } else {
            row.first = links_[at].place;
        }
        const std::uint32_t next = links_[at].next;
        links_[at].next = free_;
        free_ = at;
        if (before != kEnd)
            links_[before].next = next;
        else
            row.second = next == kEnd ? Place() : Place::chain(next);
        return;
    }
    if (!row.second.empty() && row.second.node() == node)
        row.second = Place();
    else if (!row.first.empty() && row.first.node() == node)
        row.first = std::exchange(row.second, Place());
}

void DataTable::dropTransfer(DataId data, NodeId to) {
    if (presence(data, to) == Presence::underWay) erase(data, to);
}

void DataTable::listByNode() {
    onNode_.resize(platform_->nodeCount());
    for (std::size_t d = 0; d < rows_.size(); ++d)
        anyPlace(DataId(d), [&](const Place& place) {
            onNode_[place.node().index()].push_back(DataId(d));
            return false;
        });
}

void DataTable::forgetNode(NodeId node, std::vector<DataId>& lost) {
    if (store_ != nullptr) {
        for (auto read = reads_.lower_bound({node, DataId(0)}); read != reads_.end() && read->first == node; read = reads_.erase(read)) {
            dropTransfer(read->second, node);
            store_->cancelRead(read->second, node);
        }
        for (auto& [data, origin] : origins_)
            if (origin == node && store_->traits().through) origin = NodeId::none();
    }
    if (node == storage_) return;
    if (onNode_.empty()) listByNode();
    std::vector<DataId>& listed = onNode_[node.index()];
    std::sort(listed.begin(), listed.end());
    listed.erase(std::unique(listed.begin(), listed.end()), listed.end());
    for (const DataId data : listed) {
        const Place* place = find(data, node);
        if (place == nullptr) continue;
        if (place->here()) lost.push_back(data);
        erase(data, node);
    }
    listed.clear();
}

}  // namespace loom
