// The scenario as a tree: workload, cluster, policy, failures, and the runs of this sitting.
#pragma once

#include <QWidget>

class QTreeWidget;
class QTreeWidgetItem;

namespace loom {

class Studio;

class ScenarioPanel : public QWidget {
    Q_OBJECT

public:
    explicit ScenarioPanel(Studio* studio, QWidget* parent = nullptr);

private:
    void rebuild();
    void fillWorkload(QTreeWidgetItem* top);
    void fillCluster(QTreeWidgetItem* top);
    void fillPolicy(QTreeWidgetItem* top);
    void fillFailures(QTreeWidgetItem* top);
    void fillRuns(QTreeWidgetItem* top);
    void activate(QTreeWidgetItem* item, int column);
    void showRunMenu(const QPoint& where);
    void showWorkloadMenu(std::size_t workload, const QPoint& where);

    Studio* studio_;
    QTreeWidget* tree_;
};

// Lets a person name a run of the list; an empty name takes it away.
void askForRunName(Studio* studio, int serial, QWidget* parent);

}  // namespace loom
