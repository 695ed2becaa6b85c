// The run of the document on real threads: measured against simulated throughput, and the images.
#pragma once

#include <QWidget>

class QLabel;
class QPushButton;

namespace loom {

class ImageWall;
class Studio;
class ThroughputChart;
struct RealAnswer;

// The simulated curve is that of this computer's threads with calibrated task times. The scenario's own cluster has other
// speeds, so its curve could not be compared with the measurement.
class RealRunPanel : public QWidget {
    Q_OBJECT

public:
    explicit RealRunPanel(Studio* studio);

    // The line above the chart; empty after an undisturbed measurement. `answer` may be null.
    [[nodiscard]] static QString statusOf(const RealAnswer* answer);

signals:
    void closeRequested();

private:
    [[nodiscard]] bool isWatched() const;
    void switchRuns();
    void refresh();

    Studio* studio_;
    QPushButton *details_, *watch_;
    QLabel *status_, *note_;
    ThroughputChart* chart_;
    ImageWall* images_;
};

}  // namespace loom
