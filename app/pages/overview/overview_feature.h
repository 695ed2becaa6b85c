// The scene Throughput: cluster, task graph, timeline and throughput together, with a real run one click away.
#pragma once

#include "app/frame/feature.h"

namespace loom {

Feature overviewFeature();

}  // namespace loom
