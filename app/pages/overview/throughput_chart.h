// A throughput curve drawn over a dashed one that it is compared with.
#pragma once

#include <optional>

#include "app/views/canvas/canvas.h"
#include "core/results/trace/metrics/metrics.h"

namespace loom {

struct PlotFrame;

class ThroughputChart : public Canvas {
    Q_OBJECT

public:
    struct Curve {
        QString name{};
        Series points{};  // empty for a curve that is not drawn
    };

    explicit ThroughputChart(const QString& name);

    void setCurves(const QString& title, Curve main, Curve reference);
    // The main curve is drawn in full up to this time, in seconds, and faintly after it.
    void growTo(double seconds);

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] QString summary() const override;
    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override { return static_cast<int>(times().size()); }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;

protected:
    void paintCanvas(QPainter& painter) override { paintVector(painter, rect()); }

private:
    // The sample times of the curve that lasts longer.
    [[nodiscard]] const std::vector<double>& times() const;
    void paintCurves(QPainter& painter, const PlotFrame& frame) const;

    QString title_;
    Curve main_, reference_;
    std::optional<double> cursor_;
};

}  // namespace loom
