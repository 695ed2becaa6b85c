// A row for each contestant: the ranks it may have, and how far it is behind the first.
#pragma once

#include <vector>

#include "app/features/studies/cell_table.h"
#include "app/views/study/figure_text.h"

namespace loom {

struct RankRow {
    QString name{}, rankText{};
    QString behindText{};                  // a line break in it becomes a space if the text fits
    int bestRank = 0, worstRank = 0;       // 0 if unranked; `behindText` then says why
    double behind = 0, low = 0, high = 0;  // fractions by which the makespan exceeds the first one's
};

struct RankFigure {
    FigureHeading heading{};
    QString rankTitle{}, behindTitle{};
    std::vector<RankRow> rows{};
    CellTable table{};
};

class RankChart : public Canvas {
    Q_OBJECT

public:
    void setFigure(RankFigure figure);

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] int figureHeight(int room) const override;
    [[nodiscard]] QString summary() const override { return figure_.heading.note; }
    [[nodiscard]] QList<TwinColumn> twinColumns() const override { return figure_.table.columns; }
    [[nodiscard]] int twinRowCount() const override { return figure_.table.rows; }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override { return figure_.table.cell(row, column); }
    [[nodiscard]] QRectF twinRect(int row) const override { return rowBox(row, size()); }

protected:
    void paintCanvas(QPainter& painter) override { paintVector(painter, rect()); }

private:
    [[nodiscard]] QRectF rowBox(int row, QSizeF size) const;
    // In less room than its minimum on the screen, a figure leaves out the tracks of the ranks before its text shrinks.
    [[nodiscard]] QSizeF leastSizeIn(int room) const;
    // Long names wrap before the text shrinks.
    [[nodiscard]] double nameWidthIn(double room) const;
    // Long texts beside the bars wrap too.
    [[nodiscard]] double textWidthIn(double room) const;
    [[nodiscard]] double leastWidthBesideNames(double textWidth) const;
    void paintRows(QPainter& painter, QSizeF size) const;

    RankFigure figure_;
    double nameWidth_ = 0, textWidth_ = 0, wrappedTextWidth_ = 0, leastRow_ = 0;
};

}  // namespace loom
