// What the cluster and the network draw over their nodes: troubles, and arrows from where something was lost to where it is made
// again.
#pragma once

#include <map>
#include <set>
#include <string>

#include <QCoreApplication>
#include <QRectF>

#include "app/state/view_state.h"
#include "core/base/function.h"

class QPainter;
class QPainterPath;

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
    std::map<NodeId, std::vector<NodeId>> racksDown;  // the nodes of each failed rack, keyed by its first node
    bool isCutShort = false;                          // some arrows were left out

    // `state` must have a run.
    static RecoveryArrows at(const ViewState& state);
};

// The width in pixels of the stripes that mark a fault on a large box.
inline constexpr double kTroubleStripeWidth = 18;

// Paints one frame. The state must have a run, and the painter's font must be set.
class FailureOverlay {
    Q_DECLARE_TR_FUNCTIONS(FailureOverlay)

public:
    FailureOverlay(QPainter& painter, const ViewState& state, Function<QRectF(NodeId)> boxOf);

    [[nodiscard]] const RecoveryArrows& arrows() const { return arrows_; }
    // Stripes and frames on nodes that are paused, suspected, cut off or without their disk.
    void paintTroubles() const;
    // Arrows end at the edge of a node's box, and what the node has made again stands there.
    // With `byRack` one arrow leads from a rack that is down to each other rack, so that none crosses a node.
    void paintArrows(bool byRack = false) const;
    // The legend of the symbols that were painted; empty if there are none.
    [[nodiscard]] QString legend() const;
    // Says which arrows are left out; empty if none are.
    [[nodiscard]] QString notice() const;

private:
    [[nodiscard]] QRectF boxOf(const RecoveryArrows::Source& source) const;
    void paintArrow(const QRectF& from, const QRectF& to) const;
    void paintCounts(const QRectF& box, const RecoveryArrows::Target& target) const;

    QPainter& painter_;
    const ViewState& state_;
    Function<QRectF(NodeId)> boxOf_;
    RecoveryArrows arrows_;
};

// Paints an arrow in the colour of retries, with a pale outline.
void paintRecoveryArrow(QPainter& painter, const QPainterPath& path, Qt::PenStyle style = Qt::SolidLine);

}  // namespace loom
