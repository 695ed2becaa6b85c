#include "app/common/course/course_feature.h"
#include "app/features/edge/course/offload_picture.h"
#include "core/features/edge/device_meter.h"
#include "core/results/trace/run.h"

namespace loom {

namespace {

NodeCharges readBatteries(const Run& run) {
    if (run.scenario->platform->edgeDevices() == nullptr) return {};
    return [levels = batteryLevels(run)](NodeId node, Time time) -> std::optional<double> {
        if (levels.empty() || levels[node.index()].time.empty()) return std::nullopt;
        return batteryLevelAt(levels[node.index()], time);
    };
}

}  // namespace

CourseFeature edgeCourseFeature() {
    CourseFeature feature;
    feature.readCharges = readBatteries;
    feature.addPictures = [](Listing<picture::PictureKind>& all) { all.add(kAtEnd, {picture::offloadPicture()}); };
    return feature;
}

}  // namespace loom
