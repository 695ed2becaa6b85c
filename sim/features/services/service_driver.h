// The driver of the system `service`.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makeServiceDriver(SystemRuntime& runtime);

}  // namespace loom
