#include "app/common/course/view_needs.h"

#include <utility>

#include "app/common/course/course_feature.h"
#include "core/systems/system.h"

namespace loom {

namespace {

bool hasAnyTask(const Scenario& scenario) { return scenario.graph->taskCount() > 0; }

constexpr Text kWithoutTasks("This scenario has no tasks.");

constexpr ViewNeed kNeedsTasks{hasAnyTask, Text("tasks"), kWithoutTasks};
constexpr ViewNeed kNeedsActivity{[](const Scenario& s) { return hasAnyTask(s) || s.population != nullptr || s.hasStore; },
                                  Text("tasks"), kWithoutTasks};
constexpr ViewNeed kNeedsTaskGraph{
    [](const Scenario& s) { return hasAnyTask(s) && (s.system == nullptr || s.system->graphShowsJob); }, Text("tasks"),
    Text("This run has no task graph. Ranks and programs exchange messages instead.")};

constexpr std::pair<std::string_view, const ViewNeed*> kViewNeeds[]{
    {"timeline", &kNeedsActivity},
    {"graph", &kNeedsTaskGraph},
    {"cluster", &kNeedsActivity},
    {"charts", &kNeedsTasks},
};

}  // namespace

const ViewNeed* needOfView(std::string_view key) {
    for (const auto& [view, need] : kViewNeeds)
        if (view == key) return need;
    for (const CourseFeature& feature : courseFeatures())
        for (const auto& [view, need] : feature.viewNeeds)
            if (view == key) return need;
    return nullptr;
}

const ViewNeed* unmetNeedOfView(std::string_view key, const Scenario& scenario) {
    const ViewNeed* need = needOfView(key);
    return need != nullptr && !need->isMet(scenario) ? need : nullptr;
}

}  // namespace loom
