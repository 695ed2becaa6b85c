#include "sim/features/dataflow/object_table.h"

#include <algorithm>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

namespace {

Record copyChangedRecord(DataId data, NodeId node, CopyChange change) {
    return {Time::zero(), RecordKind::copyChanged, 0, static_cast<std::uint16_t>(change), data.value, node.value};
}

}  // namespace

ObjectTable::ObjectTable(SystemRuntime& runtime)
    : runtime_(runtime), copies_(runtime.graph().dataCount()), nodes_(runtime.platform().nodeCount()) {}

const ObjectTable::Copy* ObjectTable::find(DataId data, NodeId node) const {
    for (const Copy& copy : copies_[data.index()])
        if (copy.node == node) return &copy;
    return nullptr;
}

std::vector<ObjectTable::Copy>::iterator ObjectTable::position(DataId data, NodeId node) {
    return ranges::find(copies_[data.index()], node, &Copy::node);
}

bool ObjectTable::isSpilled(DataId data, NodeId node) const {
    const Copy* copy = find(data, node);
    return copy != nullptr && copy->spilled;
}

bool ObjectTable::add(DataId data, NodeId node) {
    if (has(data, node)) return false;
    std::vector<DataId>& objects = nodes_[node.index()].objects;
    copies_[data.index()].push_back({node, static_cast<std::uint32_t>(objects.size())});
    objects.push_back(data);
    book(data, copies_[data.index()].back(), 1);
    return true;
}

// Sums of no objects are set to zero, as fractions of bytes do not cancel exactly.
void ObjectTable::book(DataId data, const Copy& copy, int sign) {
    NodeRow& row = nodes_[copy.node.index()];
    (copy.spilled ? row.disk : row.memory) += sign * runtime_.graph().dataBytes(data);
    if (copy.spilled) row.spilled = sign > 0 ? row.spilled + 1 : row.spilled - 1;
    if (row.spilled == 0) row.disk = 0;
    if (row.spilled == row.objects.size()) row.memory = 0;
}

void ObjectTable::setSpilled(DataId data, NodeId node, bool spilled) {
    const auto copy = position(data, node);
    if (copy == copies_[data.index()].end() || copy->spilled == spilled) return;
    book(data, *copy, -1);
    copy->spilled = spilled;
    book(data, *copy, 1);
    runtime_.note(copyChangedRecord(data, node, spilled ? CopyChange::spilled : CopyChange::unspilled));
}

bool ObjectTable::erase(DataId data, NodeId node) {
    const auto at = position(data, node);
    if (at == copies_[data.index()].end()) return false;
    const Copy copy = *at;
    std::vector<DataId>& objects = nodes_[node.index()].objects;
    position(objects.back(), node)->place = copy.place;
    objects[copy.place] = objects.back();
    objects.pop_back();
    copies_[data.index()].erase(at);
    book(data, copy, -1);
    return true;
}

void ObjectTable::release(DataId data, NodeId node) {
    if (erase(data, node)) runtime_.note(copyChangedRecord(data, node, CopyChange::freed));
}

void ObjectTable::release(DataId data) {
    while (exists(data)) release(data, copies(data).front().node);
    copies_[data.index()].shrink_to_fit();
}

void ObjectTable::lose(DataId data, NodeId node) {
    if (erase(data, node)) runtime_.note({Time::zero(), RecordKind::dataLost, 0, 0, data.value, node.value});
}

std::vector<DataId> ObjectTable::loseAll(NodeId node, bool onlySpilled) {
    std::vector<DataId> lost = nodes_[node.index()].objects;
    if (onlySpilled) ranges::erase_if(lost, [&](DataId data) { return !isSpilled(data, node); });
    std::sort(lost.begin(), lost.end());
    for (const DataId data : lost) lose(data, node);
    return lost;
}

void ObjectTable::walkLineage(DataId data, const Function<bool(TaskId, DataId)>& reopen) const {
    const TaskGraph& graph = runtime_.graph();
    std::vector<DataId> needed{data};
    while (!needed.empty()) {
        const DataId object = needed.back();
        needed.pop_back();
        const TaskId maker = graph.producer(object);
        if (!maker.valid() || exists(object) || !reopen(maker, object)) continue;
        for (const DataId input : graph.inputs(maker)) needed.push_back(input);
    }
}

}  // namespace loom
