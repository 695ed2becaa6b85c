#include "core/features/schedulers/rented/deadline_report.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/schedulers/lua_scheduler.h"

namespace loom {

SimFeature schedulersSimFeature() {
    SimFeature feature;
    feature.openScript = [](const Spec& spec, const std::string& baseFolder) {
        return namesLuaScript(spec) ? std::optional(openLuaScheduler(spec, baseFolder)) : std::nullopt;
    };
    feature.addSweptMetrics = [](const Scenario& scenario, Listing<SweptMetrics>& groups) {
        groups.add(kAtEnd, {{hasConstraints(scenario), {kConstraintsMetric}}});
    };
    return feature;
}

}  // namespace loom
