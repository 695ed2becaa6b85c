#include "app/common/course/course_feature.h"
#include "app/common/course/view_needs.h"

namespace loom {

namespace {

constexpr ViewNeed kNeedsPrograms{[](const Scenario& s) { return s.population != nullptr; }, Text("programs"),
                                  Text("This scenario has no programs: its cluster runs only tasks.")};

}  // namespace

CourseFeature programsCourseFeature() {
    CourseFeature feature;
    feature.viewNeeds = {{"programs", &kNeedsPrograms}};
    return feature;
}

}  // namespace loom
