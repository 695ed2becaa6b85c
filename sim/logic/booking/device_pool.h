// The idle devices of one kind on a node, by the kind of task each ran last.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/id.h"
#include "core/base/ranges.h"

namespace loom {

class DevicePool {
public:
    using Kind = std::pair<std::uint32_t, KindId>;  // a graph, and one of its kinds

    // With `startsEmpty`, a device must also be set up for its first task.
    DevicePool(std::uint32_t count, bool startsEmpty) : unused_(count), startsEmpty_(startsEmpty) {}

    // Takes an idle device for a task of `kind`: one that ran that kind last, else one that ran nothing yet, else the one
    // that has been idle longest. True when it must be set up first. There must be one.
    bool take(Kind kind) {
        const auto same = ranges::find(idle_, kind);
        if (same != idle_.end()) {
            idle_.erase(same);
            return false;
        }
        if (unused_ > 0) {
            --unused_;
            return startsEmpty_;
        }
        idle_.erase(idle_.begin());
        return true;
    }
    void giveBack(Kind kind) { idle_.push_back(kind); }
    // Whether an idle device can run the kind without a setup.
    [[nodiscard]] bool isReadyFor(Kind kind) const {
        return (unused_ > 0 && !startsEmpty_) || ranges::find(idle_, kind) != idle_.end();
    }
    // The idle devices return to their state at the start.
    void unload() { unused_ += static_cast<std::uint32_t>(std::exchange(idle_, {}).size()); }

private:
    std::uint32_t unused_;
    bool startsEmpty_;
    std::vector<Kind> idle_;  // longest idle first
};

}  // namespace loom
