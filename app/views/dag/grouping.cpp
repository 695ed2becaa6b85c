#include "app/views/dag/grouping.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

using GroupKey = std::array<std::uint32_t, 3>;  // block, level, kind

std::vector<GroupKey> groupKeys(const TaskGraph& graph, std::span<const TaskBlock> blocks, GroupBy by) {
    std::uint32_t levels = 0;
    const std::vector<std::uint32_t> level = assignLayers(graph, levels);
    std::vector<std::uint32_t> firstLevel(graph.kindCount(), levels);
    for (std::size_t task = 0; task < level.size(); ++task) {
        std::uint32_t& first = firstLevel[graph.kind(TaskId(task)).index()];
        first = std::min(first, level[task]);
    }
    std::vector<GroupKey> keys(level.size());
    std::uint32_t block = 0;
    for (std::size_t task = 0; task < keys.size(); ++task) {
        while (block < blocks.size() && task >= blocks[block].end) ++block;
        const std::uint32_t kind = graph.kind(TaskId(task)).value;
        keys[task] = {by == GroupBy::stage ? block : 0, by == GroupBy::kind ? firstLevel[kind] : level[task],
                      by == GroupBy::level ? 0 : kind};
    }
    return keys;
}

void linkGroups(const TaskGraph& graph, const std::vector<std::uint32_t>& groupOf, Grouping& grouping) {
    std::vector<std::uint64_t> edges(grouping.groups.size());
    std::vector<std::uint32_t> reached;
    for (std::uint32_t from = 0; from < grouping.groups.size(); ++from) {
        for (const TaskId task : grouping.tasks(grouping.groups[from]))
            for (const TaskId next : graph.successors(task))
                if (const std::uint32_t to = groupOf[next.index()]; to != from && edges[to]++ == 0) reached.push_back(to);
        for (const std::uint32_t to : reached) grouping.links.push_back({from, to, std::exchange(edges[to], 0)});
        reached.clear();
    }
}

}  // namespace

std::uint32_t Grouping::groupAt(std::uint32_t at) const {
    return static_cast<std::uint32_t>(ranges::upper_bound(groups, at, {}, &PlaceRange::end) - groups.begin());
}

Grouping groupTasks(const TaskGraph& graph, std::span<const TaskBlock> blocks, GroupBy by) {
    const std::vector<GroupKey> keys = groupKeys(graph, blocks, by);
    Grouping grouping;
    grouping.by = by;
    grouping.order.reserve(keys.size());
    for (std::size_t task = 0; task < keys.size(); ++task) grouping.order.emplace_back(task);
    stableSort(grouping.order, [&](TaskId a, TaskId b) { return keys[a.index()] < keys[b.index()]; });
    grouping.place.resize(keys.size());
    std::vector<std::uint32_t> groupOf(keys.size());
    for (std::uint32_t at = 0; at < keys.size(); ++at) {
        const std::size_t task = grouping.order[at].index();
        if (at == 0 || keys[task] != keys[grouping.order[at - 1].index()]) grouping.groups.push_back({at, at});
        ++grouping.groups.back().end;
        grouping.place[task] = at;
        groupOf[task] = static_cast<std::uint32_t>(grouping.groups.size() - 1);
    }
    linkGroups(graph, groupOf, grouping);
    return grouping;
}

}  // namespace loom
