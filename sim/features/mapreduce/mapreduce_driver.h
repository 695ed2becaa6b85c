// The driver of the system `mapreduce`.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makeMapReduceDriver(SystemRuntime& runtime);

}  // namespace loom
