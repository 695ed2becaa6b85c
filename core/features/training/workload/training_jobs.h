// The generators of training jobs.
#pragma once

#include "core/workloads/generator.h"

namespace loom {

std::vector<Generator> trainingGenerators();

}  // namespace loom
