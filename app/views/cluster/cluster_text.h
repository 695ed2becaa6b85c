// The nodes and links of the cluster at the cursor in words, for tooltips and tables.
#pragma once

#include <QCoreApplication>

#include "app/common/picture/cluster_picture.h"
#include "app/views/canvas/canvas.h"
#include "app/views/cluster/cluster_inputs.h"

namespace loom {

// It lives for one question. The picture has been drawn for the state's cursor.
class ClusterText {
    Q_DECLARE_TR_FUNCTIONS(loom::ClusterView)

public:
    ClusterText(const ViewState& state, const picture::ClusterPicture& picture, const ClusterInputs& inputs)
        : state_(state), picture_(picture), inputs_(inputs), platform_(*picture.wiring().platform) {}

    // The lines that the cluster adds to those of NodeText.
    [[nodiscard]] QStringList ofNode(NodeId node) const;
    [[nodiscard]] QStringList ofLink(LinkId link) const;

    static QList<TwinColumn> nodeColumns();
    [[nodiscard]] TwinCell nodeCell(NodeId node, int column) const;
    static QList<TwinColumn> networkColumns();
    // `thing` is a node or a link.
    [[nodiscard]] TwinCell networkCell(const Selection& thing, int column) const;

private:
    const ViewState& state_;
    const picture::ClusterPicture& picture_;
    const ClusterInputs& inputs_;
    const Platform& platform_;
};

}  // namespace loom
