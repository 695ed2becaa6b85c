#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ranges.h"
#include "core/scenario/check_terms.h"
#include "core/schedule/group_rule.h"
#include "core/schedule/planning/gang_index.h"

namespace loom {

namespace {

Error groupRefusal(const TaskGraph& graph, TaskId member, const Message& cause) {
    return failureAt("task '" + std::string(graph.name(member)) + "', together", "the tasks of '%1' can never begin together: %2",
                     {graph.terms(member).together, cause});
}

// Contracts each gang of tasks to one vertex. The contracted graph must be acyclic.
class ContractedGangs {
public:
    explicit ContractedGangs(const TaskGraph& graph) : graph_(graph), pointOf_(graph.taskCount()) {
        std::map<std::string_view, std::uint32_t> gathered;
        for (std::size_t t = 0; t < graph.taskCount(); ++t) {
            const std::string& word = graph.terms(TaskId(t)).together;
            const auto fresh = static_cast<std::uint32_t>(members_.size());
            pointOf_[t] = word.empty() ? fresh : gathered.try_emplace(word, fresh).first->second;
            if (pointOf_[t] == fresh) members_.emplace_back();
            members_[pointOf_[t]].emplace_back(t);
        }
    }

    // The tasks of each contracted vertex, ascending.
    [[nodiscard]] const std::vector<std::vector<TaskId>>& members() const { return members_; }

    [[nodiscard]] Status check() const {
        std::vector<std::uint32_t> open(members_.size(), 0);  // unresolved dependencies of each vertex
        for (std::size_t t = 0; t < pointOf_.size(); ++t)
            for (const TaskId next : graph_.successors(TaskId(t))) ++open[pointOf_[next.index()]];
        std::vector<std::uint32_t> free;
        for (std::uint32_t p = 0; p < open.size(); ++p)
            if (open[p] == 0) free.push_back(p);
        for (std::size_t i = 0; i < free.size(); ++i)
            for (const TaskId task : members_[free[i]])
                for (const TaskId next : graph_.successors(task))
                    if (--open[pointOf_[next.index()]] == 0) free.push_back(pointOf_[next.index()]);
        const auto stuck = ranges::find_if(open, [](std::uint32_t count) { return count > 0; });
        return stuck == open.end() ? Status(Done{}) : refused(static_cast<std::uint32_t>(stuck - open.begin()), open);
    }

private:
    // Walks back until a point repeats, and names the first group of that cycle.
    [[nodiscard]] Status refused(std::uint32_t point, const std::vector<std::uint32_t>& open) const {
        for (std::vector<bool> seen(members_.size()); !seen[point] || members_[point].size() == 1;
             point = stuckBefore(point, open))
            seen[point] = true;
        std::uint32_t first = point;
        for (std::uint32_t other = stuckBefore(point, open); other != point; other = stuckBefore(other, open))
            if (members_[other].size() > 1) first = std::min(first, other);
        return groupRefusal(graph_, members_[first][0], Message("one of them waits for another"));
    }
    [[nodiscard]] std::uint32_t stuckBefore(std::uint32_t point, const std::vector<std::uint32_t>& open) const {
        for (const TaskId task : members_[point])
            for (const TaskId before : graph_.predecessors(task))
                if (open[pointOf_[before.index()]] > 0) return pointOf_[before.index()];
        return point;
    }

    const TaskGraph& graph_;
    std::vector<std::uint32_t> pointOf_;  // the contracted vertex of each task
    std::vector<std::vector<TaskId>> members_;
};

}  // namespace

Status checkGroups(const TaskGraph& graph, const Platform& platform) {
    if (!hasGangs(graph)) return Done{};
    const ContractedGangs points(graph);
    if (Status acyclic = points.check(); !acyclic) return acyclic;
    const Estimator estimate(graph, platform);
    const std::vector<NodeView> idle = idleViews(platform);
    for (const std::vector<TaskId>& tasks : points.members()) {
        if (tasks.size() == 1) continue;
        if (graph.additionOf(tasks.front()) != graph.additionOf(tasks.back()))
            return groupRefusal(graph, tasks.back(), Message("this one is added later than '%1'", {graph.name(tasks.front())}));
        std::vector<GroupMember> members;
        members.reserve(tasks.size());
        for (const TaskId task : tasks) members.push_back({task});
        if (!packGroup(estimate, idle, members))
            return groupRefusal(graph, tasks.front(),
                                Message("no placement was found for all %1 on the idle nodes", {tasks.size()}));
    }
    return Done{};
}

}  // namespace loom
