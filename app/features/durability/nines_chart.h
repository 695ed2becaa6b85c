// A bar for each data layout: its nines of durability by formula, and a whisker for those of a simulation.
#pragma once

#include <optional>
#include <vector>

#include "app/features/studies/cell_table.h"
#include "app/views/study/figure_text.h"

namespace loom {

struct NinesRow {
    struct Simulated {
        double nines = 0, low = 0, high = 0;
    };
    QString name{}, text{};
    double nines = 0;  // may be infinite
    std::optional<Simulated> tried{};
    bool marked = false;
};

struct NinesFigure {
    FigureHeading heading{};
    std::vector<NinesRow> rows{};
    CellTable table{};
};

class NinesChart : public Canvas {
    Q_OBJECT

public:
    void setFigure(NinesFigure figure);

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] int figureHeight(int room) const override;
    [[nodiscard]] QString summary() const override { return figure_.heading.title; }
    [[nodiscard]] QList<TwinColumn> twinColumns() const override { return figure_.table.columns; }
    [[nodiscard]] int twinRowCount() const override { return figure_.table.rows; }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override { return figure_.table.cell(row, column); }
    [[nodiscard]] QRectF twinRect(int row) const override { return rowBox(row, size()); }

protected:
    void paintCanvas(QPainter& painter) override { paintVector(painter, rect()); }

private:
    // The row after the last holds the axis.
    [[nodiscard]] QRectF rowBox(int row, QSizeF size) const;
    [[nodiscard]] QSizeF leastSizeIn(int room) const;
    void paintRows(QPainter& painter, QSizeF size) const;

    NinesFigure figure_;
    double nameWidth_ = 0, textWidth_ = 0;
};

}  // namespace loom
