// A plan on one page, for whoever signs the purchase: the answer, the chart, the options, the evidence and the assumptions.
#pragma once

#include "app/features/studies/cell_table.h"
#include "app/views/canvas/canvas.h"
#include "app/views/canvas/drawing_painter.h"
#include "sim/features/planning/words/plan_summary.h"

namespace loom {

// As high as the page is: it belongs in a scroll area.
class PlanReport : public Canvas {
    Q_OBJECT
public:
    // `table` is the twin. The sentences of `evidence` are painted, and so is each of its tables that has a caption.
    void setPlan(const QString& title, PlanSummary summary, CellTable table, const Report& evidence);

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] int figureHeight(int room) const override { return height() * room / width(); }
    [[nodiscard]] bool showsSentence() const override { return true; }
    [[nodiscard]] QString summary() const override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override { return table_.columns; }
    [[nodiscard]] int twinRowCount() const override { return table_.rows; }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override { return table_.cell(row, column); }

protected:
    void paintCanvas(QPainter& painter) override { paintVector(painter, rect()); }

private:
    // Returns the height of all but the chart, which gets `chartHeight`. Without a painter it only measures.
    double layOut(QPainter* painter, QRectF box, double chartHeight);

    QString title_, sentences_;
    PlanSummary summary_;
    CellTable table_;
    std::vector<std::pair<QString, CellTable>> tables_;  // with their captions
    DrawingPainter shapes_;
};

}  // namespace loom
