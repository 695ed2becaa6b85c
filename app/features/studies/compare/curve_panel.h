// The metric of all panes against the number of nodes, the bandwidth or the load, and its distribution over the jobs of a queue.
#pragma once

#include <QWidget>
#include <map>

#include "app/common/picture/drawing.h"
#include "app/features/studies/compare/comparison.h"

class QComboBox;

namespace loom {

class DrawnChart;

// It simulates in the background while the comparison is active.
class CurvePanel : public QWidget {
    Q_OBJECT

public:
    explicit CurvePanel(Studio* studio);
    [[nodiscard]] DrawnChart* chart() const { return chart_; }

private:
    void sweep();

    Comparison* comparison_;
    QComboBox* axis_;
    DrawnChart* chart_;
    std::map<std::pair<ComparisonChoices::Axis, std::string>, picture::Path> known_;  // whole curves, by scheduler
    BackgroundJob job_;
};

// Returns the chart's title, which is empty unless the work is a queue.
QString showDistribution(const Comparison& comparison, DrawnChart& chart);

}  // namespace loom
