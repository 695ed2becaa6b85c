#include "core/features/training/model/timed_model.h"

#include <algorithm>
#include <set>

#include "core/base/units.h"

namespace loom {

TimedModel timedModelAt(TimedModel model, double speed, const SystemInput& input, SystemPlan& plan) {
    std::set<double> gpuSpeeds;
    double slowest = speed;
    for (std::size_t n = 0; n < input.platform.nodeCount(); ++n) {
        if (!input.platform.computes(NodeId(n))) continue;
        const NodeInfo& node = input.platform.node(NodeId(n));
        slowest = std::min(slowest, node.speed);
        if (const double own = referenceSpeedOf(node); own != kReferenceSpeed) gpuSpeeds.insert(own);
    }
    const double reference = model.speed.value_or(gpuSpeeds.empty() ? kReferenceSpeed : *gpuSpeeds.begin());
    const double factor = timeFactorInForce(reference / speed, input.setting, plan);
    // Such times are usually measured on a GPU, so the user may have meant them for these nodes.
    if (!model.speed && factor != 1 && (slowest > 2 * reference || gpuSpeeds.size() > 1))
        plan.warnings.push_back(
            Message("the model's times are taken to hold at %1, so a node of %2 shortens them; if they were measured on "
                    "such a node, give the workload that 'speed'",
                    {formatQuantity(reference, Dimension::speed), formatQuantity(speed, Dimension::speed)}));
    for (double* time : {&model.forward, &model.backward, &model.update}) *time *= factor;
    model.speed = speed;
    return model;
}

void warnOfUnusedLayers(const TrainingJob& job, SystemPlan& plan) {
    if (!job.statesLayers) return;
    plan.warnings.push_back(
        Message("'layers' has no effect unless ddp or parameter-server has buckets=layer").tagged(MessageTag::unusedSetting));
}

}  // namespace loom
