#include "app/common/course/course_feature.h"
#include "app/common/course/view_needs.h"
#include "app/features/serving/course/request_shapes.h"
#include "core/features/serving/system/serving_plan.h"

namespace loom {

namespace {

constexpr ViewNeed kNeedsRequests{[](const Scenario& s) { return servingPlanIn(s) != nullptr; }, Text("a served model"),
                                  Text("This run serves no model. A workload such as llm has requests.")};

}  // namespace

CourseFeature servingCourseFeature() {
    CourseFeature feature;
    feature.viewNeeds = {{"requests", &kNeedsRequests}, {"batch", &kNeedsRequests}, {"load", &kNeedsRequests}};
    feature.makeRequestLayer = picture::makeRequestShapes;
    return feature;
}

}  // namespace loom
