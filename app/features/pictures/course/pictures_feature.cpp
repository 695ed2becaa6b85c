#include "app/common/course/course_feature.h"
#include "app/features/pictures/course/roofline_picture.h"
#include "app/features/pictures/course/serial_picture.h"

namespace loom {

CourseFeature picturesCourseFeature() {
    CourseFeature feature;
    feature.addPictures = [](Listing<picture::PictureKind>& all) {
        all.add(kAtEnd, {picture::rooflinePicture(), picture::serialPicture()});
    };
    return feature;
}

}  // namespace loom
