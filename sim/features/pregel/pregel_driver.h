// The driver of the system `pregel`.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makePregelDriver(SystemRuntime& runtime);

}  // namespace loom
