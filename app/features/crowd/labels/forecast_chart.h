// Accuracy against the number of answers per item, for several aggregation methods.
#pragma once

#include <vector>

#include "app/features/studies/cell_table.h"
#include "app/views/study/figure_text.h"
#include "app/views/study/plot_frame.h"
#include "core/features/crowd/model/label_study.h"

namespace loom {

struct ForecastFigure {
    struct Curve {
        QString name{};
        std::vector<ShareBand> shares{};  // one for each of `answers`
    };
    FigureHeading heading{};
    QString axisTitle{}, nowText{};
    std::vector<double> answers{};  // ascending
    std::size_t now = 0;            // index of the actual count; curves are dashed beyond it
    std::vector<Curve> curves{};
    CellTable table{};  // a row for each of `answers`
};

class ForecastChart : public Canvas {
    Q_OBJECT

public:
    void setFigure(ForecastFigure figure);

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] int figureHeight(int room) const override { return room * 3 / 5; }
    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QString summary() const override { return figure_.heading.title; }
    [[nodiscard]] QList<TwinColumn> twinColumns() const override { return figure_.table.columns; }
    [[nodiscard]] int twinRowCount() const override { return figure_.table.rows; }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override { return figure_.table.cell(row, column); }
    [[nodiscard]] QRectF twinRect(int row) const override;

protected:
    void paintCanvas(QPainter& painter) override { paintVector(painter, rect()); }

private:
    [[nodiscard]] QRectF boxBelowHeading(QSizeF size) const;
    // The figure must not be empty.
    [[nodiscard]] PlotFrame frameIn(QSizeF size) const;
    void paintCurve(QPainter& painter, const PlotFrame& frame, std::size_t index) const;

    ForecastFigure figure_;
};

}  // namespace loom
