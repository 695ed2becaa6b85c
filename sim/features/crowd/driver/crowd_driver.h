// The driver of the system `crowd`.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makeCrowdDriver(SystemRuntime& runtime);

}  // namespace loom
