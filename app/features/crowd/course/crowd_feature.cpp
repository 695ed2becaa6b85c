#include "app/common/course/course_feature.h"
#include "app/common/course/view_needs.h"
#include "app/features/crowd/course/crowd_laws.h"
#include "core/features/crowd/system/crowd_plan.h"

namespace loom {

namespace {

constexpr ViewNeed kNeedsPeople{[](const Scenario& s) { return crowdPlanOf(s.system.get()) != nullptr; }, Text("a crowd"),
                                Text("This run has no crowd. A workload such as digits or labelling has one.")};

}  // namespace

CourseFeature crowdCourseFeature() {
    CourseFeature feature;
    feature.viewNeeds = {{"crowd", &kNeedsPeople},
                         {"crowd-people", &kNeedsPeople},
                         {"crowd-frontier", &kNeedsPeople},
                         {"crowd-dial", &kNeedsPeople}};
    feature.addLaws = [](Listing<LessonLaw>& all) { all.add("spare-servers", {lawsOfCrowds().begin(), lawsOfCrowds().end()}); };
    return feature;
}

}  // namespace loom
