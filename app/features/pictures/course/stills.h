// Pictures of a finished run at one moment, in a size that suits the width of a page.
#pragma once

#include <optional>

#include "app/common/picture/cluster_picture.h"
#include "app/common/picture/run_picture.h"

namespace loom::picture {

inline constexpr Rect kStillArea{0, 0, 780, 320};

Drawing pictureStill(RunPicture& subject, Time at, const Typeface& typeface, const Rect& area = kStillArea);
// The live cluster; `showsWiring` is as in Viewport.
Drawing clusterStill(const RunPtr& run, Time at, const Typeface& typeface, bool showsWiring);

// The cluster's picture, with what it reads of a finished run.
class ReplayedCluster {
public:
    explicit ReplayedCluster(const RunPtr& run);

    // The moment is valid until the next call.
    [[nodiscard]] ClusterMoment seek(Time at);
    [[nodiscard]] ClusterPicture& picture() { return picture_; }
    [[nodiscard]] const PlaybackPace& pace() const { return pace_; }

private:
    ClusterPicture picture_;
    Replay replay_;
    FailureHistory failures_;
    PlaybackPace pace_;
    std::optional<SiteTotals> sites_;
};

}  // namespace loom::picture
