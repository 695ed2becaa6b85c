#include "app/common/course/course_feature.h"
#include "app/common/course/view_needs.h"
#include "app/features/storage/course/block_history.h"
#include "core/features/storage/storage_layout.h"
#include "core/results/trace/run.h"

namespace loom {

namespace {

constexpr ViewNeed kNeedsFileSystem{
    [](const Scenario& s) { return s.part<StorageLayout>() != nullptr && s.part<StorageLayout>()->fileSystem; },
    Text("a file system"), Text("This scenario has no file system.")};

std::unique_ptr<StoreHistory> makeBlockHistory(const Run& run) {
    const StorageLayout* layout = run.scenario->part<StorageLayout>().get();
    return layout != nullptr && layout->fileSystem ? std::make_unique<BlockHistory>(*layout, *run.trace) : nullptr;
}

}  // namespace

CourseFeature storageCourseFeature() {
    CourseFeature feature;
    feature.viewNeeds = {{"replicas", &kNeedsFileSystem}};
    feature.makeStoreHistory = makeBlockHistory;
    return feature;
}

}  // namespace loom
