// How the driver of a system takes part in a run.
#pragma once

#include <memory>
#include <string_view>

#include "core/base/function.h"
#include "sim/extension/run_part.h"
#include "sim/features/systems/system_driver.h"

namespace loom {

// Runs the scenarios whose system is called `name`, in a SystemRuntime that outlives the driver. The name must outlive the maker.
PartMaker systemPart(std::string_view name, Function<std::unique_ptr<SystemDriver>(SystemRuntime&)> driver);

}  // namespace loom
