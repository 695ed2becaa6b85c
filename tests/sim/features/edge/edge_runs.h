// Runs scenarios with edge devices, and has the checker judge each run.
#pragma once

#include <gtest/gtest.h>

#include "core/features/checker/checker.h"
#include "core/results/measures/measures.h"
#include "sim/session/session.h"

namespace loom::test {

// `more` is further members of the scenario, each after a comma.
inline Result<ScenarioPtr> edgeScenario(const std::string& scheduler, const std::string& platform, const std::string& requests,
                                        const std::string& more = "") {
    const Result<ScenarioFile> file =
        parseScenario(R"({"clusterloom": 1, "scheduler": ")" + scheduler + R"(", "platform": "edge-fog-cloud[)" + platform +
                          R"(]", "workload": "requests[)" + requests + "]\"" + more + "}",
                      "");
    return file ? resolveScenario(*file) : file.error();
}

inline RunPtr checkedEdgeRun(const Result<ScenarioPtr>& scenario) {
    EXPECT_TRUE(scenario.ok()) << scenario.error().text();
    RunControl control;
    RunPtr run = simulate(scenario.value(), control).value();
    for (const Violation& violation : checkTrace(*run, 2)) ADD_FAILURE() << violation.rule << ": " << violation.text;
    return run;
}

inline double edgeMetric(const RunPtr& run, const char* name) { return RunMeasures(*run).value(name).value().value; }

// Empty if the task never finished.
inline std::string nodeThatRan(const RunPtr& run, const std::string& task) {
    for (std::size_t i = 0; i < run->trace->size(); ++i) {
        const Record& record = (*run->trace)[i];
        if (record.kind == RecordKind::computeEnd && run->scenario->graph->name(record.task()) == task)
            return run->scenario->platform->node(record.node()).name;
    }
    return {};
}

}  // namespace loom::test
