#include <utility>

#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/features/schedulers/rented/deadline_report.h"
#include "core/features/schedulers/rented/renting_schedulers.h"
#include "core/features/schedulers/scheduler_rows.h"
#include "core/features/schedulers/script_calls.h"
#include "core/io/archive/run_schema.h"
#include "core/scenario/operations/billing_tariff.h"
#include "core/scenario/resolve/resolve_steps.h"
#include "core/scenario/scheduler_choice.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace {

void warnOfNothingToRent(Scenario& scenario) {
    static constexpr Text kNothingToRent("%1 chooses which nodes to rent, but no node has a price with \"rented\": true");
    ranges::erase_if(scenario.warnings, [](const Message& warning) { return warning.is(kNothingToRent); });
    if (scenario.system != nullptr || (scenario.tariff != nullptr && scenario.tariff->rentsNodes)) return;
    for (const Spec& scheduler : schedulersInUse(scenario.file))
        if (rentsNodes(scheduler.name)) scenario.warnings.push_back(Message(kNothingToRent, {scheduler.name}));
}

void warnOfScriptCalls(Scenario& scenario) {
    ranges::erase_if(scenario.warnings, [](const Message& warning) { return warning.is(kWarningOfScript); });
    if (scenario.system != nullptr) return;
    for (const Spec& scheduler : schedulersInUse(scenario.file))
        for (Message& warning : warningsOfScheduler(scheduler, scenario.file.baseFolder))
            addOnce(scenario.warnings, std::move(warning));
}

}  // namespace

CoreFeature schedulersCoreFeature() {
    CoreFeature feature;
    feature.addSchedulers = addFurtherSchedulers;
    feature.addSchedulerFamilies = addFurtherFamilies;
    feature.addResolveSteps = [](Listing<ResolveStep>& list) {
        list.add("prices", {{"rented", warningStep<warnOfNothingToRent>}, {"scriptCalls", warningStep<warnOfScriptCalls>}});
    };
    feature.addMetrics = addDeadlineMetric;
    feature.addSections = addDeadlineSection;
    feature.addGenerators = [](Listing<Generator>& list) {
        list.add(kAtEnd, savedSince(kWithSystems, {anomalyGenerator()}));
        list.add(kAtEnd, {deviceKernelsGenerator()});
    };
    return feature;
}

}  // namespace loom
