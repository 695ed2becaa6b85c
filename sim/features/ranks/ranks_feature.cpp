#include "core/features/ranks/results/rank_answer_model.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/ranks/mpi/mpi_driver.h"
#include "sim/features/systems/system_part.h"

namespace loom {

SimFeature ranksSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("mpi", makeMpiDriver)};
    feature.addSweptMetrics = [](const Scenario& scenario, Listing<SweptMetrics>& groups) {
        groups.add("repairBytes",
                   {{isOfRanks(scenario), {"formula.makespan", "system.exposedSeconds", "system.mfu", "system.finalLoss"}}});
    };
    return feature;
}

}  // namespace loom
