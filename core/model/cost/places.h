// Where tasks may run that ask for certain nodes (TaskTerms::on) or for the neighbourhood of their data (TaskTerms::near).
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "core/model/graph/task_graph.h"
#include "core/model/platform/platform.h"

namespace loom {

// Whether the node is called so, has this label, or is in the group of this name.
bool answersTo(const NodeInfo& node, std::string_view word);
// The words to which the node answers, each once, beginning with its name.
std::vector<std::string_view> wordsNaming(const NodeInfo& node);
// The same without the node's name.
std::vector<std::string_view> groupAndLabelsOf(const NodeInfo& node);

// Whether one of `on` names the node, or the task may run anywhere.
bool isNamed(const TaskTerms& terms, const NodeInfo& node);

// Finds the nodes that answer to a word without a search through all nodes. The index is built at the first question, so it is
// for one thread. The platform must outlive it.
class NodesByWord {
public:
    // Returns the words by which a node is found. They must point into the node, as the index keeps them.
    using WordsOf = std::vector<std::string_view> (*)(const NodeInfo&);
    explicit NodesByWord(const Platform& platform, WordsOf wordsOf = wordsNaming) : platform_(&platform), wordsOf_(wordsOf) {}
    // In ascending order.
    [[nodiscard]] std::span<const NodeId> of(std::string_view word) const;
    // The node to which `on` pins a task, or none() unless it is one word that names exactly one node.
    [[nodiscard]] NodeId pinOf(const TaskTerms& terms) const;
    // All words to which a node answers, sorted.
    [[nodiscard]] std::vector<std::string> words() const;

private:
    using Index = std::map<std::string_view, std::vector<NodeId>>;
    [[nodiscard]] const Index& index() const;

    const Platform* platform_;
    WordsOf wordsOf_;
    mutable std::optional<Index> index_;
};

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

// The object that each of graph.distinctTerms() wants to be near; none() where it names none, or none is called so.
std::vector<DataId> nearData(const TaskGraph& graph);

// Whether a task that wants to be near what `holder` has may run on `node`: there, or in its group.
bool isNear(const Platform& platform, NodeId holder, NodeId node);

}  // namespace loom
