// Stretches of time as stacked bars: those of a stack share an axis and a legend.
#pragma once

#include <vector>

#include "app/views/canvas/canvas.h"
#include "core/results/trace/replay.h"

namespace loom {

struct CostStack {
    struct Part {
        QString name{};
        TaskState color = TaskState::done;  // `failed` is hatched
    };
    struct Bar {
        QString name{};
        std::vector<double> seconds{};  // by part
    };
    std::vector<Part> parts{};
    std::vector<Bar> bars{};
};

// The twin has a row for each part of each bar.
class CostBars : public Canvas {
    Q_OBJECT

public:
    explicit CostBars(QWidget* parent = nullptr);

    void setStacks(std::vector<CostStack> stacks);

    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override { return static_cast<int>(piecesIn(rect()).size()); }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    [[nodiscard]] QRectF twinRect(int row) const override { return piecesIn(rect())[static_cast<std::size_t>(row)].box; }

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] int figureHeight(int /*width*/) const override { return minimumSizeHint().height(); }
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintCanvas(QPainter& painter) override { paintVector(painter, rect()); }

private:
    struct Piece {
        const CostStack* stack;
        const CostStack::Bar* bar;
        std::size_t part;
        QRectF box;
    };
    [[nodiscard]] int pitch() const { return fontMetrics().height() + 12; }
    [[nodiscard]] double gutter() const;
    [[nodiscard]] std::vector<Piece> piecesIn(const QRect& area) const;
    void paintLegend(QPainter& painter, const CostStack& stack, QRectF line) const;

    std::vector<CostStack> stacks_;
};

}  // namespace loom
