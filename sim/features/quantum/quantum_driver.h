// The driver of the system `quantum`.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makeQuantumDriver(SystemRuntime& runtime);

}  // namespace loom
