// The live cluster of a run of programs, in which the network can be cut with the mouse.
#pragma once

#include <vector>

#include <QLineF>

#include "app/features/programs/program_records.h"
#include "app/views/cluster/cluster_view.h"

namespace loom {

// GUI thread. The twin has a row for each process of the first program.
// A drag that begins on a line cuts that line; a stroke across the ring partitions its two sides.
class ProcessCluster : public ClusterView {
    Q_OBJECT

public:
    struct Cut {
        std::vector<NodeId> one{}, other{};
    };

    explicit ProcessCluster(const ProgramRecords* records, QWidget* parent = nullptr);

    [[nodiscard]] QSize sizeHint() const override { return {366, 320}; }

    [[nodiscard]] QString describe(const Selection& thing) const override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override;
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    [[nodiscard]] Selection twinThing(int row) const override { return processOf(row); }
    [[nodiscard]] int selectedTwinRow() const override { return rowOf(state()->selection()); }

signals:
    void cutRequested(const loom::ProcessCluster::Cut& cut);

protected:
    [[nodiscard]] bool offersCuts() const override { return true; }
    void paintCanvas(QPainter& painter) override;
    bool pressed(const CanvasPointer& pointer) override {
        return ClusterView::pressed(pointer) || (isRing() && at(pointer.position).empty());
    }
    void dragMoved(const CanvasPointer& pointer) override;
    void dragEnded(const CanvasPointer& pointer) override;
    void dragCancelled() override;
    void fillMenu(QMenu& menu, QPointF position, bool byMouse) override;

private:
    [[nodiscard]] NodeId nodeOf(int row) const { return state()->nodeOf(processOf(row)); }
    [[nodiscard]] QLineF lineBetween(int a, int b) const { return {twinRect(a).center(), twinRect(b).center()}; }
    // Empty if the stroke meets no line that is still whole.
    [[nodiscard]] Cut cutBy(const QLineF& stroke) const;
    void paintStroke(QPainter& painter) const;
    [[nodiscard]] bool isRing() const { return twinRowCount() > 0 && cluster().layout().request().isRing; }
    [[nodiscard]] ProcessId processOf(int row) const;
    [[nodiscard]] int rowOf(const Selection& thing) const;
    [[nodiscard]] QString nodeName(ProcessId process) const;
    [[nodiscard]] ProcessHistory::State stateOf(ProcessId process) const;
    [[nodiscard]] bool parted(ProcessId a, ProcessId b) const;

    const ProgramRecords* records_;
    QLineF stroke_;  // null unless the mouse drags
};

}  // namespace loom
