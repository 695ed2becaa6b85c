// The driver of the system `dask`.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makeDaskDriver(SystemRuntime& runtime);

}  // namespace loom
