// Runs of scenarios with autoscalers and spot nodes. Every trace must satisfy the checker.
#pragma once

#include <gtest/gtest.h>

#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "core/features/checker/checker.h"
#include "core/features/scaling/scaling_history.h"
#include "sim/session/session.h"

namespace loom::test {

inline Result<RunPtr> tryScaled(const std::string& members) {
    Result<ScenarioFile> file = parseScenario("{\"clusterloom\": 1, " + members + "}", "");
    if (!file) return file.error();
    const Result<ScenarioPtr> scenario = resolveScenario(std::move(*file));
    if (!scenario) return scenario.error();
    RunControl control;
    return simulate(*scenario, control);
}

inline RunPtr runScaled(const std::string& members) {
    const Result<RunPtr> run = tryScaled(members);
    if (!run) throw std::runtime_error(run.error().text());
    for (const Violation& violation : checkTrace(**run)) ADD_FAILURE() << violation.rule << ": " << violation.text;
    return *run;
}

// Nodes n0, n1, ... of 1 flop/s under fifo; `node` are more keys of each.
inline std::string scaledCluster(int nodes, const std::string& autoscaler, const std::string& node = "") {
    std::string out = R"("scheduler": "fifo", "platform": {"nodes": [)";
    for (int n = 0; n < nodes; ++n)
        out += std::string(n > 0 ? "," : "") + R"({"speed": 1, "id": "n)" + std::to_string(n) + "\"" + node + "}";
    return out + R"(], "links": {"star": {"bandwidth": 1}}}, "autoscaler": ")" + autoscaler + "\", ";
}

// So many tasks with these keys, then those of `more`.
inline std::string scaledBag(int tasks, const std::string& keys, const std::string& more = "") {
    std::string out = R"("workload": {"tasks": [)";
    for (int t = 0; t < tasks; ++t)
        out += std::string(t > 0 ? "," : "") + R"({"id": "t)" + std::to_string(t) + "\", " + keys + "}";
    return out + more + "]}";
}

// Seconds, and nodes from then on.
using Sizes = std::vector<std::pair<double, std::uint32_t>>;
inline Sizes sizesOf(const RunPtr& run) {
    Sizes sizes;
    for (const ScaleStep& step : scalingHistoryOf(*run->trace).steps) sizes.emplace_back(step.time.seconds(), step.to);
    return sizes;
}

}  // namespace loom::test
