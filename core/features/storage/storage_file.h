// Declares and resolves the key "storage".
#pragma once

#include <vector>

#include "core/features/storage/storage.h"
#include "core/scenario/scenario.h"

namespace loom {

class Fields;
struct StorageLayout;

// Limits where files may lie, before their blocks are placed. An earlier step may leave one in Scenario::features.
using RestrictStoredFiles = Status (*)(Scenario&, StorageLayout&);

void describeStorage(Fields& f, Storage& storage);
// The graph, the platform and the autoscaler must have been resolved.
Status resolveStorage(Scenario& scenario);
// Sets, by node, the name servers and the nodes that "on" names.
void markStoreNodes(const Scenario& scenario, std::vector<bool>& pinned);
void warnOfUnusedStoreParameters(Scenario& scenario);

}  // namespace loom
