// The driver of the system `mpi`.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makeMpiDriver(SystemRuntime& runtime);

}  // namespace loom
