// A diagram under a camera, with its selection: what lies where. Shapes are numbered boxes first, then lines.
#pragma once

#include <memory>
#include <optional>

#include <QCoreApplication>

#include "app/views/canvas/canvas.h"
#include "app/views/dag/diagram_painter.h"

namespace loom {

class DiagramViewport {
    Q_DECLARE_TR_FUNCTIONS(DiagramViewport)

public:
    static constexpr double kFitMargin = 24;
    static constexpr double kGrip = 6;  // pixels around an edge or a line that count as on it

    explicit DiagramViewport(const QWidget& widget) : widget_(widget) {}
    [[nodiscard]] const Diagram& diagram() const { return *diagram_; }
    [[nodiscard]] const ItemList& selection() const { return selection_; }
    [[nodiscard]] const DiagramMarks& marks() const { return marks_; }
    // The shape selected last; -1 for none.
    [[nodiscard]] int current() const { return current_; }
    void setCurrent(int shape) { current_ = shape; }
    void setDropTarget(std::size_t frame) { marks_.dropTarget = frame; }
    void setDiagram(std::shared_ptr<const Diagram> shown, ItemList items);
    void select(ItemList items);
    [[nodiscard]] std::size_t boxOf(int shape) const;
    [[nodiscard]] const ItemList& itemsOf(int shape) const;
    [[nodiscard]] bool isMarked(int shape) const;
    [[nodiscard]] std::size_t boxAt(QPointF position) const;
    [[nodiscard]] std::size_t frameAt(QPointF position) const;
    [[nodiscard]] int shapeAt(QPointF position) const;
    [[nodiscard]] std::optional<DiagramHotspot> buttonAt(QPointF position) const;
    [[nodiscard]] QString describe(int shape) const;
    [[nodiscard]] int twinRowCount() const;
    [[nodiscard]] TwinCell twinCell(int row, int column) const;
    [[nodiscard]] QRectF twinRect(int row) const;
    [[nodiscard]] int nextBox(QPointF direction, bool extend) const;
    void paintGrid(QPainter& painter) const;
    void paintFoot(QPainter& painter, bool choosing);
    void paintVector(QPainter& painter, const QRect& target) const;
    DiagramPainter paintShapes(QPainter& painter);

    Camera camera;

private:
    const QWidget& widget_;
    std::shared_ptr<const Diagram> diagram_ = std::make_shared<Diagram>();
    ItemList selection_;
    DiagramMarks marks_;
    int current_ = -1;
    std::vector<DiagramHotspot> hotspots_;  // the clickable texts of the last frame
};

}  // namespace loom
