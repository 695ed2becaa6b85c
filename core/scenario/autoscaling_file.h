// Reads, writes and resolves the key "autoscaler".
#pragma once

#include <vector>

#include "core/scenario/object_reader.h"
#include "core/scenario/scenario.h"

namespace loom {

void readAutoscaling(ObjectReader& scenario, Autoscaling& out);
void putAutoscaling(Json& scenario, const Autoscaling& autoscaling);
std::vector<KeyTable> autoscalingKeyTables();
// Graph and platform are built.
Status resolveAutoscaling(Scenario& scenario);

}  // namespace loom
