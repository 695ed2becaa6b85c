// What is selected, in detail: the task with its reasons, the node, the link or the transfer, or the run as a whole.
#pragma once

#include <vector>

#include <QTimer>
#include <QWidget>

#include "app/views/inspector/inspector_section.h"

class QLabel;
class QPushButton;

namespace loom {

class NetworkSection;
class Studio;
class RuleSection;
class TaskSection;

class InspectorPanel : public QWidget {
    Q_OBJECT

public:
    explicit InspectorPanel(Studio* studio, QWidget* parent = nullptr);
    ~InspectorPanel() override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void askForNetwork();
    void refresh();
    void showTask();
    void showNode();
    void showSection(const InspectorSection::Heading& heading);
    void showRun();
    [[nodiscard]] bool showsJob() const;
    [[nodiscard]] QString runTitleHtml() const;

    Studio* studio_;
    QLabel* caption_;
    QLabel* title_;
    QLabel* facts_;
    std::vector<InspectorSection*> sections_;  // of the features
    RuleSection* rules_;
    TaskSection* task_;
    QPushButton *crash_, *break_;
    NetworkSection* network_;
    QTimer pause_;  // the facts follow the cursor at most ten times a second
};

}  // namespace loom
