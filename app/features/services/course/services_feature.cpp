#include "app/common/course/course_feature.h"
#include "app/features/services/course/service_pictures.h"

namespace loom {

CourseFeature servicesCourseFeature() {
    CourseFeature feature;
    feature.addPictures = [](Listing<picture::PictureKind>& all) {
        all.add(kAtEnd, {picture::servicePicture(), picture::latencyPicture()});
    };
    return feature;
}

}  // namespace loom
