// The pictures that the linked features offer through CourseFeature::addPictures.
#pragma once

#include <span>
#include <string_view>

#include "app/common/picture/run_picture.h"

namespace loom {

std::span<const picture::PictureKind> pictureKinds();
// Null for an unknown name.
const picture::PictureKind* findPictureKind(std::string_view name);

}  // namespace loom
