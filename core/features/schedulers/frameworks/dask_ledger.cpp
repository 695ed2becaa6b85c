#include "core/features/schedulers/frameworks/dask_ledger.h"

#include <algorithm>
#include <cassert>

#include "core/base/ranges.h"
#include "core/features/schedulers/policies.h"

namespace loom {

DaskLedger::DaskLedger(const TaskGraph& graph, std::size_t nodes, double bandwidth)
    : graph_(&graph), bandwidth_(bandwidth), average_(std::max<std::size_t>(1, graph.kindCount()), -1), longest_(average_.size()),
      nodes_(nodes) {}

void DaskLedger::observe(KindId kind, double seconds) {
    double& average = average_[kind.index()];
    average = average < 0 ? seconds : (average + seconds) / 2;
}

void DaskLedger::observeRunning(KindId kind, double seconds) {
    longest_[kind.index()] = std::max(longest_[kind.index()], seconds);
    if (seconds > 2 * average_[kind.index()]) average_[kind.index()] = -1;
}

double DaskLedger::duration(TaskId task) const {
    return durationOf(graph_->kind(task));
}

double DaskLedger::durationOf(KindId kind) const {
    const double average = average_[kind.index()];
    if (average >= 0) return average;
    return longest_[kind.index()] > 0 ? 2 * longest_[kind.index()] : unknown_;
}

bool DaskLedger::isMissing(DataId data, NodeId node) const {
    return graph_->producer(data).valid() && view_->data != nullptr && !view_->data->has(data, node);
}

void DaskLedger::count(KindCounts& counts, KindId kind, bool adds) {
    auto at = ranges::lower_bound(counts, KindCounts::value_type(kind, 0));
    if (at == counts.end() || at->first != kind) at = counts.insert(at, {kind, 0});
    assert(adds || at->second > 0);
    if (adds) ++at->second;
    else if (--at->second == 0) counts.erase(at);
}

void DaskLedger::charge(TaskId task, NodeId node) {
    Node& row = nodes_[node.index()];
    count(row.kinds, graph_->kind(task), true);
    if (told_) count(allKinds_, graph_->kind(task), true);
    for (const DataId data : graph_->inputs(task)) {
        const auto known = row.needs.find(data);
        if (known != row.needs.end()) {
            ++known->second.tasks;
        } else if (isMissing(data, node)) {
            row.needs.emplace(data, Need{1, told_});
            if (!told_) row.missing.push_back(data);
            row.network += graph_->dataBytes(data);
            allNetwork_ += graph_->dataBytes(data);
        }
    }
}

void DaskLedger::discharge(TaskId task, NodeId node) {
    Node& row = nodes_[node.index()];
    const double before = row.network;
    count(row.kinds, graph_->kind(task), false);
    if (told_) count(allKinds_, graph_->kind(task), false);
    for (const DataId data : graph_->inputs(task)) {
        const auto known = row.needs.find(data);
        if (known == row.needs.end() || --known->second.tasks > 0) continue;
        if (known->second.missing || std::erase(row.missing, data) > 0) row.network -= graph_->dataBytes(data);
        row.needs.erase(known);
    }
    if (told_ && row.needs.empty()) row.network = 0;  // fractions of bytes do not cancel exactly
    allNetwork_ = allKinds_.empty() ? 0 : allNetwork_ + row.network - before;
}

void DaskLedger::arrived(DataId data, NodeId node) {
    Node& row = nodes_[node.index()];
    const auto known = row.needs.find(data);
    if (known == row.needs.end() || !std::exchange(known->second.missing, false)) return;
    row.network -= graph_->dataBytes(data);
    allNetwork_ -= graph_->dataBytes(data);
}

void DaskLedger::store(TaskId task, NodeId node) {
    Node& row = nodes_[node.index()];
    const auto add = [&](DataId data) {
        if (graph_->producer(data).valid() && row.holds.insert(data).second) row.stored += graph_->dataBytes(data);
    };
    for (const DataId data : graph_->outputs(task)) add(data);
    for (const DataId data : graph_->inputs(task)) add(data);
}

double DaskLedger::network(Node& row, NodeId node) {
    if (told_ || row.instant == instant_) return row.network;
    row.instant = instant_;
    // What has arrived stays as long as the node is up, and then nothing is assigned to it any more.
    ranges::erase_if(row.missing, [&](DataId data) { return !isMissing(data, node); });
    row.network = 0;
    for (const DataId data : row.missing) row.network += graph_->dataBytes(data);
    return row.network;
}

double DaskLedger::occupancy(NodeId node) {
    Node& row = nodes_[node.index()];
    double seconds = 0;
    for (const auto& [kind, tasks] : row.kinds) seconds += tasks * durationOf(kind);
    return seconds + network(row, node) / bandwidth_;
}

double DaskLedger::totalOccupancy() const {
    double seconds = 0;
    for (const auto& [kind, tasks] : allKinds_) seconds += tasks * durationOf(kind);
    return seconds + allNetwork_ / bandwidth_;
}

double DaskLedger::inputBytes(TaskId task) const {
    double bytes = 0;
    for (const DataId data : graph_->inputs(task))
        if (graph_->producer(data).valid()) bytes += graph_->dataBytes(data);
    return bytes;
}

double DaskLedger::missingBytes(TaskId task, NodeId node) const {
    double bytes = 0;
    for (const DataId data : graph_->inputs(task))
        if (isMissing(data, node)) bytes += graph_->dataBytes(data);
    return bytes;
}

bool DaskLedger::holdsInput(TaskId task, NodeId node) const {
    for (const DataId data : graph_->inputs(task))
        if (graph_->producer(data).valid() && !isMissing(data, node)) return true;
    return false;
}

std::pair<double, double> DaskLedger::objective(TaskId task, NodeId node) {
    const double threads = view_->estimate.platform().lanes(node);
    return {laws::daskStart(occupancy(node), threads, missingBytes(task, node), bandwidth_), stored(node)};
}

}  // namespace loom
