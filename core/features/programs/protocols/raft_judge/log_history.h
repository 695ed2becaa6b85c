// One server's log as the trace tells it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

namespace loom::raft {

// Takes as much memory as entries were recorded, whatever their indexes are.
class LogHistory {
public:
    struct Item {
        std::uint32_t term = 0, command = 0;
        friend bool operator==(const Item&, const Item&) = default;
    };

    [[nodiscard]] std::uint64_t last() const { return base_ + items_.size() - 1; }
    // The first item that is known: those before it are in a snapshot.
    [[nodiscard]] std::uint64_t first() const { return std::max(base_, snapshot_); }
    [[nodiscard]] bool holds(std::uint64_t index) const { return index >= first() && index <= last(); }
    [[nodiscard]] const Item& operator[](std::uint64_t index) const { return items_[index - base_]; }

    void setSnapshot(std::uint64_t last) { snapshot_ = last; }
    void endBefore(std::uint64_t index) {
        if (index < base_ || index > last() + 1) {
            items_.clear();
            base_ = index;
        }
        items_.resize(index - base_);
    }
    void append(std::uint32_t term) { items_.push_back({term, 0}); }
    void setLastCommand(std::uint32_t command) { items_.back().command = command; }

private:
    std::uint64_t base_ = 1;      // index of the first item here
    std::uint64_t snapshot_ = 0;  // index of the snapshot's last entry
    std::vector<Item> items_;
};

}  // namespace loom::raft
