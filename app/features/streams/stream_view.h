// The operators of a stream job at the cursor's time, coloured by backpressure, above charts of its rates and its lag.
#pragma once

#include <memory>

#include <QPen>

#include "app/views/canvas/canvas.h"
#include "app/views/study/plot_frame.h"
#include "core/features/streams/stream_history.h"
#include "core/features/streams/stream_job.h"

namespace loom {

class ViewState;

class StreamView : public Canvas {
    Q_OBJECT

public:
    // `state` outlives the view.
    explicit StreamView(ViewState* state);

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] QString summary() const override;
    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override { return static_cast<int>(places_.size()); }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    [[nodiscard]] QRectF twinRect(int row) const override { return boxOf(static_cast<std::size_t>(row), areasOf(rect()).graph); }

protected:
    void paintCanvas(QPainter& painter) override { paintVector(painter, rect()); }
    // A click or a drag in the charts moves the cursor.
    bool pressed(const CanvasPointer& pointer) override;
    void dragMoved(const CanvasPointer& pointer) override;

private:
    struct Areas {
        QRectF heading, graph, rates, lag;
    };
    struct Curve {
        StreamingGauge gauge;
        QString name;
        QPen pen;
    };

    void takeRun();
    void readRecords();
    [[nodiscard]] const StreamSample& shown() const;
    [[nodiscard]] Areas areasOf(const QRectF& whole) const;
    [[nodiscard]] QRectF boxOf(std::size_t op, const QRectF& graph) const;
    [[nodiscard]] PlotFrame frameOf(const QRectF& chart) const;
    void paintEdges(QPainter& painter, const QRectF& graph) const;
    void paintOperator(QPainter& painter, std::size_t op, const QRectF& box) const;
    void paintChart(QPainter& painter, const QRectF& chart, const std::vector<Curve>& curves) const;

    ViewState* state_;
    std::shared_ptr<const StreamJob> job_;  // null unless the run is of a stream job
    StreamHistory history_{0};
    StreamSample means_;  // over the whole run; shown while the cursor is at its end
    std::size_t recordsRead_ = 0;
    std::vector<QPointF> places_;  // by operator: its centre, as shares of the graph's width and height
    QSize grid_;                   // the number of layers, and the most operators in one
};

}  // namespace loom
