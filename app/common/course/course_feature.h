// What a feature tells lessons and the window, without Qt. Its row is NAMECourseFeature() in
// app/features/NAME/course/NAME_feature.cpp. Any hook may be null, and is called from any thread.
#pragma once

#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "app/common/picture/picture_extensions.h"
#include "core/extension/rows.h"

namespace loom {

struct LessonLaw;
struct ViewNeed;
namespace picture {
struct PictureKind;
}

struct CourseFeature : PictureExtensions {
    void (*addLaws)(Listing<LessonLaw>&) = nullptr;
    void (*addPictures)(Listing<picture::PictureKind>&) = nullptr;
    // For a feature that the engine of web pages leaves out: a clause that says so, if the scenario uses it.
    Message (*whyNotInBrowser)(const Scenario&) = nullptr;
    // By the key of a view, which only one row may name. The needs have static lifetime.
    std::vector<std::pair<std::string_view, const ViewNeed*>> viewNeeds = {};
};

RowMakers<CourseFeature> linkedCourseFeatures();
std::span<const CourseFeature> courseFeatures();

}  // namespace loom
