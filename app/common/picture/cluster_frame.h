// What one frame of the cluster is made from, and the functions that draw its parts.
#pragma once

#include "app/common/picture/cluster_history.h"
#include "app/common/picture/cluster_layout.h"
#include "app/common/picture/failure_history.h"
#include "app/common/picture/pace.h"
#include "app/common/picture/site_totals.h"

namespace loom::picture {

struct LinkLoad {
    double utilisation = 0;  // above 1 only in the unshared network
    std::uint32_t flows = 0;
    friend auto operator<=>(const LinkLoad&, const LinkLoad&) = default;
};

// The run at the cursor, and what the viewer can do with it.
struct ClusterMoment {
    const Replay& replay;
    const FailureHistory& failures;  // read up to the replay's position
    const PlaybackPace& pace;
    Function<LinkLoad(LinkId)> loadOf = {};  // empty where loads are unknown, as in a real run
    const SiteTotals* sites = nullptr;
    bool hasImages = false;  // the painter has an image for each item of the workload
    Selection selected = {}, hovered = {};
    NodeId selectedOn = {};  // of a task on several nodes, the one where it was clicked
    bool offersFaults = false, offersNode = false, offersCuts = false;
};

struct ClusterFrame : ClusterMoment {
    const Run& run;
    const Wiring& wiring;
    const ClusterLayout& layout;
    const ClusterHistory& history;
    Drawing& out;

    [[nodiscard]] const Platform& platform() const { return *run.scenario->platform; }
    [[nodiscard]] const TaskGraph& graph() const { return *run.scenario->graph; }
    [[nodiscard]] Time now() const { return replay.time(); }
    [[nodiscard]] double line() const { return out.lineHeight(); }
    [[nodiscard]] std::string nameOf(NodeId node) const { return out.nameOf(platform().node(node).name); }
    // How much of the interval has passed, from 0 to 1.
    [[nodiscard]] double shareOf(Time begin, Time end) const {
        return end <= now() ? 1 : now() <= begin ? 0 : (now() - begin).seconds() / (end - begin).seconds();
    }
};

struct LoadLabel {
    Point place;
    Message text;
    LinkId link;
};

// network_shapes.cpp
bool isCut(const Replay& replay, LinkId link);
// Returns the labels of the contended links, which are drawn over the traffic.
std::vector<LoadLabel> drawCables(const ClusterFrame& frame);
// A node whose cable is part of a bundle bears the cross itself.
void drawCutsInBundles(const ClusterFrame& frame);
// An arrow between two boxes, which arches over their row.
void drawArch(const ClusterFrame& frame, const Rect& from, const Rect& to, Stroke stroke);
// Returns the lines.
std::vector<Path> drawPartitions(const ClusterFrame& frame);
void drawRecoveries(const ClusterFrame& frame);

// node_shapes.cpp. It returns how many of the nodes in sight have no room for their name.
std::size_t drawNodes(const ClusterFrame& frame);
// What is wrong with a node, or keeps it from working; empty if nothing does.
Message troubleOf(const ClusterFrame& frame, NodeId node);

// task_shapes.cpp
void drawCores(const ClusterFrame& frame, NodeId node, Rect room);
void drawQueue(const ClusterFrame& frame);
void drawPlacements(const ClusterFrame& frame);

// traffic_shapes.cpp. It returns how many transfers and messages it has left out.
std::size_t drawTraffic(const ClusterFrame& frame, const std::vector<Path>& partitions, const std::vector<LoadLabel>& loads);
// It ends in the middle of the first cable that is cut.
Packet packetBetween(const ClusterFrame& frame, NodeId from, NodeId to, Time since);
void stopShort(Packet& packet, const std::vector<Path>& partitions);

}  // namespace loom::picture
