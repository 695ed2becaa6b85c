// The live picture of a cluster. It is a function of the run, the cursor and the size.
#pragma once

#include "app/common/picture/cluster_frame.h"

namespace loom::picture {

struct Viewport {
    Rect area;
    double zoom = 1;
    Point pan = {};            // the point of the area that is at its top left corner, relative to that corner
    bool showsWiring = false;  // a few programs are otherwise drawn as a ring
    bool isFigure = false;     // it then names its time, and no task is on its way to a node
};

// It keeps what the frames of one run share. Not thread-safe.
class ClusterPicture {
public:
    explicit ClusterPicture(RunPtr run);
    ClusterPicture(const ClusterPicture&) = delete;
    ClusterPicture& operator=(const ClusterPicture&) = delete;

    [[nodiscard]] Drawing draw(const ClusterMoment& moment, const Viewport& viewport, const Typeface& typeface);

    [[nodiscard]] const RunPtr& run() const { return run_; }
    [[nodiscard]] const Wiring& wiring() const { return wiring_; }
    // These belong to the last frame. The notice says what it has left out, and may be empty.
    [[nodiscard]] const ClusterLayout& layout() const { return layout_; }
    [[nodiscard]] const ClusterHistory& history() const { return history_; }
    [[nodiscard]] const Message& notice() const { return notice_; }

private:
    RunPtr run_;
    Wiring wiring_;
    ClusterHistory history_;
    ClusterLayout layout_;
    Message notice_;
};

// A build or a test run, whose workers are processes of one computer. They have no network, and nobody asks how they crash.
bool isLocalRun(const Scenario& scenario);

}  // namespace loom::picture
