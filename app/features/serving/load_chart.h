// Latency against the request rate, with the knee of the curve and the goals.
#pragma once

#include <vector>

#include "app/features/studies/cell_table.h"
#include "app/session/engine/background_job.h"
#include "app/views/study/figure_text.h"
#include "app/views/study/plot_frame.h"
#include "core/scenario/scenario.h"
#include "sim/features/serving/plan/load_curve.h"

namespace loom {

class ViewState;

// The limits of the 99th percentiles in s; infinite where there is none.
struct LatencyLimits {
    double ttft = HUGE_VAL, tpot = HUGE_VAL, endToEnd = HUGE_VAL;
};

// One plot for each kind of latency. Their scales are logarithmic, because latency grows a hundredfold beyond the knee.
class LoadChart : public Canvas {
    Q_OBJECT

public:
    void setCurve(const LoadCurve& curve, const LatencyLimits& limits);
    // Shows a sentence instead of a curve.
    void setRemark(const QString& remark);

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] int figureHeight(int room) const override { return room * 2 / 5; }
    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QString summary() const override { return heading_.note; }
    [[nodiscard]] QList<TwinColumn> twinColumns() const override { return table_.columns; }
    [[nodiscard]] int twinRowCount() const override { return table_.rows; }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override { return table_.cell(row, column); }
    [[nodiscard]] QRectF twinRect(int row) const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return {320, 13 * fontMetrics().height()}; }

protected:
    void paintCanvas(QPainter& painter) override { paintVector(painter, rect()); }

private:
    struct Plot {
        QString title;
        double LoadPoint::*median, LoadPoint::*tail;
        double limit;
    };

    [[nodiscard]] QRectF boxOf(std::size_t plot, QSizeF whole) const;
    // The vertical axis is in decimal logarithms of seconds.
    [[nodiscard]] PlotFrame frameOf(std::size_t plot, QSizeF whole) const;
    void paintPlot(QPainter& painter, std::size_t index, QSizeF whole) const;

    FigureHeading heading_;
    LoadCurve curve_;
    std::vector<Plot> plots_;  // empty unless the curve has points
    CellTable table_;
};

// The curve of the displayed run's scenario. It is simulated in the background, and only while the chart is shown.
class RunLoadChart : public LoadChart {
    Q_OBJECT

public:
    explicit RunLoadChart(ViewState* state);

private:
    void showEvent(QShowEvent* /*event*/) override { follow(); }
    void follow();

    ViewState* state_;
    ScenarioPtr asked_;
    BackgroundJob job_;
};

}  // namespace loom
