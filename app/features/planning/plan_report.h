// The one-page summary: answer, chart, table, frontier, sensitivity and assumptions.
#pragma once

#include <QStringList>

#include "app/features/panels/cost_bars.h"
#include "app/features/planning/plan_answer.h"
#include "app/features/studies/frontier_chart.h"
#include "app/text/headline.h"

namespace loom {

// As high as the page is: it belongs in a scroll area.
class PlanReport : public Canvas {
    Q_OBJECT

public:
    // May be null.
    void setAnswer(const PlanAnswerPtr& answer);

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] int figureHeight(int room) const override;
    [[nodiscard]] bool showsSentence() const override { return true; }
    [[nodiscard]] QString summary() const override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override { return figure_.table.columns; }
    [[nodiscard]] int twinRowCount() const override { return figure_.table.rows; }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override { return figure_.table.cell(row, column); }

protected:
    void paintCanvas(QPainter& painter) override { paintVector(painter, rect()); }

private:
    // The height of everything above and below the chart.
    [[nodiscard]] double textHeight(double room) const;
    [[nodiscard]] double tablesHeight() const;
    [[nodiscard]] QFont sentenceFont() const;
    // Paints the chart's table and the frontier at the top of the box, and returns their height.
    double paintSizes(QPainter& painter, const QRectF& box);
    void paintPage(QPainter& painter, QRectF box);

    QString title_, weightsCaption_, assumptions_;
    Headline headline_;
    BandFigure figure_;
    FrontierFigure frontier_;
    CostBars waitBars_;  // only painted, and never shown
    CellTable waits_;    // why the jobs of a log waited; it takes the room of the chart's table and the frontier
    CellTable weights_;  // the sensitivity table
};

}  // namespace loom
