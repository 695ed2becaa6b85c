// The builders of the cluster topologies that SimGrid's platform files also have.
#pragma once

#include "core/model/platform/builders/builder.h"

namespace loom {

PlatformBuilder clusterBuilder();
PlatformBuilder leafSpineBuilder();
PlatformBuilder fatTreeBuilder();
PlatformBuilder torusBuilder();
PlatformBuilder dragonflyBuilder();

}  // namespace loom
