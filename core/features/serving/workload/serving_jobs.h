// The generators of serving jobs.
#pragma once

#include "core/workloads/generator.h"

namespace loom {

std::vector<Generator> servingGenerators();

}  // namespace loom
