// Where lost work and lost blocks are made again.
#pragma once

#include <map>
#include <set>

#include "app/common/picture/failure_history.h"
#include "core/results/trace/replay.h"

namespace loom {

// The recoveries in progress at the cursor, and finished ones whose original node is still down.
struct RecoveryArrows {
    // A failed node, or a whole failed rack identified by its first node.
    struct Source {
        NodeId node;
        bool isRack = false;
        friend auto operator<=>(const Source&, const Source&) = default;
    };
    struct Target {
        std::set<Source> sources{};
        std::size_t tasks = 0, blocks = 0;
        Time blocksLostAt = Time::never();  // when the first block was lost
    };
    std::map<NodeId, Target> targets;

    // Of very many recoveries, these are the latest.
    static RecoveryArrows at(const Platform& platform, const Replay& replay, const FailureHistory& history);
};

}  // namespace loom
