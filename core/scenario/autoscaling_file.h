// Reads, writes and resolves the keys "autoscaler" and "failures.spot".
#pragma once

#include <string>
#include <vector>

#include "core/scenario/object_reader.h"
#include "core/scenario/scenario.h"

namespace loom {

namespace keys {
extern const Keys autoscaler;
}

void readAutoscaling(ObjectReader& scenario, Autoscaling& out);
void putAutoscaling(Json& scenario, const Autoscaling& autoscaling);
Result<SpotReclaims> readSpotReclaims(const Json& value, const std::string& path);
Json spotReclaimsJson(const SpotReclaims& spot);
std::vector<KeyTable> autoscalingKeyTables();
// Graph and platform are built.
Status resolveAutoscaling(Scenario& scenario);

}  // namespace loom
