// One workload as the workflow editor shows it. Its items are the tasks, then the edges that are drawn. Of a job under a
// system they are its stages, which cannot be edited.
#pragma once

#include <QCoreApplication>

#include "app/features/editor/drawing/column_layout.h"
#include "app/features/editor/drawing/draft.h"

namespace loom {

class WorkflowDraft : public Draft {
    Q_DECLARE_TR_FUNCTIONS(loom::WorkflowDraft)

public:
    WorkflowDraft(FilePtr from, std::size_t chosenWorkload);

    [[nodiscard]] std::pair<std::string, std::string> endsOf(const DraftItem& connection) const override;
    [[nodiscard]] bool onlyMoves(const ScenarioFile& edited) const override;

private:
    BoxColumns drawTasks(const std::vector<std::uint32_t>& layer, std::uint32_t layers);
    BoxColumns drawGroups(const std::vector<std::uint32_t>& layer, std::uint32_t layers);
    void placeTasks();
    void addTotals(std::uint32_t layers);

    const TaskGraph* graph_ = nullptr;
    std::vector<const InlineTask*> tasks_;  // indexed by TaskId; points into `file`
};

}  // namespace loom
