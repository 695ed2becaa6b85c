// The privacy rules of a scenario, resolved: which nodes may hold each data object and run each task.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

// What several rules allow together.
struct Restriction {
    std::vector<std::uint32_t> rules;  // ascending indices into Privacy::rules
    std::vector<bool> nodes;           // by node: it lies in a region of each rule
    bool enclave = false;
};

// Immutable once derived. Tasks and objects are those of Scenario::graph.
struct Residency {
    ScenarioPtr unrestricted;               // file, platform and graphs before the rules narrowed the tasks' nodes
    std::vector<Restriction> restrictions;  // distinct; the first has no rules
    // Indices into `restrictions`, by data object, by task and by entry of "storage.files".
    std::vector<std::uint32_t> ofData, ofTask, ofListedFile;
    std::vector<bool> hasEnclave;  // by node

    [[nodiscard]] const Restriction& restrictionOf(DataId data) const { return restrictions[ofData[data.index()]]; }
    [[nodiscard]] const Restriction& restrictionOf(TaskId task) const { return restrictions[ofTask[task.index()]]; }
    [[nodiscard]] bool isRestricted(DataId data) const { return ofData[data.index()] != 0; }
    [[nodiscard]] bool mayHold(DataId data, NodeId node) const { return restrictionOf(data).nodes[node.index()]; }
    [[nodiscard]] bool mayProcess(const Restriction& restriction, NodeId node) const {
        return restriction.nodes[node.index()] && (!restriction.enclave || hasEnclave[node.index()]);
    }
    // Whether some rule keeps its data off the node.
    [[nodiscard]] bool excludes(NodeId node) const;
    // "eu or ch, and also alpha"
    [[nodiscard]] Message regionsText(const Restriction& restriction) const;
};

// Fails where a pattern or a region names nothing, because a misspelt rule would protect nothing.
Result<Residency> deriveResidency(const Scenario& scenario);

// "file 'reads'", or its producer where it has no name.
Message restrictedDataText(const TaskGraph& graph, DataId data);

// '*' stands for any text. A pattern may leave out what stands before a '/' of the name, such as its workload.
bool matchesNamePattern(std::string_view name, std::string_view pattern);
// The same for the task's name or kind.
bool matchesTaskPattern(const TaskGraph& graph, TaskId task, std::string_view pattern);

}  // namespace loom
