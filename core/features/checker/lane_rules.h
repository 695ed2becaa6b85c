// The checker's rules for what tasks and processes hold of a node: lanes, memory and devices.
#pragma once

#include "core/results/trace/checker/checker_part.h"

namespace loom {

class LaneRules : CheckerPart {
public:
    explicit LaneRules(CheckerState& state);
    void clear(NodeId node);
    void checkParts(const Record& record, std::span<const HeldLanes> lanes);
    void hold(LaneHolder who, const HeldLanes& lanes);
    void start(TaskId task, NodeId node, std::uint32_t here);
    void free(TaskId task, std::span<const HeldLanes> lanes);
    void work(const Record& record);
    void release(TaskId task, NodeId node, std::uint32_t lane) { use_[node.index()].release({task, {}}, lane); }

private:
    [[nodiscard]] std::uint32_t partsOn(TaskId task, NodeId node, std::uint32_t lanes) const;

    std::vector<NodeUse> use_;
    RunningWork work_;
};

}  // namespace loom
