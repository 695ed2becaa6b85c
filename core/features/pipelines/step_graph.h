// The steps of a build or a pipeline and their dependencies, as the tool's own file states them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/features/readers/workload_draft.h"

namespace loom {

// A step has any number of tasks in a run. One that has none passes its dependencies on. The graph may have cycles.
class StepGraph {
public:
    static constexpr std::uint32_t kNone = TextTable::kNone;
    using Steps = std::vector<std::uint32_t>;

    // The number of the step with this id, which is made if it is new.
    std::uint32_t step(std::string_view id);
    [[nodiscard]] std::uint32_t find(std::string_view id) const { return ids_.find(id); }
    [[nodiscard]] std::string_view idOf(std::uint32_t step) const { return ids_.view(step); }
    [[nodiscard]] std::size_t size() const { return parents_.size(); }
    void addParent(std::uint32_t step, std::uint32_t parent) { parents_[step].push_back(parent); }
    [[nodiscard]] const Steps& parentsOf(std::uint32_t step) const { return parents_[step]; }

    // The ancestors for which `isWanted` holds and that are reached without passing another such. Not thread-safe.
    [[nodiscard]] Steps nearestAncestors(std::uint32_t step, FunctionRef<bool(std::uint32_t)> isWanted) const;

    // The record calls the step's tasks by this pattern, in which '*' stands for any text.
    void nameTasks(std::uint32_t step, const std::string& pattern);
    // The step with the most specific pattern that fits, or kNone.
    [[nodiscard]] std::uint32_t stepOfTask(std::string_view name) const;

    std::string title;                     // of the workflow, where the file states one
    std::vector<std::string> calledFiles;  // the names of other files that have some of its steps

private:
    TextTable ids_, exactNames_;
    std::vector<Steps> parents_;
    Steps stepOfExactName_;
    std::vector<std::pair<std::string, std::uint32_t>> patterns_;
    mutable std::vector<std::uint64_t> lastVisit_;  // by step: the number of the search
    mutable std::uint64_t searches_ = 0;
};

// A task of the draft in the terms of its pipeline.
struct StepTask {
    std::uint32_t task = 0, step = 0;
    std::string_view sample = {};  // a task that has one needs only the parent tasks with the same, if there are any
};

// Lets each task of one run wait for the tasks of its step's parents that had ended when it began.
void addStepDependencies(const StepGraph& graph, const std::vector<StepTask>& tasks, double resolution, WorkloadDraft& draft);

// The name among the draft's FilesBeside that Assumptions::dependencies gives, or else `usual`. Empty if dependencies are not to
// be read, and if that usual file is missing.
std::string fileOfDependencies(const WorkloadDraft& draft, const char* usual);

}  // namespace loom
