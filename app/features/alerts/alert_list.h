// The rules of a run with their quality, and below each its alerts and the incidents that it missed.
#pragma once

#include <QTreeWidget>
#include <cstddef>
#include <memory>
#include <optional>
#include <vector>

#include "core/features/alerts/results/alert_analysis.h"

namespace loom {

// The rule or alert that a row of the list stands for.
struct AlertRow {
    std::size_t rule = 0;
    std::optional<promql::Labels> labels = {};  // absent if the row stands for the whole rule
    Time time = Time::never();                  // choosing the row moves the cursor here
};

class AlertList : public QTreeWidget {
    Q_OBJECT

public:
    explicit AlertList(QWidget* parent = nullptr);

    // Null empties the list. Rules with alerts or incidents come first. Emits no signal.
    void setAnalysis(const std::shared_ptr<const AlertAnalysis>& analysis, const QString& currentRule);
    // Null if no row is selected.
    [[nodiscard]] const AlertRow* current() const;

signals:
    // The user selected a row.
    void chosen();

private:
    QTreeWidgetItem* addRule(const AlertAnalysis& analysis, std::size_t rule, const std::vector<const AlertEpisode*>& episodes);
    void describe(QTreeWidgetItem* item, AlertRow row, const QString& name, const QString& what);

    std::vector<AlertRow> rows_;
};

}  // namespace loom
