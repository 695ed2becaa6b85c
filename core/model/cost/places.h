// Where tasks may run that ask for certain nodes (TaskTerms::on) or for the neighbourhood of their data (TaskTerms::near).
#pragma once

#include <set>
#include <string_view>
#include <vector>

#include "core/model/graph/task_graph.h"
#include "core/model/platform/platform.h"

namespace loom {

// Whether the node is called so, has this label, or is in the group of this name.
bool answersTo(const NodeInfo& node, std::string_view word);

// Whether one of `on` names the node, or the task may run anywhere.
bool isNamed(const TaskTerms& terms, const NodeInfo& node);

// Caches isNamed() for all tasks of a graph. It costs nothing if no task names a node.
class Places {
public:
    Places(const TaskGraph& graph, const Platform& platform);
    [[nodiscard]] bool allow(TaskId task, NodeId node) const {
        if (rowOf_.empty()) return true;
        const std::uint32_t row = rowOf_[graph_->termsNumber(task)];
        return row == kAnywhere || allowed_[row * nodes_ + node.index()];
    }

private:
    static constexpr std::uint32_t kAnywhere = 0xFFFFFFFFu;
    const TaskGraph* graph_;
    std::size_t nodes_;
    std::vector<std::uint32_t> rowOf_;  // by TaskGraph::termsNumber
    std::vector<bool> allowed_;         // row x node
};

// Finds the node of a task whose `on` is one node's name, without a search through all nodes. The platform must outlive it.
class PinnedNodes {
public:
    PinnedNodes(const TaskGraph& graph, const Platform& platform);
    // The result is none() if other nodes may be named too.
    [[nodiscard]] NodeId of(const TaskTerms& terms) const {
        return terms.on.size() == 1 && !groupsAndLabels_.contains(terms.on[0]) ? platform_->find(terms.on[0]) : NodeId::none();
    }

private:
    const Platform* platform_;
    std::set<std::string_view> groupsAndLabels_;
};

// The object that each of graph.distinctTerms() wants to be near; none() where it names none, or none is called so.
std::vector<DataId> nearData(const TaskGraph& graph);

// Whether a task that wants to be near what `holder` has may run on `node`: there, or in its group.
bool isNear(const Platform& platform, NodeId holder, NodeId node);

}  // namespace loom
