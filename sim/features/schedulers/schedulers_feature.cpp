#include "sim/extension/sim_feature.h"
#include "sim/features/schedulers/lua_scheduler.h"

namespace loom {

SimFeature schedulersSimFeature() {
    SimFeature feature;
    feature.openScript = openLuaScheduler;
    return feature;
}

}  // namespace loom
