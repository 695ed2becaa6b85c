#include "app/session/document/moved_path.h"

#include <cstdlib>
#include <optional>
#include <utility>
#include <vector>

#include "core/features/alerts/scenario/monitoring.h"
#include "core/features/storage/storage.h"
#include "core/scenario/failures/failure_lists.h"

namespace loom {

namespace {

template <class Entry>
bool isSameEntry(const Entry& a, const Entry& b) {
    return a == b;
}
bool isSameEntry(const InlineTask& a, const InlineTask& b) { return a.id == b.id; }
bool isSameEntry(const InlineFile& a, const InlineFile& b) { return a.id == b.id; }
bool isSameEntry(const InlineNode& a, const InlineNode& b) { return a.id == b.id; }
bool isSameEntry(const WorkloadSpec& a, const WorkloadSpec& b) { return a.name == b.name; }
bool isSameEntry(const ProgramSpec& a, const ProgramSpec& b) { return a.name == b.name; }

// An entry that is not found in a list of unchanged length was edited in place.
template <class Entry>
std::optional<std::size_t> movedIndex(std::size_t index, const std::vector<Entry>& before, const std::vector<Entry>& after) {
    const auto stayed = [&](std::size_t i) { return i < before.size() && i < after.size() && isSameEntry(before[i], after[i]); };
    if (stayed(index)) return index;
    for (std::size_t i = 0; i < after.size(); ++i)
        if (isSameEntry(before[index], after[i]) && !stayed(i)) return i;
    return before.size() == after.size() ? std::optional(index) : std::nullopt;
}

// Rewrites the index behind `list`, or clears the path. Returns the old and the new index where both exist.
template <class Entry>
std::optional<std::pair<std::size_t, std::size_t>> followList(std::string& path, const std::string& list,
                                                              const std::vector<Entry>& before, const std::vector<Entry>& after) {
    if (!path.starts_with(list)) return std::nullopt;
    char* rest = nullptr;
    const std::size_t from = std::strtoul(path.c_str() + list.size(), &rest, 10);
    if (from >= before.size()) return std::nullopt;
    const std::optional<std::size_t> to = movedIndex(from, before, after);
    path = to ? list + std::to_string(*to) + rest : std::string();
    return to ? std::optional(std::pair(from, *to)) : std::nullopt;
}

void followWorkload(std::string& path, const std::string& place, const WorkloadSource& before, const WorkloadSource& after) {
    const auto *old = std::get_if<InlineWorkload>(&before), *now = std::get_if<InlineWorkload>(&after);
    if (old == nullptr || now == nullptr) return;
    followList(path, place + "workload.tasks.", old->tasks, now->tasks);
    followList(path, place + "workload.edges.", old->edges, now->edges);
    followList(path, place + "workload.files.", old->files, now->files);
}

}  // namespace

std::string movedPath(const std::string& path, const ScenarioFile& before, const ScenarioFile& after) {
    std::string moved = path;
    forEachFailureList([&](const std::string& key, auto list) {
        followList(moved, "failures." + key + ".", before.failures.*list, after.failures.*list);
    });
    followList(moved, "storage.files.", before.of<Storage>().files, after.of<Storage>().files);
    followList(moved, "storage.reads.", before.of<Storage>().reads, after.of<Storage>().reads);
    if (before.of<MonitoringSettings>() && after.of<MonitoringSettings>()) {
        followList(moved, "monitoring.rules.", before.of<MonitoringSettings>()->rules, after.of<MonitoringSettings>()->rules);
        followList(moved, "monitoring.goals.", before.of<MonitoringSettings>()->goals, after.of<MonitoringSettings>()->goals);
        followList(moved, "monitoring.notify.silences.", before.of<MonitoringSettings>()->notify.silences, after.of<MonitoringSettings>()->notify.silences);
    }
    followList(moved, "programs.", before.programs, after.programs);
    followWorkload(moved, {}, before.workload, after.workload);
    if (const auto at = followList(moved, "workloads.", before.workloads, after.workloads))
        followWorkload(moved, "workloads." + std::to_string(at->second) + ".", before.workloads[at->first].workload,
                       after.workloads[at->second].workload);
    const auto *old = std::get_if<InlinePlatform>(&before.platform), *now = std::get_if<InlinePlatform>(&after.platform);
    if (old == nullptr || now == nullptr) return moved;
    followList(moved, "platform.nodes.", old->nodes, now->nodes);
    if (old->graph && now->graph) followList(moved, "platform.links.graph.cables.", old->graph->cables, now->graph->cables);
    return moved;
}

}  // namespace loom
