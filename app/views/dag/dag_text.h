// The texts of the task graph at one moment: tooltips, table twin, title and legend.
#pragma once

#include "app/views/canvas/canvas.h"
#include "app/views/dag/graph_viewport.h"

namespace loom {

class DagText {
    Q_DECLARE_TR_FUNCTIONS(DagText)

public:
    DagText(const GraphViewport& view, const Replay& replay) : view_(view), replay_(replay) {}

    [[nodiscard]] QString describeBox(int index) const;
    [[nodiscard]] QString tipAt(QPointF position) const;
    static QList<TwinColumn> twinColumns();
    [[nodiscard]] Selection twinThing(int row) const;
    [[nodiscard]] TwinCell twinCell(int row, int column) const;
    void paintTitle(QPainter& painter, const QRectF& line, const QFont& font, const Trace& trace) const;
    void paintLegend(QPainter& painter, const GraphFrame& now, QRectF line) const;

private:
    [[nodiscard]] QString nameOf(std::string_view raw) const;
    // "32 × map", and "28 done, 4 running".
    [[nodiscard]] QString headingOf(const KindBox& box) const;
    [[nodiscard]] QString progressOf(const KindBox& box) const;

    const GraphViewport& view_;
    const Replay& replay_;
};

}  // namespace loom
