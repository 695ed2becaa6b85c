// The current run over time: its tasks, or its processes and their messages where it has no tasks.
#pragma once

#include <QStackedWidget>

#include "app/views/canvas/vector_paintable.h"

namespace loom {

class Studio;
class TimeCanvas;
class TimelineView;
class ViewState;

class FailurePicture : public QStackedWidget, public VectorPaintable {
    Q_OBJECT

public:
    explicit FailurePicture(Studio* studio, QWidget* parent = nullptr);

    void paintVector(QPainter& painter, const QRect& target) override { figure().paintVector(painter, target); }
    [[nodiscard]] int figureHeight(int width) const override { return figure().figureHeight(width); }
    [[nodiscard]] FigureOptions figureOptions() const override { return figure().figureOptions(); }
    void setFigureOptions(const FigureOptions& options) override { figure().setFigureOptions(options); }
    void finishRendering();

private:
    [[nodiscard]] VectorPaintable& figure() const;
    void followRun();

    ViewState* state_;
    TimelineView* timeline_;
    TimeCanvas* withoutTasks_ = nullptr;  // made for the first run without tasks
};

}  // namespace loom
