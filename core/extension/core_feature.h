// What a feature adds to core. Its row is NAMECoreFeature() in core/features/NAME/NAME_feature.cpp. Any hook may be null, and is
// called from any thread.
#pragma once

#include "core/extension/registry_hooks.h"
#include "core/extension/result_hooks.h"
#include "core/extension/rows.h"
#include "core/extension/scenario_hooks.h"
#include "core/extension/trace_hooks.h"

namespace loom {

struct CoreFeature : RegistryHooks, ScenarioHooks, TraceHooks, ResultHooks {};

RowMakers<CoreFeature> linkedCoreFeatures();
std::span<const CoreFeature> coreFeatures();

}  // namespace loom
