// What a feature adds to scenarios: keys, checks and steps of resolution.
#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/extension/rows.h"

namespace loom {

class Fields;
struct FailurePlan;
struct FileCheck;
struct InlineNode;
template <class Object>
struct KeyGroup;
struct ResolveStep;
struct Scenario;
struct ScenarioFile;
struct Setting;

// A key that only the coordinator honours.
struct CoordinatorKey {
    bool used = false;
    const char* key = "";
    Text instead = {};
};

struct ScenarioHooks {
    // Keys of the top level, of "failures" and of a listed node. See core/scenario/key_group.h.
    void (*addScenarioKeys)(Listing<KeyGroup<ScenarioFile>>&) = nullptr;
    void (*addFailureKeys)(Listing<KeyGroup<FailurePlan>>&) = nullptr;
    void (*describeNodeKeys)(Fields&, InlineNode&) = nullptr;
    // Checks those keys of a node, which an editor may have set without a file. The place of an error is the key.
    Status (*checkNodeKeys)(const InlineNode&) = nullptr;
    // The file has a system, and is refused for the first of these keys that it uses.
    void (*addCoordinatorKeys)(const ScenarioFile&, Listing<CoordinatorKey>&) = nullptr;
    // Whether the feature gives a run something to do, so that the file needs no workload.
    bool (*runsWithoutTasks)(const ScenarioFile&) = nullptr;
    // Adds selections (see selectNodes()) of the nodes that the feature turns into clients, which may leave and drop their tasks.
    void (*addClients)(const ScenarioFile&, std::vector<std::string>&) = nullptr;
    // Whether the feature's keys make different clusters of one platform.
    bool (*clustersDiffer)(const ScenarioFile&, const ScenarioFile&) = nullptr;
    // Applies those of the settings whose path is kFailPath.
    Result<ScenarioFile> (*withTypedFailures)(ScenarioFile, std::span<const Setting>) = nullptr;
    // Applies a setting whose path is kLimitsPath.
    Status (*addLimitsOfFile)(ScenarioFile&, const std::string& path) = nullptr;
    // Turns a file of prices that is no JSON into the JSON of a price list.
    Result<std::string> (*pricesOfSheet)(std::string_view content, Messages& warnings) = nullptr;
    // Reads a table of carbon intensities or prices of electricity, by the time from which they hold (s since 1970).
    Result<std::map<double, double>> (*traceOfSheet)(std::string_view content, const std::string& column, bool isPrice) = nullptr;

    // See core/scenario/resolve/resolve_steps.h.
    void (*addFileChecks)(Listing<FileCheck>&) = nullptr;
    void (*addResolveSteps)(Listing<ResolveStep>&) = nullptr;
    // If a step has changed the graph, the scenario before it, whose graph a similar scenario may share. The argument owns it.
    const Scenario* (*withStatedGraph)(const Scenario&) = nullptr;
    // Sets, by node, those that must stay in the cluster throughout. Only the file, the graph and the platform are resolved.
    void (*markPinnedNodes)(const Scenario&, std::vector<bool>&) = nullptr;
};

}  // namespace loom
