// The driver of the system `serving`.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makeServingDriver(SystemRuntime& runtime);

}  // namespace loom
