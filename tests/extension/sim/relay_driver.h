// The driver of the toy system.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makeRelayDriver(SystemRuntime& runtime);

}  // namespace loom
