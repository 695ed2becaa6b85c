// The columns of a band chart as points by cost and time (or accuracy), and the line of those that no other beats in both.
#pragma once

#include <vector>

#include "app/features/studies/band_chart.h"
#include "core/base/function.h"

namespace loom {

struct FrontierFigure {
    FigureHeading heading{};
    BandFigure bands{};                   // a column's bar is its cost, and its median its time
    std::vector<std::size_t> frontier{};  // the Pareto-optimal columns, cheapest first
    Function<bool(std::size_t column)> filled{};
    Function<QString(double cost)> costText{};
    std::vector<double> shares{};  // if set, these replace the columns' times; the limit is then a share, and more is better
};

void paintFrontierFigure(QPainter& painter, const QRectF& box, const FrontierFigure& figure, int marked);

// Selection, keys, tooltips and the table are those of the band chart.
class FrontierChart : public BandChart {
public:
    void setFigure(FrontierFigure figure);
    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] QRectF twinRect(int row) const override;

private:
    void paintCanvas(QPainter& painter) override;
    [[nodiscard]] int columnAt(QPointF position) const override;

    FrontierFigure figure_;
};

}  // namespace loom
