// The builders of clusters that long links join.
#pragma once

#include "core/model/platform/builders/builder.h"

namespace loom {

PlatformBuilder dumbbellBuilder();
PlatformBuilder wanBuilder();

}  // namespace loom
