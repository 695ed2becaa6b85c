// The drivers of the systems that train a model.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makeMegatronDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeDdpDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeParameterServerDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeFederatedDriver(SystemRuntime& runtime);

}  // namespace loom
