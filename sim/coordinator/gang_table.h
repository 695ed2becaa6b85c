// The groups of tasks that begin together (TaskTerms::together).
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "core/graph/task_graph.h"

namespace loom {

using GangId = std::uint32_t;  // in the order of their first tasks

class GangTable {
public:
    explicit GangTable(const TaskGraph& graph) {
        if (graph.distinctTerms().empty()) return;
        std::map<std::string_view, GangId> byWord;
        for (std::size_t t = 0; t < graph.taskCount(); ++t) {
            const std::string_view word = graph.terms(TaskId(t)).together;
            if (word.empty()) continue;
            gangOf_.resize(graph.taskCount(), kNone);
            gangOf_[t] = byWord.try_emplace(word, static_cast<GangId>(gangs_.size())).first->second;
            gangs_.resize(byWord.size());
            gangs_[gangOf_[t]].members.emplace_back(t);
        }
    }

    [[nodiscard]] bool empty() const { return gangOf_.empty(); }
    [[nodiscard]] bool has(TaskId task) const { return !empty() && gangOf_[task.index()] != kNone; }
    [[nodiscard]] GangId of(TaskId task) const { return gangOf_[task.index()]; }
    [[nodiscard]] const std::vector<TaskId>& members(GangId gang) const { return gangs_[gang].members; }  // ascending
    // Whether holds(member) for all. Begins where the last call failed, so that members that come one by one cost O(1) each.
    template <class Holds>
    bool all(GangId id, Holds holds) {
        Gang& gang = gangs_[id];
        for (std::size_t i = 0; i < gang.members.size(); ++i, gang.last = (gang.last + 1) % gang.members.size())
            if (!holds(gang.members[gang.last])) return false;
        return true;
    }

private:
    static constexpr GangId kNone = 0xFFFFFFFFU;
    struct Gang {
        std::vector<TaskId> members;
        std::size_t last = 0;
    };
    std::vector<GangId> gangOf_;  // by task
    std::vector<Gang> gangs_;
};

}  // namespace loom
