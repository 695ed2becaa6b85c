// The toy feature adds a key, a metric and a system.
#include "core/extension/core_feature.h"
#include "core/io/fields/fields.h"
#include "core/results/measures/measures.h"
#include "core/scenario/key_group.h"
#include "tests/extension/core/features/relay/baton.h"
#include "tests/extension/core/features/relay/relay_plan.h"

namespace loom {

namespace {

void describeBaton(Fields& f, Baton& baton) { f.key("baton", "the time to fetch the baton").seconds(baton.fetch); }

std::optional<double> raceTime(const RunMeasures& of) {
    return of.run().scenario->file.of<Baton>().fetch + of.run().totals.lastCommit.seconds();
}

}  // namespace

CoreFeature relayCoreFeature() {
    CoreFeature feature;
    feature.addScenarioKeys = [](auto& keys) { keys.add(kAtEnd, {{"baton", describeSettings<Baton, describeBaton>}}); };
    feature.addMetrics = [](Listing<MeasureDef>& metrics) {
        metrics.add(kAtEnd,
                    {{"raceTime", Text(), MeasureUnit::seconds, Better::less, "the time to fetch the baton and run", raceTime}});
    };
    feature.addSystems = [](auto& systems) { systems.add(kAtFront, {relaySystem()}); };
    return feature;
}

}  // namespace loom
