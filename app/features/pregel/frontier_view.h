// The graph of a vertex job at the cursor: which vertices are active, what they send, and their values.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "app/features/pregel/frontier_painter.h"
#include "app/views/canvas/camera.h"
#include "app/views/canvas/latest_job.h"
#include "app/views/canvas/run_canvas.h"

namespace loom {

// GUI thread. C changes what the colours say. The twin has a row for each vertex that is drawn.
class FrontierView : public RunCanvas {
    Q_OBJECT

public:
    explicit FrontierView(ViewState* state, QWidget* parent = nullptr);

    // True under Pregel, if the graph is held in memory.
    static bool canShow(const Scenario& scenario);
    // Blocks until the graph is laid out; for pictures and tests.
    void finishRendering();
    [[nodiscard]] VertexColouring colouring() const { return colouring_; }
    void setColouring(VertexColouring colouring);

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] FigureOptions figureOptions() const override;
    void setFigureOptions(const FigureOptions& options) override;
    [[nodiscard]] QSize sizeHint() const override { return {366, 260}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {160, 120}; }

    void fit() override;
    void zoomAt(QPointF position, double factor) override;
    void pan(QPointF pixels) override;
    [[nodiscard]] Selection at(QPointF position) const override;
    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QString describe(const Selection& thing) const override;
    [[nodiscard]] QString summary() const override;

    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override { return isReady() ? static_cast<int>(picture_->vertices.size()) : 0; }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    [[nodiscard]] QRectF twinRect(int row) const override { return frame().boxOf(static_cast<std::size_t>(row)); }
    [[nodiscard]] Selection twinThing(int row) const override { return scene().taskOf(static_cast<std::size_t>(row)); }
    [[nodiscard]] int selectedTwinRow() const override;
    void selectTwinRow(int row) override;

protected:
    void paintCanvas(QPainter& painter) override;
    void clicked(const CanvasPointer& pointer) override { selectTwinRow(isReady() ? frame().vertexAt(pointer.position) : -1); }
    void fillMenu(QMenu& menu, QPointF position, bool byMouse) override;
    [[nodiscard]] bool keepsKey(const QKeyEvent& event) const override;
    void keyPressEvent(QKeyEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    using Picture = std::shared_ptr<const GraphPicture>;

    void followRun();
    void requestPicture();
    [[nodiscard]] bool isReady() const { return picture_ != nullptr; }
    [[nodiscard]] QString emptyText() const;
    // The following functions require a finished layout.
    [[nodiscard]] FrontierScene scene() const;
    [[nodiscard]] FrontierFrame frame() const;
    [[nodiscard]] QString describeVertex(int row) const;

    std::shared_ptr<const PregelPlan> plan_;  // null if the run cannot be shown
    Picture picture_;
    bool requested_ = false;
    VertexColouring colouring_ = VertexColouring::value;
    Camera camera_;
    int picked_ = -1;  // the clicked vertex; valid until the selection changes
    Selection pickedThing_;
    mutable std::vector<std::size_t> changes_;  // the records that begin and end supersteps
    mutable std::size_t read_ = 0;              // number of records searched for supersteps
    LatestJob<Picture> layout_;
};

}  // namespace loom
