// What a feature draws of a run's processes and their messages.
#pragma once

#include <vector>

#include "app/common/picture/drawing.h"

namespace loom::picture {

struct ClusterFrame;

inline constexpr std::size_t kMaxPackets = 80;

struct Packet {
    Path path;
    bool isBlocked = false;  // the path ends early, at a cut link or a partition
    double share = 0.5;      // of the path
    bool isLost = false;
    Ink ink = Ink::transfer;
    Message label = {};
    Target target = {};
};

class ProcessLayer {
public:
    virtual ~ProcessLayer() = default;
    // Reads so many further records, which may be none, before each frame.
    virtual void update(std::size_t records) = 0;

    // Ink::panel if the node has no role to show.
    [[nodiscard]] virtual Fill fillOf(const ClusterFrame& frame, NodeId node) const = 0;
    // Draws the whole node, as it appears in a ring.
    virtual void drawDisc(const ClusterFrame& frame, NodeId node) const = 0;
    // Takes rows from the top of `room` for as long as that is higher than `needed`.
    virtual void drawRows(const ClusterFrame& frame, NodeId node, Rect& room, double needed) const = 0;
    // Outlines the sets of nodes that programs declare, such as quorums.
    virtual void drawSets(const ClusterFrame& frame) const = 0;
    // Fills `packets` up to kMaxPackets, and returns how many messages it has left out.
    virtual std::size_t addPackets(const ClusterFrame& frame, const std::vector<Path>& partitions,
                                   std::vector<Packet>& packets) const = 0;
};

}  // namespace loom::picture
