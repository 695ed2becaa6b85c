// The live cluster for questions about the network. It always shows the switches, and its twin lists the links after the nodes.
#pragma once

#include "app/views/cluster/cluster_text.h"
#include "app/views/cluster/cluster_view.h"

namespace loom {

class NetworkView : public ClusterView {
    Q_OBJECT

public:
    NetworkView(ViewState* state, NetworkWatch* network) : ClusterView(state, network) {
        setObjectName(QStringLiteral("networkView"));
        setAccessibleName(tr("Network"));
    }

    [[nodiscard]] QList<TwinColumn> twinColumns() const override { return ClusterText::networkColumns(); }
    [[nodiscard]] int twinRowCount() const override {
        return state()->run() ? nodeRows() + static_cast<int>(state()->run()->scenario->platform->linkCount()) : 0;
    }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override {
        return ClusterText(*state(), cluster(), inputs()).networkCell(twinThing(row), column);
    }
    [[nodiscard]] Selection twinThing(int row) const override {
        return row < nodeRows() ? ClusterView::twinThing(row) : LinkId(static_cast<std::uint32_t>(row - nodeRows()));
    }
    [[nodiscard]] int selectedTwinRow() const override {
        const LinkId link = state()->selection().link();
        return link.valid() ? nodeRows() + static_cast<int>(link.value) : ClusterView::selectedTwinRow();
    }

private:
    [[nodiscard]] bool showsWiring() const override { return true; }
    [[nodiscard]] int nodeRows() const { return ClusterView::twinRowCount(); }
};

}  // namespace loom
