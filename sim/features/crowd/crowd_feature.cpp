#include "core/scenario/scenario.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/crowd/driver/crowd_driver.h"
#include "sim/features/crowd/driver/lua_policy.h"
#include "sim/features/crowd/plan/assumed_people.h"
#include "sim/features/systems/system_part.h"

namespace loom {

SimFeature crowdSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("crowd", makeCrowdDriver)};
    feature.checkRun = [](const Scenario& scenario) { return checkLuaPolicy(scenario.system.get()); };
    feature.changeOfPath = changeOfPeople;
    return feature;
}

}  // namespace loom
