// What Dask's scheduler believes of its workers: how long tasks take by what it has seen, and how much each worker has to do.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "core/schedule/scheduler.h"

namespace loom {

// Seconds and bytes in double, as in distributed/scheduler.py. Nothing here reads an estimate.
class DaskLedger {
public:
    DaskLedger(const TaskGraph& graph, std::size_t nodes, double bandwidth);

    // Before every use in an instant: what is under way may have arrived.
    void look(const View& view) {
        view_ = &view;
        ++instant_;
    }
    // An attempt of the kind took so long: the first sets the average, others move it half way.
    void observe(KindId kind, double seconds);
    // One has been running for so long: an average of less than half of that is forgotten.
    void observeRunning(KindId kind, double seconds);
    // s; as long as the average of its kind is unknown, twice the longest that one was seen running, or else `unknown`.
    [[nodiscard]] double duration(TaskId task) const;
    void setUnknownDuration(double seconds) { unknown_ = seconds; }
    void charge(TaskId task, NodeId node);
    void discharge(TaskId task, NodeId node);
    // The task's output is on the node, and so is what it read.
    void store(TaskId task, NodeId node);
    // For a caller that knows of every change of a copy, in place of store(): nothing is looked up again in every instant then.
    void expectNews() { told_ = true; }
    void arrived(DataId data, NodeId node);
    void setStored(NodeId node, double bytes) { nodes_[node.index()].stored = bytes; }

    // Durations of what is assigned, and missing bytes over the bandwidth; an object missing for several tasks counts once.
    [[nodiscard]] double occupancy(NodeId node);
    // Of all workers, in O(kinds assigned); with expectNews().
    [[nodiscard]] double totalOccupancy() const;
    [[nodiscard]] double stored(NodeId node) const { return nodes_[node.index()].stored; }
    // Of what the task reads from other tasks: all of it, and what is not on the node.
    [[nodiscard]] double inputBytes(TaskId task) const;
    [[nodiscard]] double missingBytes(TaskId task, NodeId node) const;
    [[nodiscard]] bool holdsInput(TaskId task, NodeId node) const;
    // (occupancy / threads + missing bytes / bandwidth, bytes stored): the smaller the better.
    [[nodiscard]] std::pair<double, double> objective(TaskId task, NodeId node);
    [[nodiscard]] double bandwidth() const { return bandwidth_; }
    void setBandwidth(double bandwidth) { bandwidth_ = bandwidth; }

private:
    using KindCounts = std::vector<std::pair<KindId, std::uint32_t>>;  // ascending, which is the order of summation
    struct Need {
        std::uint32_t tasks = 0;
        bool missing = false;  // with expectNews(), in place of Node::missing
    };
    struct Node {
        KindCounts kinds;                       // assigned
        std::map<DataId, Need> needs;           // objects assigned tasks read that were not here
        std::vector<DataId> missing;            // of these, the ones that are not here yet as of `instant`
        double network = 0;                     // B of `missing`
        std::uint64_t instant = 0;
        double stored = 0;
        std::set<DataId> holds;
    };
    static void count(KindCounts& counts, KindId kind, bool adds);
    [[nodiscard]] double durationOf(KindId kind) const;
    [[nodiscard]] double network(Node& row, NodeId node);
    [[nodiscard]] bool isMissing(DataId data, NodeId node) const;

    const TaskGraph* graph_;
    double bandwidth_;
    const View* view_ = nullptr;
    std::uint64_t instant_ = 0;
    std::vector<double> average_;  // by kind; negative: unknown
    std::vector<double> longest_;  // by kind, of those seen running
    double unknown_ = 0.5;
    bool told_ = false;
    KindCounts allKinds_;  // with expectNews(): the sums over the nodes
    double allNetwork_ = 0;
    std::vector<Node> nodes_;
};

}  // namespace loom
