#include "core/schedule/planning/gang_index.h"

#include <string_view>
#include <unordered_map>

#include "core/base/ranges.h"
#include "core/model/cost/pieces.h"

namespace loom {

bool hasGangs(const TaskGraph& graph) {
    return ranges::any_of(graph.distinctTerms(), [](const TaskTerms& terms) { return !terms.together.empty(); });
}

GangIndex::GangIndex(const TaskGraph& graph) {
    if (!hasGangs(graph)) return;
    gangOf_.assign(graph.taskCount(), kNone);
    for (const GraphPiece& piece : graphPieces(graph)) {
        std::unordered_map<std::string_view, std::uint32_t> numbers;
        for (const TaskId task : piece.tasks()) {
            if (!isInGang(graph, task)) continue;
            const auto [known, isNew] =
                numbers.try_emplace(graph.terms(task).together, static_cast<std::uint32_t>(members_.size()));
            if (isNew) members_.emplace_back();
            gangOf_[task.index()] = known->second;
            members_[known->second].push_back(task);
        }
    }
}

}  // namespace loom
