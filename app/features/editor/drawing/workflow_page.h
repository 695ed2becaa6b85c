// The workflow editor: tasks and edges as a drawing, a table and a form.
#pragma once

#include "app/features/editor/drawing/editor_page.h"

class QComboBox;

namespace loom {

class WorkloadPanel;

class WorkflowPage : public EditorPage {
    Q_OBJECT

public:
    explicit WorkflowPage(Studio* studio);

    bool applyEdits() override;

protected:
    void place(const QString& tool, QPointF at, const ItemList& frame) override;
    void connectItems(const ItemList& ends, QPointF at) override;
    [[nodiscard]] DraftEdit::Change duplicating() const override;
    [[nodiscard]] DraftEdit::Change pasting(const CopiedParts& copied) const override;
    [[nodiscard]] DraftEdit::Change deleting() const override;
    void startFrom(const NamedSpec& start) override;
    void showSource() override;

private:
    static EditorSetup setup();
    QWidget* makeTemplates();
    void addWorkloadPanels();
    void showWorkloadPanels();
    void moveTasks(QPointF offset, int mergeKey);
    void tidyUp();
    void useWorkload(const QString& title, const WorkloadSource& source);

    SourcePanel* templates_ = nullptr;
    std::vector<WorkloadPanel*> panels_;  // those that have been opened
    bool neededSystem_ = false;
    QComboBox* workloads_;
    QAction* workloadField_;
    int nudges_;  // the merge key of arrow keys on this selection
};

}  // namespace loom
