#include "app/common/course/course_feature.h"
#include "app/common/course/view_needs.h"
#include "core/results/sites/site_map.h"

namespace loom {

namespace {

constexpr ViewNeed kNeedsSites{hasSeveralSites, Text("several tiers or regions"),
                               Text("All nodes of this scenario are in one place.")};

}  // namespace

CourseFeature regionsCourseFeature() {
    CourseFeature feature;
    feature.viewNeeds = {{"regions", &kNeedsSites}};
    return feature;
}

}  // namespace loom
