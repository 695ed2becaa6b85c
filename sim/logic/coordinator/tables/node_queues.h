// Tasks that wait at nodes for a core, where the scheduler uses queues: by rank, then in the order they were assigned.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <tuple>
#include <vector>

#include "core/base/id.h"

namespace loom {

// A task is entered when it is assigned, may begin when its inputs are there, and leaves when it begins, moves or is taken off.
class NodeQueues {
public:
    NodeQueues(std::size_t tasks, std::size_t nodes) : places_(tasks), rows_(nodes) {}

    // `smallest` is RequestClasses::smallestLike(task), or none() for a task that no search may pass over.
    void enter(TaskId task, NodeId node, std::uint64_t rank, TaskId smallest) {
        std::vector<TaskId>& waiting = rows_[node.index()].waiting;
        places_[task.index()] = Place{rank, next_++, task, smallest, static_cast<std::uint32_t>(waiting.size())};
        waiting.push_back(task);
    }
    // Its inputs are on the node. Saying so twice is once.
    void mayBegin(TaskId task, NodeId node) { rows_[node.index()].ready[places_[task.index()].smallest].insert(places_[task.index()]); }
    void leave(TaskId task, NodeId node) {
        Row& row = rows_[node.index()];
        if (const auto alike = row.ready.find(places_[task.index()].smallest); alike != row.ready.end()) {
            alike->second.erase(places_[task.index()]);
            if (alike->second.empty()) row.ready.erase(alike);
        }
        const std::uint32_t at = places_[task.index()].at;
        row.waiting[at] = row.waiting.back();
        places_[row.waiting[at].index()].at = at;
        row.waiting.pop_back();
    }
    // With or without their inputs, in any order.
    [[nodiscard]] std::span<const TaskId> waiting(NodeId node) const { return rows_[node.index()].waiting; }
    [[nodiscard]] bool hasReady(NodeId node) const { return !rows_[node.index()].ready.empty(); }
    // Offers tasks that may begin to accept(task), so that the last one accepted is the first of the queue that it would accept.
    // A class is passed over unless hasRoom() holds for its smallest task.
    template <class HasRoom, class Accept>
    void search(NodeId node, HasRoom hasRoom, Accept accept) const {
        const Place* best = nullptr;
        for (const auto& [smallest, places] : rows_[node.index()].ready) {
            if (smallest.valid() && !hasRoom(smallest)) continue;
            for (auto at = places.begin(); at != places.end() && (best == nullptr || *at < *best); ++at)
                if (accept(at->task)) best = &*at;
        }
    }

private:
    struct Place {
        std::uint64_t rank = 0, order = 0;
        TaskId task, smallest;
        std::uint32_t at = 0;  // in Row::waiting
        friend bool operator<(const Place& a, const Place& b) { return std::tie(a.rank, a.order) < std::tie(b.rank, b.order); }
    };
    struct Row {
        std::map<TaskId, std::set<Place>> ready;  // by Place::smallest
        std::vector<TaskId> waiting;
    };
    std::vector<Place> places_;  // by task
    std::vector<Row> rows_;      // by node
    std::uint64_t next_ = 0;
};

}  // namespace loom
