// The driver of the system `spark`.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makeSparkDriver(SystemRuntime& runtime);

}  // namespace loom
