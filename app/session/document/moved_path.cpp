#include "app/session/document/moved_path.h"

#include "app/session/document/follow_list.h"
#include "app/state/view_extensions.h"
#include "core/scenario/failures/failure_lists.h"

namespace loom {

namespace {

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
    callEach(viewExtensions(), &ViewExtensions::followLists, moved, before, after);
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
