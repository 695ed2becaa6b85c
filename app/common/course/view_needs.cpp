#include "app/features/lessons/course/play/view_needs.h"

#include <utility>

#include "core/features/privacy/residency.h"
#include "core/features/storage/storage_layout.h"
#include "core/features/pregel/model/vertex_job.h"
#include "core/results/sites/site_map.h"
#include "core/systems/system.h"

namespace loom {

namespace {

bool hasAnyTask(const Scenario& scenario) { return scenario.graph->taskCount() > 0; }
bool hasRanks(const Scenario& scenario) { return scenario.system != nullptr && scenario.system->ofRanks; }

bool hasVertexGraph(const Scenario& scenario) {
    if (!scenario.system || !scenario.job || scenario.system->system->accepts.front() != JobFormKind::vertices) return false;
    const JobForm<VertexJob>::Made job = scenario.job->vertices.get();
    return job && (*job)->graph != nullptr;
}

constexpr Text kWithoutTasks("This scenario has no tasks.");

constexpr ViewNeed kNeedsTasks{hasAnyTask, Text("tasks"), kWithoutTasks};
constexpr ViewNeed kNeedsActivity{
    [](const Scenario& s) { return hasAnyTask(s) || s.part<StorageLayout>() != nullptr || s.population != nullptr; }, Text("tasks"),
    kWithoutTasks};
constexpr ViewNeed kNeedsTaskGraph{[](const Scenario& s) { return hasAnyTask(s) && !hasRanks(s); }, Text("tasks"),
                                   Text("This run has no task graph. Ranks and programs exchange messages instead.")};
constexpr ViewNeed kNeedsPrograms{[](const Scenario& s) { return s.population != nullptr; }, Text("programs"),
                                  Text("This scenario has no programs: its cluster runs only tasks.")};
constexpr ViewNeed kNeedsFileSystem{[](const Scenario& s) { return s.part<StorageLayout>() != nullptr && s.part<StorageLayout>()->fileSystem; },
                                    Text("a file system"), Text("This scenario has no file system.")};
constexpr ViewNeed kNeedsPrivacyRules{[](const Scenario& s) { return s.part<Residency>() != nullptr; }, Text("privacy rules"),
                                      Text("This scenario has no privacy rules.")};
constexpr ViewNeed kNeedsSystem{
    [](const Scenario& s) { return s.system != nullptr; }, Text("a system"),
    Text("This scenario runs under no system. Choose one, such as Spark, where the scheduler is chosen.")};
constexpr ViewNeed kNeedsRanks{hasRanks, Text("ranks"), Text("This run has no ranks. MPI and training runs have these charts.")};
constexpr ViewNeed kNeedsPeople{
    [](const Scenario& s) { return s.system != nullptr && s.system->system->family == SystemFamily::people; }, Text("a crowd"),
    Text("This run has no crowd. A workload such as digits or labelling has one.")};
constexpr ViewNeed kNeedsStream{[](const Scenario& s) { return s.job != nullptr && s.job->stream.exists(); },
                                Text("a stream job"),
                                Text("This run has no stream operators. A workload such as stream has them.")};
constexpr ViewNeed kNeedsRequests{
    [](const Scenario& s) { return s.system != nullptr && s.system->system->family == SystemFamily::serving; },
    Text("a served model"), Text("This run serves no model. A workload such as llm has requests.")};
constexpr ViewNeed kNeedsVertexGraph{
    hasVertexGraph, Text("the graph of a vertex job"),
    Text("This run has no graph of vertices to draw. A job such as pagerank has one under the system pregel.")};
constexpr ViewNeed kNeedsSites{hasSeveralSites, Text("several tiers or regions"),
                               Text("All nodes of this scenario are in one place.")};

constexpr std::pair<std::string_view, const ViewNeed*> kViewNeeds[]{
    {"timeline", &kNeedsActivity},    {"graph", &kNeedsTaskGraph},       {"cluster", &kNeedsActivity},
    {"charts", &kNeedsTasks},         {"programs", &kNeedsPrograms},     {"replicas", &kNeedsFileSystem},
    {"system", &kNeedsSystem},        {"system-figures", &kNeedsSystem}, {"system-tables", &kNeedsSystem},
    {"frontier", &kNeedsVertexGraph}, {"breakdown", &kNeedsRanks},       {"loss", &kNeedsRanks},
    {"crowd", &kNeedsPeople},         {"crowd-people", &kNeedsPeople},   {"crowd-frontier", &kNeedsPeople},
    {"crowd-dial", &kNeedsPeople},    {"regions", &kNeedsSites},         {"stream", &kNeedsStream},
    {"privacy", &kNeedsPrivacyRules}, {"requests", &kNeedsRequests},     {"batch", &kNeedsRequests},
    {"load", &kNeedsRequests},
};

}  // namespace

const ViewNeed* needOfView(std::string_view key) {
    for (const auto& [view, need] : kViewNeeds)
        if (view == key) return need;
    return nullptr;
}

const ViewNeed* unmetNeedOfView(std::string_view key, const Scenario& scenario) {
    const ViewNeed* need = needOfView(key);
    return need != nullptr && !need->isMet(scenario) ? need : nullptr;
}

}  // namespace loom
