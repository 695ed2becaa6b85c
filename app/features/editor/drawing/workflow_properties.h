// What the form and the table of the workflow editor can change.
#pragma once

#include <QCoreApplication>
#include <span>
#include "app/features/editor/drawing/draft.h"
#include "core/base/function.h"

namespace loom {

// The mean over the nodes, in seconds. The task must have runtimes.
double meanTaskRuntime(const InlineTask& task);

// Builds the properties. They refer to the graph and the tasks, but not to this object.
class WorkflowProperties {
    Q_DECLARE_TR_FUNCTIONS(loom::WorkflowDraft)

public:
    WorkflowProperties(const Draft& draft, const TaskGraph& graph, std::span<const InlineTask* const> tasks);
    [[nodiscard]] std::vector<DraftProperty> take() { return std::move(properties_); }

private:
    void addTaskProperty(DraftProperty property, const Function<QVariant(const InlineTask&)>& get,
                         const Function<void(InlineTask&, const QVariant&)>& set);
    void addCostProperties(const Platform* platform);

    std::size_t workload_;
    std::span<const InlineTask* const> tasks_;  // indexed by TaskId
    std::vector<DraftProperty> properties_;
};

}  // namespace loom
