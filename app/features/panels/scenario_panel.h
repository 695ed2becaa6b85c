// The scenario at a glance: workload, cluster, policy, failures.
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

signals:
    // A line was opened; `key` is the page of the Build room that edits it.
    void editRequested(const QString& key);

private:
    void rebuild();
    void fillWorkload(QTreeWidgetItem* top);
    void fillCluster(QTreeWidgetItem* top);
    void fillPolicy(QTreeWidgetItem* top);
    void fillFailures(QTreeWidgetItem* top);

    Studio* studio_;
    QTreeWidget* tree_;
};

}  // namespace loom
