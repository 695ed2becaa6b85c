// Several small charts side by side: a total split into its terms, curves, a histogram, pairs of bars.
#pragma once

#include <variant>
#include <vector>

#include "app/views/canvas/canvas.h"
#include "app/views/study/figure_text.h"
#include "core/base/units.h"

namespace loom {

// One stacked bar, and its terms as a list.
struct TermChart {
    struct Term {
        QString name{};
        double value = 0;
    };
    std::vector<Term> terms{};
    double capacity = 0;  // the length of the whole bar; 0: the sum of the terms
};

// Over time in s. The scale is logarithmic where the values are positive and far apart.
struct CurveChart {
    struct Curve {
        QString name{};
        std::vector<QPointF> points{};  // finite, in the order of time
    };
    std::vector<Curve> curves{};
};

struct CountChart {
    struct Column {
        QString name{};
        double count = 0;
    };
    std::vector<Column> columns{};
};

struct PairChart {
    struct Pair {
        QString name{};
        double first = 0, second = 0;  // values that are not finite are left out
    };
    QString firstName{}, secondName{};
    std::vector<Pair> pairs{};
};

struct BoardChart {
    QString key{};  // must stay stable, because command lines use it
    FigureHeading heading{};
    Dimension dimension = Dimension::number;  // of the values
    std::variant<TermChart, CurveChart, CountChart, PairChart> content{};
};

// One value of a chart, and where it is painted.
struct BoardMark {
    QString name{};
    double value = 0;
    double seconds = -1;  // the time of a curve's point; negative for other marks
    QRectF box{};         // empty if the mark is not painted
};

// Paints in the painter's font. The marks are all values of the chart, in an order that does not depend on the size.
std::vector<BoardMark> paintBoardChart(QPainter& painter, const QRectF& box, const BoardChart& chart);

// The twin has a row for each value. The option `charts` lists the keys of those that its figure has.
class ChartBoard : public Canvas {
    Q_OBJECT

public:
    using Canvas::Canvas;

    void setCharts(std::vector<BoardChart> charts);
    [[nodiscard]] const std::vector<BoardChart>& charts() const { return charts_; }

    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QString summary() const override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override { return static_cast<int>(marks().size()); }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    [[nodiscard]] QRectF twinRect(int row) const override { return marks()[static_cast<std::size_t>(row)].mark.box; }

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] int figureHeight(int width) const override;
    [[nodiscard]] FigureOptions figureOptions() const override;
    void setFigureOptions(const FigureOptions& options) override;
    [[nodiscard]] QSize sizeHint() const override { return {800, chartHeight()}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {160, 5 * fontMetrics().height()}; }

signals:
    void chartsChanged();

protected:
    void paintCanvas(QPainter& painter) override;
    void resizeEvent(QResizeEvent* /*event*/) override { marks_.clear(); }

private:
    struct PlacedMark {
        const BoardChart* chart;
        BoardMark mark;
    };
    [[nodiscard]] int chartHeight() const { return 10 * fontMetrics().height(); }
    [[nodiscard]] std::vector<const BoardChart*> shown() const;
    [[nodiscard]] int columnsIn(double width) const;
    std::vector<PlacedMark> paintCharts(QPainter& painter, const QRect& target) const;
    [[nodiscard]] const std::vector<PlacedMark>& marks() const;

    std::vector<BoardChart> charts_;
    QStringList chosen_;
    mutable std::vector<PlacedMark> marks_;  // at the widget's size; made when asked for
};

}  // namespace loom
