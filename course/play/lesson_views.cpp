#include "course/play/lesson_views.h"

#include "core/storage/storage_layout.h"
#include "core/systems/crowd/crowd_plan.h"
#include "core/systems/pregel/pregel_plan.h"

namespace loom {

const char* lackOfView(std::string_view key, const Scenario& scenario) {
    const auto unless = [](bool has, const char* what) { return has ? nullptr : what; };
    const SystemPlan* system = scenario.system.get();
    const bool tasks = scenario.graph->taskCount() > 0;
    if (key == "timeline") return unless(tasks || scenario.population != nullptr || scenario.storage != nullptr, "tasks");
    if (key == "graph" || key == "cluster" || key == "charts") return unless(tasks, "tasks");
    if (key == "programs") return unless(scenario.population != nullptr, "programs");
    if (key == "replicas") return unless(scenario.storage != nullptr && scenario.storage->fileSystem, "a file system");
    if (key == "system") return unless(system != nullptr, "a system");
    if (key == "breakdown" || key == "loss") return unless(system != nullptr && system->ofRanks, "ranks");
    if (key.starts_with("crowd")) return unless(crowdPlanOf(system) != nullptr, "a crowd");
    const auto* pregel = dynamic_cast<const PregelPlan*>(system);
    return unless(key != "frontier" || (pregel != nullptr && pregel->job->graph != nullptr), "the graph of a vertex job");
}

}  // namespace loom
