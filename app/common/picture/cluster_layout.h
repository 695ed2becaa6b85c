// Where the nodes, switches, racks and the scheduler's queue stand, and how cables run between them.
#pragma once

#include <optional>

#include "app/common/picture/drawing.h"
#include "app/common/picture/wiring.h"

namespace loom::picture {

struct LayoutRequest {
    Rect area;
    double line = 16;  // multiplying it and the area by a factor magnifies the layout, and changes nothing else
    Time time = {};    // decides where moving devices are
    bool isRing = false, hasQueue = false, hasAddButton = false;
    friend bool operator==(const LayoutRequest&, const LayoutRequest&) = default;
};

// Racks stand at the bottom and switches above them. The top row has the queue, the storage, and the clouds of an edge platform.
// A small platform without switches stands as its builder suggests. In a ring, nodes are discs and switches are left out.
class ClusterLayout {
public:
    struct Group {
        std::vector<NodeId> nodes;
        Rect box, caption;  // the caption has room for the name, and at a site for its traffic
        double size = 0;    // its nodes at the start, so that boxes stay in place when devices move
        bool isOnTop = false;
    };

    // `wiring` must outlive it.
    ClusterLayout(const Wiring& wiring, const LayoutRequest& request);

    [[nodiscard]] const LayoutRequest& request() const { return request_; }
    [[nodiscard]] const Rect& box(std::uint32_t vertex) const { return boxes_[vertex]; }
    [[nodiscard]] const std::vector<Group>& groups() const { return groups_; }  // numbered as in the Wiring
    // These two are empty where there is no room. The button adds a node.
    [[nodiscard]] const Rect& queue() const { return queue_; }
    [[nodiscard]] const Rect& addButton() const { return addButton_; }

    // The group whose one line to the switch stands for the cables of its many nodes; null if the vertex has its own cables.
    [[nodiscard]] const Group* bundleOf(std::uint32_t vertex) const;
    // The course of a cable. It is never empty.
    [[nodiscard]] Path path(std::uint32_t from, std::uint32_t to) const;

private:
    void placeRing();
    void placeAsSuggested(const Rect& area);
    void placeTiers(Rect area);
    void placeTopRow(Rect row, const std::vector<std::uint32_t>& groups);
    void placeRow(const Rect& row, const std::vector<std::uint32_t>& groups);
    void placeRacks(const Rect& area, const std::vector<std::uint32_t>& groups);
    void placeNodes(std::uint32_t group, Rect room);
    void placeSwitches(const Rect& band, const std::vector<std::vector<std::uint32_t>>& levels);
    [[nodiscard]] std::vector<std::vector<std::uint32_t>> switchLevels() const;
    [[nodiscard]] Path exitOf(std::uint32_t vertex, Point towards) const;

    const Wiring* wiring_;
    LayoutRequest request_;
    std::vector<Rect> boxes_;
    std::vector<std::optional<Point>> elbows_;  // where the cable of a box in a further row enters the aisle beside its column
    std::vector<std::uint32_t> groupOf_;        // by node; kNoVertex for the storage node in the top row
    std::vector<Group> groups_;
    Rect queue_, addButton_;
};

// Where the line from the centre of a box, or of a disc, to a point outside leaves it.
Point edgeOf(const Rect& box, Point towards, bool isDisc = false);

}  // namespace loom::picture
