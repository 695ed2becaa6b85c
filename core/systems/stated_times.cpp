#include "core/systems/stated_times.h"

#include "core/io/archive/run_schema.h"

#include <algorithm>

namespace loom {

double timeFactorInForce(double factor, const SystemSetting& setting, SystemPlan& plan) {
    if (factor != 1) plan.savedFormat = std::max(plan.savedFormat, kWithSlotSharing);
    return setting.modelRevision > ModelRevision::version18 ? factor : 1;
}

}  // namespace loom
