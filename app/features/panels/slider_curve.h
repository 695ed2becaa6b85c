// The curve under a slider: what the run would give at its stops. It is simulated in the background while it is visible.
#pragma once

#include <vector>

#include <QWidget>

#include "app/views/canvas/drawing_painter.h"
#include "app/views/canvas/latest_job.h"
#include "app/views/whatif/slider_model.h"

namespace loom {

class Studio;

// The result is the mean wait for jobs, and else the makespan. The curve hides for other results, and for runs that are too large
// to be simulated many times over.
class SliderCurve : public QWidget {
    Q_OBJECT

public:
    struct Point {
        double place = 0;  // along the slider, from 0 to 1
        double seconds = 0;
    };

    SliderCurve(Studio* studio, std::string key);

    void follow(const SliderState& state);
    // A stop whose run does not finish has none.
    [[nodiscard]] const std::vector<Point>& points() const { return points_; }
    [[nodiscard]] QSize sizeHint() const override { return {100, 3 * fontMetrics().height()}; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void sweep();

    Studio* studio_;
    std::string key_;
    std::vector<double> stops_;
    std::vector<Model> swept_;  // at the stops that are simulated
    std::vector<Point> points_;
    DrawingPainter shapes_;
    LatestJob<std::vector<Point>> job_;
};

}  // namespace loom
