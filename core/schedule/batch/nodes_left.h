// The nodes' free resources while one instant's placements are made. Only the nodes that change are copied from the view.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "core/schedule/part_rule.h"
#include "core/schedule/scheduler.h"

namespace loom {

// Refers to the view until the next look().
class NodesLeft {
public:
    void look(const View& view) {
        view_ = &view;
        open_ = *view.open;
        taken_.clear();
    }
    [[nodiscard]] const View& view() const { return *view_; }
    [[nodiscard]] const NodeSet& open() const { return open_; }  // live nodes with a free core
    // A node's free cores are valid only while it is open.
    [[nodiscard]] const NodeView& operator[](NodeId id) const {
        return isTaken(id) ? taken_[slots_[id.index()]].view : view_->nodes[id.index()];
    }
    [[nodiscard]] std::vector<NodeView> all() const;  // valid until something is taken
    // How many parts of the task fit there.
    [[nodiscard]] std::uint32_t room(TaskId task, NodeId id) const;

    // For a task that needs nothing else (Estimator::isPlain).
    void takeCore(NodeId id) {
        if (view_->nodes[id.index()].freeCores == 1 || --copyOf(id).view.freeCores == 0) open_.set(id, false);
    }
    // Both return the number of cores affected.
    std::uint32_t take(TaskId task, NodeParts where) { return change(task, where, true); }
    std::uint32_t giveBack(TaskId task, NodeParts where) { return change(task, where, false); }
    // For a task that is never given back. Returns the number of cores taken.
    std::uint32_t takeAll(TaskId task, std::span<const NodeParts> nodes);
    void closeAll() { open_.clear(); }

private:
    struct Taken {
        NodeId node;
        NodeView view;  // points to the members below once they have changed
        std::vector<std::uint32_t> devices{};
        std::vector<std::string_view> apart{};
    };
    [[nodiscard]] bool isTaken(NodeId id) const {
        return !taken_.empty() && slots_[id.index()] < taken_.size() && taken_[slots_[id.index()]].node == id;
    }
    Taken& copyOf(NodeId id);
    std::uint32_t change(TaskId task, NodeParts where, bool takes);

    const View* view_ = nullptr;
    NodeSet open_;
    std::vector<Taken> taken_;
    std::vector<std::size_t> slots_;  // each node's index in taken_; validated on use, so it never needs clearing
};

}  // namespace loom
