// Why one run of some work is worse than another: one thing that somebody could change.
#pragma once

#include <cstdint>
#include <string>

#include "core/base/message.h"
#include "core/results/trace/run.h"

namespace loom {

// All of it refers to the worse run.
struct GapCause {
    enum class Kind : std::uint8_t {
        none,
        lostWork,
        downNode,
        slowNode,
        longerTasks,
        idleNode,
        slowLink,
        lateStart,
        serial,
        moreTasks,
        fewerCores,
        passedOver,
        blocked
    };
    Kind kind = Kind::none;
    Message clause{};  // at most 15 words, besides those within names
    // The stretch of the schedule that shows it. Without a node it concerns the whole cluster.
    NodeId node{};
    Time begin{}, end{};
    TaskId task{};  // may be none()
};

// The enumerator's name.
const char* wordOf(GapCause::Kind kind);

// Explains a makespan, or a statistic of the waits or responses of independent jobs. There is no cause for other metrics, under a
// system, or unless both runs are complete and have all their records. Tasks and nodes are matched by name. Thread-safe.
GapCause causeOfGap(const Run& worse, const Run& better, const std::string& metric);

}  // namespace loom
