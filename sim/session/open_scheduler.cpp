#include "sim/session/open_scheduler.h"

#include "core/schedule/own_schedulers.h"
#include "sim/extension/sim_feature.h"

namespace loom {

Result<std::unique_ptr<Scheduler>> openScheduler(const Spec& spec, const std::string& baseFolder, const OwnSchedulers* own) {
    if (namesOwnScheduler(spec)) return makeOwnScheduler(spec, own);
    if (namesScript(spec))
        if (const auto open = findHook(simFeatures(), &SimFeature::openScript)) return open(spec, baseFolder);
    return makeScheduler(spec);
}

}  // namespace loom
