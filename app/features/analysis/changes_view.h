// The base of the views "What would help". While one is visible, it simulates changes of the run on show in the background.
#pragma once

#include <memory>
#include <vector>

#include <QTimer>

#include "app/session/engine/background_job.h"
#include "app/views/canvas/canvas.h"
#include "app/views/canvas/drawing_painter.h"
#include "core/results/trace/run.h"
#include "core/scenario/variation.h"

namespace loom {

class Studio;

// Makes the settings in the document, as one step that can be undone.
void tryChange(Studio& studio, const Message& what, std::span<const Setting> settings);

// A click on a change tries it. The twin has a row for each.
class ChangesView : public Canvas {
    Q_OBJECT

public:
    [[nodiscard]] bool busy() const { return rest_.isActive() || job_.busy(); }

    void paintVector(QPainter& painter, const QRect& target) override { paintIn(painter, target); }
    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QString summary() const override { return remark_; }
    [[nodiscard]] int twinRowCount() const override { return static_cast<int>(changes_.size()); }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    [[nodiscard]] QRectF twinRect(int row) const override;
    [[nodiscard]] int selectedTwinRow() const override { return row_; }
    void selectTwinRow(int row) override;

protected:
    struct Change {
        Message what;
        std::vector<Setting> settings;
        TwinCell outcome;
    };

    explicit ChangesView(Studio* studio);

    // Begins the work on a run that has ended, in job(). `run` is null while there is none, or the view is hidden.
    virtual void study(const RunPtr& run) = 0;
    // Returns where each change stands; the place is empty if it had no room. Not called while there is a remark.
    virtual std::vector<picture::Rect> draw(picture::Drawing& out) const = 0;

    // A remark takes the place of the drawing.
    void offer(std::vector<Change> changes, const QString& remark);
    // The run of the last study(); null unless it is still on show.
    [[nodiscard]] RunPtr studiedRun() const;
    [[nodiscard]] BackgroundJob& job() { return job_; }

    void paintCanvas(QPainter& painter) override;
    void showEvent(QShowEvent* /*event*/) override { followRun(); }
    void clicked(const CanvasPointer& pointer) override;
    Qt::CursorShape pointedAt(QPointF position) override;
    bool openSelected() override;

private:
    void followRun();
    std::vector<picture::Rect> paintIn(QPainter& painter, const QRect& area);
    [[nodiscard]] int rowAt(QPointF position) const;

    Studio* studio_;
    std::weak_ptr<const Run> run_;
    QString remark_;
    std::vector<Change> changes_;
    std::vector<picture::Rect> places_;  // of the changes, as last painted
    int row_ = -1;
    DrawingPainter shapes_;
    QTimer rest_;  // a large run is studied only once a slider has come to rest
    BackgroundJob job_;
};

}  // namespace loom
