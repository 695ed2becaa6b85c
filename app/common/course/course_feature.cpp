#include "app/common/course/course_feature.h"

namespace loom {

std::span<const CourseFeature> courseFeatures() {
    static const std::vector<CourseFeature> rows = makeRows(linkedCourseFeatures());
    return rows;
}

}  // namespace loom
