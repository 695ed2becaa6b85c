// Neighbouring lanes of one node: what an attempt computes on is one of them, or several.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "core/base/id.h"
#include "core/base/ranges.h"
#include "sim/loop/logic.h"

namespace loom {

struct LaneRun {
    NodeId node;
    std::uint32_t lane = 0;  // the first lane
    std::uint32_t lanes = 1;
    friend bool operator==(const LaneRun&, const LaneRun&) = default;
};

// All lanes of an attempt. Those of one node stand together, those of its first node first.
using Slots = std::span<const LaneRun>;

inline std::uint32_t laneCount(Slots taskSlots) {
    std::uint32_t lanes = 0;
    for (const LaneRun& run : taskSlots) lanes += run.lanes;
    return lanes;
}

inline bool isOn(Slots taskSlots, NodeId node) {
    return ranges::any_of(taskSlots, [node](const LaneRun& run) { return run.node == node; });
}

// One record for each run of lanes, or several where Record::extra cannot count them.
[[gnu::flatten]] inline void noteLanes(RecordKind kind, std::uint32_t subject, Slots taskSlots, Context& context) {
    constexpr std::uint32_t kMax = 0xFFFF;
    for (const LaneRun& run : taskSlots)
        for (std::uint32_t done = 0; done < run.lanes; done += kMax)
            context.note(kind, subject, run.node.value, run.lane + done,
                         static_cast<std::uint16_t>(std::min(kMax, run.lanes - done)));
}

// Appends lanes of a node, in any order and each once, as runs.
inline void appendRuns(NodeId node, std::vector<std::uint32_t>& lanes, std::vector<LaneRun>& out) {
    std::sort(lanes.begin(), lanes.end());
    for (std::size_t i = 0; i < lanes.size(); ++i) {
        if (i > 0 && lanes[i] == lanes[i - 1] + 1)
            ++out.back().lanes;
        else
            out.push_back(LaneRun{node, lanes[i], 1});
    }
}

}  // namespace loom
