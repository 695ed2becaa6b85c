#include "sim/session/open_scheduler.h"

#include "core/schedule/own_schedulers.h"
#include "sim/extension/sim_feature.h"

namespace loom {

Result<std::unique_ptr<Scheduler>> openScheduler(const Spec& spec, const std::string& baseFolder, const OwnSchedulers* own) {
    if (namesOwnScheduler(spec)) return makeOwnScheduler(spec, own);
    if (namesScript(spec))
        if (auto opened = firstAnswer(simFeatures(), &SimFeature::openScript, spec, baseFolder)) return std::move(*opened);
    return makeScheduler(spec);
}

}  // namespace loom
