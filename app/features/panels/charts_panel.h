// Curves over time, throughput and utilisation unless told otherwise, with the previous run as a ghost behind them.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "app/views/canvas/canvas.h"
#include "app/views/canvas/time_axis.h"

namespace loom {

class Studio;
struct Digest;
struct Series;

// The plots stand side by side in a flat panel, else in two rows. They share the timeline's range and cursor.
class ChartsPanel : public Canvas {
    Q_OBJECT

public:
    explicit ChartsPanel(Studio* studio, QWidget* parent = nullptr);

    // Plots only the tasks that wait. Tooltip and table keep the utilisation.
    void setQueueShown(bool shown);

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QString summary() const override;
    void zoomAt(QPointF position, double factor) override;
    void pan(QPointF pixels) override;
    void fit() override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override { return static_cast<int>(steps_.size()); }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    [[nodiscard]] int selectedTwinRow() const override;
    void selectTwinRow(int row) override;

protected:
    enum class Plot : std::uint8_t { throughput, queue, utilisation, nodes, money, power, carbon };
    void setPlots(const QList<Plot>& plots);
    // The part of `target` that the plots share.
    [[nodiscard]] virtual QRect plotArea(const QRect& target) const { return target; }
    [[nodiscard]] Studio& studio() const { return *studio_; }

    void paintCanvas(QPainter& painter) override;
    void clicked(const CanvasPointer& pointer) override;

private:
    // `plot` is a place in plots_. Invalid where it is not drawn.
    [[nodiscard]] QRect plotBox(int plot, const QRect& target) const;
    [[nodiscard]] TimeScale scaleOf(const QRect& box) const;
    [[nodiscard]] Time timeAt(QPointF position) const;
    [[nodiscard]] QString valuesAt(Time time) const;
    void paintPlot(QPainter& painter, int plot, const QRect& box) const;
    [[nodiscard]] const Series& plottedSeries(const std::shared_ptr<const Digest>& digest, int plot) const;
    [[nodiscard]] QString titleOf(int plot) const;
    [[nodiscard]] QString plottedText(double value, int plot) const;
    [[nodiscard]] double topOf(int plot) const;
    void followDigest();

    Studio* studio_;
    QList<Plot> plots_{Plot::throughput, Plot::utilisation};
    std::vector<Time> steps_;  // where a step of any series begins
};

}  // namespace loom
