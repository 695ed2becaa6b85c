#include "app/features/pictures/course/picture_kinds.h"

#include "app/common/course/course_feature.h"

namespace loom {

std::span<const picture::PictureKind> pictureKinds() {
    static const std::vector<picture::PictureKind> kinds = collectItems(
        courseFeatures(), &CourseFeature::addPictures, {}, [](const picture::PictureKind& kind) { return kind.name; });
    return kinds;
}

const picture::PictureKind* findPictureKind(std::string_view name) {
    for (const picture::PictureKind& kind : pictureKinds())
        if (name == kind.name) return &kind;
    return nullptr;
}

}  // namespace loom
