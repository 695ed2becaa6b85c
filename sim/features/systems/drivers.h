// The driver of each system. The runtime must outlive it.
#pragma once

#include <memory>

#include "sim/features/systems/system_driver.h"

namespace loom {

std::unique_ptr<SystemDriver> makeFederatedDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeCrowdDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeQuantumDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeDaskDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeDdpDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeParameterServerDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeMapReduceDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeMegatronDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeMpiDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makePregelDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeRayDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeServingDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeSparkDriver(SystemRuntime& runtime);
std::unique_ptr<SystemDriver> makeStreamingDriver(SystemRuntime& runtime);

}  // namespace loom
