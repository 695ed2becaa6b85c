#include "core/features/pipelines/step_graph.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/typed_text.h"

namespace loom {

std::uint32_t StepGraph::step(std::string_view id) {
    const std::uint32_t number = ids_.number(id);
    if (number == parents_.size()) parents_.emplace_back();
    return number;
}

StepGraph::Steps StepGraph::nearestAncestors(std::uint32_t step, FunctionRef<bool(std::uint32_t)> isWanted) const {
    lastVisit_.resize(size());
    lastVisit_[step] = ++searches_;
    Steps found, open{step};
    while (!open.empty()) {
        const std::uint32_t child = open.back();
        open.pop_back();
        for (const std::uint32_t parent : parents_[child])
            if (std::exchange(lastVisit_[parent], searches_) != searches_) (isWanted(parent) ? found : open).push_back(parent);
    }
    return found;
}

void StepGraph::nameTasks(std::uint32_t step, const std::string& pattern) {
    if (pattern.find('*') != std::string::npos)
        patterns_.emplace_back(pattern, step);
    else if (exactNames_.number(pattern) == stepOfExactName_.size())
        stepOfExactName_.push_back(step);
}

std::uint32_t StepGraph::stepOfTask(std::string_view name) const {
    if (const std::uint32_t exact = exactNames_.find(name); exact != kNone) return stepOfExactName_[exact];
    const std::pair<std::string, std::uint32_t>* best = nullptr;
    for (const auto& each : patterns_)
        if ((best == nullptr || each.first.size() > best->first.size()) && fitsPattern(each.first, name)) best = &each;
    return best != nullptr ? best->second : kNone;
}

namespace {

// Dependencies lead forward in time, so they form no cycle. Rows without times stand in the order in which they ended.
class StepDependencies {
public:
    StepDependencies(std::vector<StepTask> tasks, double resolution, WorkloadDraft& draft)
        : tasks_(std::move(tasks)),
          resolution_(resolution),
          draft_(draft),
          areTimed_(ranges::all_of(tasks_, [&](const StepTask& each) { return draft.recordOf(each.task).isTimed(); })) {
        stableSort(tasks_, [&](const StepTask& a, const StepTask& b) { return endOf(a.task) < endOf(b.task); });
        for (const StepTask& each : tasks_) {
            ofStep_[each.step].push_back(&each);
            if (!each.sample.empty()) ofSample_[{each.step, each.sample}].push_back(&each);
        }
    }

    void add(const StepGraph& graph) {
        const auto hasTasks = [&](std::uint32_t step) { return ofStep_.contains(step); };
        for (const auto& [step, children] : ofStep_)
            for (const std::uint32_t parent : graph.nearestAncestors(step, hasTasks))
                if (!draft_.failed()) connect(parent, children);
        draft_.tellAssumed(unmatched_, Text("%1 %plural{task shares no tag with a step before it and waits|tasks share no tag "
                                            "with a step before them and wait}1 for all of that step's earlier tasks"));
    }

private:
    using Tasks = std::vector<const StepTask*>;  // in the order of their ends

    // A task without a duration has ended when it starts.
    [[nodiscard]] double endOf(std::uint32_t task) const {
        const TaskRecord record = draft_.recordOf(task);
        return areTimed_ ? std::min(record.finish, record.earliestFinish(resolution_)) : task;
    }

    void connect(std::uint32_t parent, const Tasks& children) {
        const std::size_t most = mostParentsOfEach(children.size());
        const Tasks& all = ofStep_.at(parent);
        for (const StepTask* child : children) {
            // A step's only task gathers the results of all samples.
            const bool hasSample = children.size() > 1 && !child->sample.empty();
            const auto same = hasSample ? ofSample_.find({parent, child->sample}) : ofSample_.end();
            if (same != ofSample_.end() && waitFor(same->second, most, child->task) > 0) continue;
            const std::size_t count = waitFor(all, most, child->task);
            if (count == 0) draft_.contradictDependency(child->task);
            if (count > 1 && hasSample && counted_.insert(child->task).second) unmatched_.add(draft_.nameOf(child->task));
        }
    }

    // Returns the number of parents.
    std::size_t waitFor(const Tasks& parents, std::size_t most, std::uint32_t task) {
        const double start = areTimed_ ? draft_.recordOf(task).start : task;
        std::size_t count = 0;
        auto parent = std::partition_point(parents.begin(), parents.end(),
                                           [&](const StepTask* each) { return endOf(each->task) <= start; });
        while (parent != parents.begin() && count < most) {
            const std::uint32_t earlier = (*--parent)->task;
            if (endOf(earlier) == endOf(task) && earlier > task && draft_.recordOf(earlier).start == start)
                continue;  // both are instant
            draft_.addEdge(earlier, task);
            ++count;
        }
        return count;
    }

    std::vector<StepTask> tasks_;
    double resolution_;
    WorkloadDraft& draft_;
    bool areTimed_;
    std::map<std::uint32_t, Tasks> ofStep_;
    std::map<std::pair<std::uint32_t, std::string_view>, Tasks> ofSample_;
    std::set<std::uint32_t> counted_;
    CaseTally unmatched_;
};

}  // namespace

void addStepDependencies(const StepGraph& graph, const std::vector<StepTask>& tasks, double resolution, WorkloadDraft& draft) {
    StepDependencies(tasks, resolution, draft).add(graph);
}

std::string fileOfDependencies(const WorkloadDraft& draft, const char* usual) {
    const std::string& named = draft.assume().dependencies;
    if (named == kNoDependencies) return {};
    if (named.empty()) return draft.beside->hasFile(usual) ? usual : "";
    return draft.beside->hasFolder(named) ? (std::filesystem::path(named) / usual).string() : named;
}

}  // namespace loom
