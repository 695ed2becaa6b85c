#include "sim/real/system_runs.h"

#include "sim/features/ranks/real/machine_scenario.h"
#include "sim/features/ranks/real/real_ranks.h"
#include "sim/features/serving/real/real_serving.h"

namespace loom {

const RealSystem* realSystemOf(const Scenario& scenario) {
    static constexpr RealSystem kRanks{
        checkRanksRunForReal, [](const Scenario& given, const ProcessGroup* ranks) { return machineScenario(given, ranks); },
        measureRanks};
    static constexpr RealSystem kServing{checkServesForReal, servingOnThreads, measureServing};
    return isOfRanks(scenario) ? &kRanks : isOfRequests(scenario) ? &kServing : nullptr;
}

}  // namespace loom
