// The slow inputs of the picture of a cluster: the loads of links, the totals of sites, and images.
#pragma once

#include <QHash>
#include <QImage>

#include "app/common/picture/cluster_frame.h"
#include "app/session/engine/network_watch.h"
#include "app/views/canvas/latest_job.h"

namespace loom {

class ItemImages;

// GUI thread only. Nothing is computed before it is asked for. Workers do what would hold up a frame, and changed() follows.
class ClusterInputs : public QObject {
    Q_OBJECT

public:
    // Both outlive it. `network` may be null.
    ClusterInputs(const ViewState& state, NetworkWatch* network);
    ~ClusterInputs() override { stopWatching(); }

    // Of the state's run, which must exist. If `waits` is set, nothing is missing or out of date.
    [[nodiscard]] picture::ClusterMoment moment(bool hasSites, bool waits);
    void loadImagesOf(const picture::Drawing& drawing, bool waits);
    // Stops following the cursor until the next moment().
    void stopWatching();

    // Each is null until it is known.
    [[nodiscard]] QImage image(std::uint32_t item) const { return thumbnails_.value(item); }
    [[nodiscard]] const NetworkMoment* loads() const { return loads_.get(); }
    [[nodiscard]] const picture::SiteTotals* sites() const { return sites_.get(); }
    [[nodiscard]] bool isBusy() const { return siteJob_.busy() || imageJob_.busy(); }

signals:
    void changed();

private:
    using Delivery = Function<void()>;
    void forgetRun();
    void readLoads(bool waits);

    const ViewState& state_;
    NetworkWatch* network_;
    NetworkMomentPtr loads_;
    std::shared_ptr<const picture::SiteTotals> sites_;
    std::size_t siteRecords_ = 0;  // the size of the trace when they were last asked for
    std::shared_ptr<const ItemImages> images_;
    QHash<std::uint32_t, QImage> thumbnails_;
    LatestJob<Delivery> siteJob_, imageJob_;
};

}  // namespace loom
