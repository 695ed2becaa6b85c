// The timeline as one widget: the schedule, and beneath it the recorded run where there is one and room for it.
#pragma once

#include <QWidget>

#include "app/state/view_state.h"
#include "app/views/canvas/vector_paintable.h"
#include "app/views/timeline/schedule_canvas.h"

namespace loom {

class RecordedPane;

class TimelineView : public QWidget, public VectorPaintable {
    Q_OBJECT

public:
    explicit TimelineView(ViewState* state, QWidget* parent = nullptr);

    [[nodiscard]] ScheduleCanvas* canvas() const { return canvas_; }
    [[nodiscard]] RecordedPane* recorded() const { return recorded_; }
    // Blocks until the whole run is read; for pictures and tests.
    void finishRendering();
    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] FigureOptions figureOptions() const override;
    void setFigureOptions(const FigureOptions& options) override;
    [[nodiscard]] int figureHeight(int width) const override;
    [[nodiscard]] QSize sizeHint() const override { return {720, 300}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return canvas_->minimumSizeHint(); }

public slots:
    void fit();

signals:
    // The red line of failures.crashes[index] is being dragged. It can be only once this signal is connected.
    void crashMoved(std::size_t index, loom::Time to, bool dropped);

protected:
    void connectNotify(const QMetaMethod& signal) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    ScheduleCanvas* canvas_;
    RecordedPane* recorded_;
};

}  // namespace loom
