// Runs of scenarios with a store. Every trace must satisfy the checker.
#pragma once

#include <gtest/gtest.h>

#include <stdexcept>
#include <string>
#include <utility>

#include "core/features/checker/checker.h"
#include "core/features/storage/storage_history.h"
#include "core/features/storage/storage_layout.h"
#include "core/results/measures/measures.h"
#include "sim/session/session.h"

namespace loom::test {

inline Result<ScenarioPtr> storedScenario(const std::string& members) {
    Result<ScenarioFile> file = parseScenario("{\"clusterloom\": 1, " + members + "}", "");
    if (!file) return file.error();
    return resolveScenario(std::move(*file));
}

struct StoredRun {
    explicit StoredRun(const std::string& members) {
        const Result<ScenarioPtr> scenario = storedScenario(members);
        if (!scenario) throw std::runtime_error(scenario.error().text());
        RunControl control;
        const Result<RunPtr> simulated = simulate(*scenario, control);
        if (!simulated) throw std::runtime_error(simulated.error().text());
        run = *simulated;
        for (const Violation& violation : checkTrace(*run, 3)) ADD_FAILURE() << violation.rule << ": " << violation.text;
        history = storageHistoryOf(layout(), *run->trace);
    }
    [[nodiscard]] const StorageLayout& layout() const { return *run->scenario->part<StorageLayout>(); }
    [[nodiscard]] double measure(const char* name) const { return RunMeasures(*run).value(name)->value; }

    RunPtr run;
    StorageHistory history;
};

// Racks of nodes n0, n1 ... with links of 100 MB/s that take no time.
inline std::string storedRacks(int racks, int nodes) {
    return R"("network": "max-min", "platform": "two-tier[bandwidth=100MBps,latency=0,uplinkLatency=0,racks=)" +
           std::to_string(racks) + ",nodes=" + std::to_string(nodes) + "]\", ";
}

}  // namespace loom::test
