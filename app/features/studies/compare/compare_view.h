// The schedules of the compared runs on one time scale, and beneath them the charts that a feature has for them.
#pragma once

#include <QSplitter>

#include "app/views/canvas/canvas.h"
#include "core/base/id.h"

class QScrollArea;

namespace loom {

class ChartBoard;
class Comparison;
struct GapCause;
class PaneGrid;
class Studio;

// GUI thread. Made anew when the language changes; what is compared stays in the comparison.
class CompareView : public QSplitter, public VectorPaintable {
    Q_OBJECT

public:
    explicit CompareView(Studio* studio);

    // Whether a drag moves a task, which it does in a task graph under a scheduler.
    [[nodiscard]] bool hasMovableTasks() const;
    // Scrolls a pane to the node.
    void reveal(std::size_t pane, NodeId node);
    // Marks the cause in that pane, and in no other.
    void showCause(int pane, const GapCause& cause);
    // Blocks until every pane has drawn what the state says; for pictures.
    void finishRendering();
    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] int figureHeight(int width) const override;

private:
    [[nodiscard]] bool hasSmallPanes() const;
    void buildPanes();

    Comparison* comparison_;
    QScrollArea* area_;
    PaneGrid* grid_ = nullptr;  // null without sides
    ChartBoard* board_;
};

}  // namespace loom
