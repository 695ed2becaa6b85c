// The edits with which a scenario is shrunk. An edited file may be invalid; it is then simply no counterexample.
#pragma once

#include "core/results/trace/run.h"

namespace loom {

// Things of a scenario that can be left out one by one.
struct RemovableParts {
    std::size_t (*count)(const Scenario&);
    // Leaves out those from `begin` to before `end`.
    ScenarioFile (*without)(const Scenario&, std::size_t begin, std::size_t end);
};
extern const RemovableParts kRemovableFaults, kRemovableInputs, kRemovableNodes;

// Leaves out the nodes and what refers to them. Later nodes take over their names, so that the platform only loses its last.
ScenarioFile withoutNodes(const Scenario& scenario, std::span<const NodeId> nodes);
// The run's scenario with the clients' random operations written out as inputs. If the probes are written out too,
// the clients demand neither progress nor availability.
ScenarioFile withListedOperations(const Run& run, bool withProbes = false);
// The inputs come at whole milliseconds.
ScenarioFile withRoundedInputs(ScenarioFile file);

// Each of these files has one change. The boldest changes come first.
std::vector<ScenarioFile> withLowerSizes(const Scenario& scenario);
std::vector<ScenarioFile> withNarrowerFaults(const Scenario& scenario);

// The entries of the keys "failures" and "clocks".
std::size_t faultCountOf(const Scenario& scenario);

}  // namespace loom
