#include "app/common/course/course_feature.h"
#include "app/common/course/view_needs.h"
#include "core/features/storage/storage_layout.h"

namespace loom {

namespace {

constexpr ViewNeed kNeedsFileSystem{
    [](const Scenario& s) { return s.part<StorageLayout>() != nullptr && s.part<StorageLayout>()->fileSystem; },
    Text("a file system"), Text("This scenario has no file system.")};

}  // namespace

CourseFeature storageCourseFeature() {
    CourseFeature feature;
    feature.viewNeeds = {{"replicas", &kNeedsFileSystem}};
    return feature;
}

}  // namespace loom
