#include "app/common/course/course_feature.h"
#include "app/common/course/view_needs.h"

namespace loom {

namespace {

constexpr ViewNeed kNeedsSystem{
    [](const Scenario& s) { return s.system != nullptr; }, Text("a system"),
    Text("This scenario runs under no system. Choose one, such as Spark, where the scheduler is chosen.")};

}  // namespace

CourseFeature systemsCourseFeature() {
    CourseFeature feature;
    feature.viewNeeds = {{"system", &kNeedsSystem}, {"system-figures", &kNeedsSystem}, {"system-tables", &kNeedsSystem}};
    return feature;
}

}  // namespace loom
