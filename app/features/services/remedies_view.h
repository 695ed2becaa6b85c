// The view "What would help" of a service. While it is visible, it simulates a few changes in the background.
#pragma once

#include <memory>
#include <vector>

#include "app/session/engine/background_job.h"
#include "app/views/canvas/canvas.h"
#include "app/views/canvas/drawing_painter.h"
#include "core/results/trace/run.h"
#include "core/scenario/variation.h"

namespace loom {

class Studio;

// Changes the document as one step that can be undone. The number of instances stays unless the settings state it.
void editService(Studio& studio, const Message& what, std::vector<Setting> settings);

// A click on a change makes it. The twin has a row for each.
class RemediesView : public Canvas {
    Q_OBJECT

public:
    struct Remedy {
        Message what;
        std::vector<Setting> settings{};
        double latency = 0, errorRate = 0;  // the p99 in s; a share
    };

    explicit RemediesView(Studio* studio);

    [[nodiscard]] bool busy() const { return job_.busy(); }
    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override { return static_cast<int>(remedies_.size()); }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    [[nodiscard]] QRectF twinRect(int row) const override { return placeOf(row, rect()); }
    [[nodiscard]] int selectedTwinRow() const override { return row_; }
    void selectTwinRow(int row) override;

protected:
    void paintCanvas(QPainter& painter) override;
    void showEvent(QShowEvent* /*event*/) override { followRun(); }
    void clicked(const CanvasPointer& pointer) override;
    Qt::CursorShape pointedAt(QPointF position) override {
        return rowAt(position) >= 0 ? Qt::PointingHandCursor : Qt::ArrowCursor;
    }
    bool openSelected() override;

private:
    void followRun();
    [[nodiscard]] QRectF placeOf(int row, const QRect& area) const;
    [[nodiscard]] int rowAt(QPointF position) const;

    Studio* studio_;
    std::weak_ptr<const Run> run_;  // that to which the remedies belong
    Remedy own_;
    std::vector<Remedy> remedies_;  // the best first
    int row_ = -1;
    DrawingPainter shapes_;
    BackgroundJob job_;
};

}  // namespace loom
