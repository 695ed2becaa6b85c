// The kinds of task of a graph, with the edges between them. Plain data; any thread.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/model/graph/task_graph.h"

namespace loom {

class KindGraph {
public:
    struct Link {
        KindId from, to;
        std::uint64_t edges = 0;
    };

    // O(tasks + edges), and a sort of the kinds.
    explicit KindGraph(const TaskGraph& graph);

    [[nodiscard]] std::span<const TaskId> tasksOf(KindId kind) const {
        return std::span(tasks_).subspan(firstTask_[kind.index()], firstTask_[kind.index() + 1] - firstTask_[kind.index()]);
    }
    // To other kinds.
    [[nodiscard]] std::span<const Link> linksFrom(KindId kind) const {
        return std::span(links_).subspan(firstLink_[kind.index()], firstLink_[kind.index() + 1] - firstLink_[kind.index()]);
    }
    // The kinds that have tasks, each after those on which it depends. Of a cycle, the kind that begins first stands first.
    [[nodiscard]] const std::vector<KindId>& order() const { return order_; }
    // Whether the link closes a cycle.
    [[nodiscard]] bool leadsBack(const Link& link) const { return position_[link.to.index()] < position_[link.from.index()]; }
    // False if the kinds hide the shape of the graph: there is only one, or most edges lie within them.
    [[nodiscard]] bool isTelling() const { return isTelling_; }

private:
    void link(const TaskGraph& graph);
    void sort(const TaskGraph& graph);

    std::vector<TaskId> tasks_;  // kind after kind
    std::vector<Link> links_;
    std::vector<std::size_t> firstTask_, firstLink_;  // by kind, and one more
    std::vector<KindId> order_;
    std::vector<std::size_t> position_;  // by kind, in `order_`
    bool isTelling_ = false;
};

}  // namespace loom
