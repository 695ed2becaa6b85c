// How many more cores one run keeps busy than another, over time, and where tasks went to other nodes.
#pragma once

#include <QWidget>

#include "app/features/studies/compare/difference.h"
#include "app/state/view_state.h"
#include "app/views/canvas/time_axis.h"

namespace loom {

// GUI thread. Above the middle the first run computes more, below it the second; a mark on top for every task that they
// put on different nodes. It has the time axis of the panes above, which `view` is one of.
class DifferenceStrip : public QWidget {
    Q_OBJECT

public:
    explicit DifferenceStrip(ViewState* view, QWidget* parent = nullptr);

    // Null: nothing to show yet. `parting` is the place of the one gone to; -1 for none.
    void setDifference(RunDifferencePtr difference, int parting);
    // Where the plots of the panes begin.
    void setGutter(int pixels);
    [[nodiscard]] QSize sizeHint() const override { return {400, 64}; }

signals:
    void timeChosen(loom::Time time);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;

private:
    [[nodiscard]] TimeScale scale() const;
    void paintCurve(QPainter& painter, const QRect& area) const;
    void paintMarks(QPainter& painter, const QRect& area) const;
    void choose(double x);

    ViewState* view_;
    RunDifferencePtr difference_;
    int parting_ = -1;
    int gutter_ = kTimelineGutter;
};

}  // namespace loom
