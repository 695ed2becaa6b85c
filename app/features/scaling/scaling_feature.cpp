// What the event log says of the steps of an autoscaler.
#include "app/frame/feature.h"
#include "app/models/record_text.h"
#include "app/text/text.h"
#include "core/features/scaling/scale_step.h"

namespace loom {

Feature scalingFeature() {
    Feature feature;
    feature.subjectOfRecord = [](const Record& record, const Scenario&) {
        if (record.kind != RecordKind::scaleStep) return QString();
        return RecordText::tr("nodes: %1 → %2").arg(scaleStepOf(record).from).arg(scaleStepOf(record).to);
    };
    feature.describeRecord = [](const Record& record, const Scenario&) {
        return record.kind == RecordKind::scaleStep ? messageText(scaleReasonText(scaleStepOf(record).reason)) : QString();
    };
    return feature;
}

}  // namespace loom
