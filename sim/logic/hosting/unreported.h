// What has happened on nodes and not reached their scheduler yet.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "core/base/function.h"
#include "core/schedule/scheduler.h"

namespace loom {

// What a node says of one instant.
struct NodeReport {
    NodeId node;
    bool up = true;
    std::vector<double> freed;  // cores, bytes of memory, then devices by kind
    std::vector<TaskNews> news;
};

// The graph must outlive it.
class Unreported {
public:
    Unreported(const TaskGraph& graph, std::size_t nodes) : graph_(&graph), nodes_(nodes), unheard_(graph.taskCount()) {}

    // The node is as `truth` says now; returns what the scheduler takes it for. Its spans are valid until the next call.
    NodeView change(NodeId node, const NodeView& truth);
    void add(const TaskNews& news);
    // The task is ready. Returns true if the scheduler knows; else a later hear() names it.
    bool isKnownReady(TaskId task) { return !await({task, 0}); }
    [[nodiscard]] std::size_t unknownReady() const { return waiting_.size(); }
    void forgetReady(const Function<bool(TaskId)>& stale);

    // One for each node on which something happened since the last call.
    std::vector<NodeReport> takeReports();
    // The report has arrived. Appends the tasks that the scheduler knows to be ready by it.
    void hear(const NodeReport& report, std::vector<TaskId>& ready);

private:
    struct Node {
        bool up = true, knownUp = true;
        std::vector<double> free, unreported;  // laid out like NodeReport::freed
        std::uint32_t reports = 0;             // reports that have not arrived
    };
    struct Waiting {
        TaskId task;
        std::uint32_t parent = 0;  // the scheduler has heard of the parents before this position
    };
    NodeReport& draft(NodeId node);
    bool await(Waiting waiting);

    const TaskGraph* graph_;
    std::vector<Node> nodes_;
    std::map<NodeId, NodeReport> drafts_;
    std::vector<std::uint32_t> unheard_;      // by task: news under way
    std::multimap<TaskId, Waiting> waiting_;  // ready tasks, by the task whose news they wait for
    std::vector<double> amounts_;             // scratch
    std::vector<std::uint32_t> devices_;      // what the last view's span shows
};

}  // namespace loom
