// The generator of quantum jobs, and the builder of their platform.
#pragma once

#include "core/model/platform/builders/builder.h"
#include "core/workloads/generator.h"

namespace loom {

Generator variationalGenerator();

PlatformBuilder quantumBuilder();

}  // namespace loom
