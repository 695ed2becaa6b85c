// Edits of one workload of a scenario, together with its additions. After a refusal the file is unspecified.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include <QPointF>

#include "app/features/editor/edits/names.h"
#include "core/base/function.h"
#include "core/scenario/scenario.h"

namespace loom {

// `workload` counts in `file.workloads`, and is ignored where the file has only one.
template <class File>
auto& workloadSourceOf(File& file, std::size_t workload) {
    return file.workloads.empty() ? file.workload : file.workloads[workload].workload;
}
std::vector<AdditionSpec>& additionsOf(ScenarioFile& file, std::size_t workload);
// The additions are dropped with the old tasks, unless only a generator's parameters change.
void replaceWorkload(ScenarioFile& file, std::size_t workload, const WorkloadSource& source);
// Makes that workload inline and leaves the others as they are; `file` is that of the scenario.
void drawWorkflow(ScenarioFile& file, const Scenario& scenario, std::size_t workload);
// After drawWorkflow(): the workload, then its additions.
std::vector<InlineWorkload*> workflowPieces(ScenarioFile& file, std::size_t workload);

ScenarioFile withoutTaskPositions(ScenarioFile file, std::size_t workload);
// Joins the two names with a zero byte, which no name contains.
std::string edgeName(std::string_view from, std::string_view to);

// Edits a file converted by drawWorkflow(). An edge is any dependency, whether it comes from `edges` or from a data file.
class WorkflowEdits {
public:
    WorkflowEdits(ScenarioFile& file, std::size_t workload);

    // Adds a successor of `predecessor` with the same cost. Without a predecessor the cost is that of the last task.
    EditResult addTask(const std::string& predecessor = {});
    // Refuses a cycle and names it.
    EditResult addEdge(const std::string& from, const std::string& to);
    EditResult rename(const std::string& task, const std::string& newName);
    // Copies have the edges of their originals.
    EditResult copy(const NameList& tasks);
    // Adds tasks of another file that drawWorkflow() has converted, with the edges among them. A name that is taken gets a
    // number.
    EditResult insert(ScenarioFile source, std::size_t workload, const NameList& tasks, QPointF offset);
    EditResult remove(const NamedParts& parts);
    void place(const InlinePosition& position);
    void changeTasks(const NameList& tasks, const Function<void(InlineTask&)>& change);
    // Scales the files that an edge carries, for their other readers too.
    void setBytes(const NameList& edges, double bytes);

private:
    // `bytes` is the size of what carries the dependency.
    using EdgeVisit = Function<void(const std::string& from, const std::string& to, double& bytes)>;
    void forEachEdge(const EdgeVisit& visit);
    [[nodiscard]] NameSet taskNames() const;
    // The workload or addition that holds the task; the workload itself for an unknown task.
    [[nodiscard]] InlineWorkload& pieceOf(const std::string& task) const;
    [[nodiscard]] NameSet fileNames() const;
    void renameTasks(const Renaming& renaming);

    ScenarioFile& file_;
    std::size_t workload_;
    std::vector<AdditionSpec>& additions_;
    std::vector<InlineWorkload*> pieces_;
};

}  // namespace loom
