// The view "What would help". While it is visible, it analyzes the run on show in the background.
#pragma once

#include <memory>
#include <vector>

#include "app/session/engine/background_job.h"
#include "app/views/canvas/canvas.h"
#include "app/views/canvas/drawing_painter.h"
#include "sim/features/analysis/run_analysis.h"

namespace loom {

class Studio;

// A click on a change or on a point of the curve tries it, as an edit that can be undone. The twin has a row for each of them.
class AdviceView : public Canvas {
    Q_OBJECT

public:
    explicit AdviceView(Studio* studio);

    // Of the run on show; null until it is ready, and if there is none.
    [[nodiscard]] const RunAnalysis* analysis() const;
    [[nodiscard]] bool busy() const { return job_.busy(); }

    void paintVector(QPainter& painter, const QRect& target) override { paintIn(painter, target); }
    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QString summary() const override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override { return static_cast<int>(changes_.size()); }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    [[nodiscard]] QRectF twinRect(int row) const override;
    [[nodiscard]] int selectedTwinRow() const override { return row_; }
    void selectTwinRow(int row) override;

signals:
    void analysisChanged();

protected:
    void paintCanvas(QPainter& painter) override;
    void showEvent(QShowEvent* event) override;
    void clicked(const CanvasPointer& pointer) override;
    Qt::CursorShape pointedAt(QPointF position) override;
    bool openSelected() override;

private:
    void followRun();
    void analyze();
    void take(std::shared_ptr<const RunAnalysis> analysis, const QString& remark);
    std::vector<picture::Rect> paintIn(QPainter& painter, const QRect& area);
    [[nodiscard]] int rowAt(QPointF position) const;

    Studio* studio_;
    std::weak_ptr<const Run> run_;  // that which is or was analyzed
    std::shared_ptr<const RunAnalysis> analysis_;
    QString remark_;  // in place of an analysis
    bool awaitsClick_ = false;
    std::vector<Improvement> changes_;
    std::vector<picture::Rect> places_;  // of the changes, as last painted
    int row_ = -1;
    DrawingPainter shapes_;
    BackgroundJob job_;
};

}  // namespace loom
