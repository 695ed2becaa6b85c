#include "app/common/course/course_feature.h"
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
    return feature;
}

}  // namespace loom
