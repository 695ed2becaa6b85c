// The driver of the system `streaming`.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makeStreamingDriver(SystemRuntime& runtime);

}  // namespace loom
