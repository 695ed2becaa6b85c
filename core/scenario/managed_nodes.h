// Selections of nodes, and which nodes count as servers when a cluster is resized.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

// The computing nodes, ascending, that any word of `words` names: "*", a name, a label, a group, or "FIRST..LAST" in the order of
// the platform. Refuses a word that names none.
Result<std::vector<NodeId>> selectNodes(const std::string& words, const Platform& platform);

// The selections that ScenarioHooks::addClients gives.
std::vector<std::string> namedClients(const ScenarioFile& file);
// By node, whether it is a client and no server: it is of the tier "device", or among namedClients().
std::vector<bool> clientNodes(const Platform& platform, const ScenarioFile& file);
// The same for a scenario. A run that 1.8.0 saved has no clients.
std::vector<bool> clientNodes(const Scenario& scenario);
// The size of the cluster: its computing nodes without the clients, or the clients if there is nothing else.
std::uint32_t serverCount(const Scenario& scenario);

// The nodes of each replica of the scenario's service; empty without one. To an autoscaler, a replica is its first node.
std::span<const std::vector<NodeId>> replicasOf(const Scenario& scenario);
// By node, whether autoscalers ignore it, because there are replicas and it is not the first node of one.
std::vector<bool> nodesHiddenByReplicas(const Scenario& scenario);

}  // namespace loom
