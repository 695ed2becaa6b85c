#include "sim/features/storage/storage_remedies.h"

#include <string>

#include "core/base/units.h"
#include "core/features/storage/storage_layout.h"

namespace loom {

void addPlacementRemedies(const Scenario& scenario, std::vector<Remedy>& remedies) {
    if (scenario.part<StorageLayout>() == nullptr) return;
    const Result<std::string> placement = ScenarioVariation(scenario.file).valueAt("storage.placement");
    if (!placement) return;
    if (*placement != "rack") remedies.push_back({Message("Place replicas by rack"), {{"storage.placement", "rack"}}});
    if (!placement->starts_with("copysets"))
        remedies.push_back({Message("Place replicas in copysets"), {{"storage.placement", "copysets"}}});
}

void addReplicaRemedies(const Scenario& scenario, const RunSymptoms& seen, std::vector<Remedy>& remedies) {
    const bool lostOutput = seen.has(Reason::outputLost);
    if (scenario.part<StorageLayout>() == nullptr) {
        if (lostOutput)
            remedies.push_back({Message("Keep two replicas of every result in a file system"),
                                {{"storage", R"({"use": "hdfs[replicas=2]", "inputs": false, "outputs": "all"})"}}});
        return;
    }
    if (lostOutput) remedies.push_back({Message("Store every result"), {{"storage.outputs", "all"}}});
    const Result<std::string> replicas = ScenarioVariation(scenario.file).valueAt("storage.replicas");
    if (const Result<double> count = parseQuantity(replicas ? *replicas : "", Dimension::number)) {
        const std::string more = formatNumber(*count + 1);
        remedies.push_back({Message("Keep %1 replicas of every block", {more}), {{"storage.replicas", more}}});
    }
}

}  // namespace loom
