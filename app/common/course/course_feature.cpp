#include "app/common/course/course_feature.h"

namespace loom {

std::span<const CourseFeature> courseFeatures() {
    static const std::vector<CourseFeature> rows = makeRows(linkedCourseFeatures());
    return rows;
}

std::span<const PictureExtensions> pictureExtensions() {
    static const std::vector<PictureExtensions> rows(courseFeatures().begin(), courseFeatures().end());
    return rows;
}

}  // namespace loom
