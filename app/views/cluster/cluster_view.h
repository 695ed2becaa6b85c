// The live view of the cluster. It paints a ClusterPicture, and turns clicks on its shapes into selections and faults.
#pragma once

#include <memory>
#include <optional>

#include <QAction>

#include "app/common/picture/cluster_picture.h"
#include "app/views/canvas/camera.h"
#include "app/views/canvas/run_canvas.h"
#include "app/views/canvas/drawing_painter.h"
#include "app/views/canvas/task_groups.h"
#include "app/views/cluster/cluster_inputs.h"

namespace loom {

// GUI thread. Alt with an arrow selects the neighbouring node, and L its link and then the others. The twin has a row for each
// node; a subclass shows the same picture with another twin.
class ClusterView : public RunCanvas {
    Q_OBJECT

public:
    // Without `network`, the links of a large platform show no load.
    explicit ClusterView(ViewState* state, NetworkWatch* network = nullptr, QWidget* parent = nullptr);

    // The view offers to add a node while this action is enabled.
    void setAddNodeAction(QAction* action);
    // What is on the screen, in the widget's coordinates. There must be a run.
    [[nodiscard]] const picture::Drawing& drawing() const;
    [[nodiscard]] const picture::ClusterPicture& cluster() const;
    // Of a node, a process or the middle of a link; otherwise empty.
    [[nodiscard]] QRectF placeOf(const Selection& thing) const;
    // Of the links that carry something at the cursor.
    void selectBusiest();

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] int figureHeight(int width) const override;
    [[nodiscard]] QSize sizeHint() const override { return {366, 240}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {160, 120}; }
    void fit() override;
    void zoomAt(QPointF position, double factor) override;
    void pan(QPointF pixels) override;

    [[nodiscard]] Selection at(QPointF position) const override { return targetAt(position).thing; }
    [[nodiscard]] QString summary() const override;
    [[nodiscard]] QString describe(const Selection& thing) const override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override;
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    [[nodiscard]] QRectF twinRect(int row) const override { return placeOf(twinThing(row)); }
    [[nodiscard]] Selection twinThing(int row) const override { return NodeId(static_cast<std::size_t>(row)); }
    [[nodiscard]] int selectedTwinRow() const override;

protected:
    // Whether switches are drawn also where a ring of programs would leave them out.
    [[nodiscard]] virtual bool showsWiring() const { return false; }
    // Whether a drag across the ring cuts the network.
    [[nodiscard]] virtual bool offersCuts() const { return false; }
    // As of the last frame.
    [[nodiscard]] const ClusterInputs& inputs() const;

    void paintCanvas(QPainter& painter) override;
    bool pressed(const CanvasPointer& pointer) override;
    void clicked(const CanvasPointer& pointer) override;
    Qt::CursorShape pointedAt(QPointF position) override;
    [[nodiscard]] FaultRequest faultTargetAt(QPointF position) const override;
    [[nodiscard]] FaultRequest selectedFaultTarget() const override { return faultOf({.thing = state()->selection(), .node = selectedOn_}); }
    void fillMenu(QMenu& menu, QPointF position, bool byMouse) override;
    [[nodiscard]] bool keepsKey(const QKeyEvent& event) const override;
    void keyPressEvent(QKeyEvent* event) override;
    bool event(QEvent* event) override;

private:
    enum class Purpose : std::uint8_t { screen, screenshot, figure };
    picture::Drawing draw(const QRect& area, Purpose purpose) const;
    void paintDrawing(QPainter& painter, const picture::Drawing& drawing);
    void invalidate();
    [[nodiscard]] picture::Target targetAt(QPointF position) const;
    [[nodiscard]] FaultRequest faultOf(const picture::Target& target) const;
    void revealSelection();
    void step(QPointF direction);
    void selectNextLink();

    Camera camera_;
    GroupsOnShow colors_;
    QPointer<QAction> addNode_;
    picture::Target pressed_;  // a moving message has left the pointer when the button is released
    NodeId selectedOn_;  // where the selected task was clicked
    // These are made when the view is first painted or asked, so that a hidden view costs nothing.
    mutable ClusterInputs inputs_;
    mutable DrawingPainter shapes_;
    mutable std::unique_ptr<picture::ClusterPicture> picture_;
    mutable std::optional<picture::Drawing> drawing_;
};

}  // namespace loom
