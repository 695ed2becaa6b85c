// Times over categories as quantile bands under a limit, with a bar for each category beneath.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "app/features/studies/cell_table.h"
#include "app/views/study/figure_text.h"
#include "core/base/wall_time.h"

namespace loom {

struct BandColumn {
    QString tick{}, title{}, tip{};
    std::array<double, 5> seconds{};  // five ascending quantiles; may be infinite
    double bar = 0;                   // infinite if the column has no bar
    QString barText{};
};

// A result that needs another change than the columns vary.
struct BandAlternative {
    double column = 0;  // may lie between two
    double seconds = 0;
    QString text{};
};

struct BandFigure {
    FigureHeading heading{}, barHeading{};
    QString axisTitle{}, limitText{};
    double limit = 0;    // in seconds; drawn only if `limitText` is set
    bool joined = true;  // the categories have an order
    std::vector<BandColumn> columns{};
    int answer = -1;                  // the column that an export points out
    CellTable table{};                // one row for each column; the marked row is the selection
    std::optional<WallTime> clock{};  // the wall time at time 0, if times are shown as times of day
    std::vector<BandAlternative> alternatives{};
};

void paintBandFigure(QPainter& painter, const QRectF& box, const BandFigure& figure, int marked);

class BandChart : public Canvas {
    Q_OBJECT

public:
    void setFigure(BandFigure figure);

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QString summary() const override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override { return figure_.table.columns; }
    [[nodiscard]] int twinRowCount() const override { return figure_.table.rows; }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override { return figure_.table.cell(row, column); }
    [[nodiscard]] QRectF twinRect(int row) const override;
    [[nodiscard]] int selectedTwinRow() const override { return figure_.table.marked; }
    void selectTwinRow(int row) override { emit columnSelected(row); }

signals:
    // The column is -1 if none is selected.
    void columnSelected(int column);
    void selectionOpened();

protected:
    void paintCanvas(QPainter& painter) override;
    void clicked(const CanvasPointer& pointer) override { selectTwinRow(columnAt(pointer.position)); }
    void doubleClicked(const CanvasPointer& pointer) override;
    Qt::CursorShape pointedAt(QPointF position) override {
        return columnAt(position) < 0 ? Qt::ArrowCursor : Qt::PointingHandCursor;
    }
    bool openSelected() override;
    bool goBack() override;
    [[nodiscard]] bool keepsKey(const QKeyEvent& event) const override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    [[nodiscard]] virtual int columnAt(QPointF position) const;

    BandFigure figure_;
};

}  // namespace loom
