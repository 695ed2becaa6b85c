#include "app/common/course/course_feature.h"
#include "app/common/course/view_needs.h"
#include "app/features/privacy/course/restricted_marks.h"
#include "core/features/privacy/residency.h"

namespace loom {

namespace {

constexpr ViewNeed kNeedsPrivacyRules{[](const Scenario& s) { return s.part<Residency>() != nullptr; }, Text("privacy rules"),
                                      Text("This scenario has no privacy rules.")};

}  // namespace

CourseFeature privacyCourseFeature() {
    CourseFeature feature;
    feature.viewNeeds = {{"privacy", &kNeedsPrivacyRules}};
    feature.excludesNode = [](const Scenario& scenario, NodeId node) {
        const Residency* rules = scenario.part<Residency>().get();
        return rules != nullptr && rules->excludes(node);
    };
    feature.drawMarks = drawRestrictedMarks;
    return feature;
}

}  // namespace loom
