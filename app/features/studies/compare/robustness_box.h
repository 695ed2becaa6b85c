// "Does the ranking hold?": a tournament of the schedulers in the panes, under the conditions that the user ticks.
#pragma once

#include <QWidget>
#include <array>

class QCheckBox;
class QLabel;

namespace loom {

class Studio;

class RobustnessBox : public QWidget {
    Q_OBJECT

public:
    explicit RobustnessBox(Studio* studio);

private:
    enum Condition : std::size_t { wrongEstimates, otherClusters, otherWorkflows, crash, kConditions };
    [[nodiscard]] bool isAsked() const;
    void reset();
    void start();
    void showVerdict();

    Studio* studio_;
    std::array<QCheckBox*, kConditions> conditions_;
    QLabel* verdict_;
};

}  // namespace loom
