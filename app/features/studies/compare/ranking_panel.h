// All schedulers that suit the work, ranked as bars. A click shows or hides the schedule of one.
#pragma once

#include <QWidget>
#include <optional>
#include <vector>

#include "app/features/studies/compare/comparison.h"

class QComboBox;
class QPushButton;

namespace loom {

class DrawnChart;

// It simulates in the background while the comparison is active, and shows the results as they come.
class RankingPanel : public QWidget {
    Q_OBJECT

public:
    struct Row {
        Spec choice{};
        bool isUsual = false;
        std::optional<double> value{}, secondValue{};
        QString failure{};
        int pane = -1;
        bool isClairvoyant = false;
        bool isBroken = false;  // it missed the deadline or the budget
    };

    explicit RankingPanel(Studio* studio);
    [[nodiscard]] DrawnChart* chart() const { return chart_; }
    // Adds the systems that could run the document's job.
    void includeSystems();
    // The best rival if it beats all panes, as a sentence; else empty.
    [[nodiscard]] QString betterRival() const;
    // The rivals and the panes, best first.
    [[nodiscard]] std::vector<Row> rows() const;
    [[nodiscard]] QString nameOf(const Row& row) const;
    // Shows or hides its schedule.
    void toggle(const Row& row);

signals:
    void ranked();

private:
    void followQuestion();
    void offerMetrics();
    void chooseMetric();
    void suggestRival();
    void simulateMissing();
    [[nodiscard]] const Row* bestHiddenRival() const;
    void showRows();

    Studio* studio_;
    Comparison* comparison_;
    QComboBox* metrics_;
    DrawnChart* chart_;
    QPushButton* more_;
    ScenarioPtr scenario_;  // of rivals_, with measured_
    std::vector<std::string> measured_;
    std::vector<Row> rivals_, shown_;
    bool showsAll_ = false;
    BackgroundJob job_;
};

}  // namespace loom
