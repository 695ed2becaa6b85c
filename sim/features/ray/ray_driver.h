// The driver of the system `ray`.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makeRayDriver(SystemRuntime& runtime);

}  // namespace loom
