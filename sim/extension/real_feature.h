// What a feature adds to real runs. Its row is NAMERealFeature() in sim/features/NAME/real/NAME_feature.cpp. The library and the
// Python module have no such rows.
#pragma once

#include "core/extension/rows.h"

namespace loom {

struct RealSystem;
struct Scenario;

struct RealFeature {
    // How the scenario's system runs for real; null if it is not the feature's. Not asked without a system.
    const RealSystem* (*system)(const Scenario&) = nullptr;
};

RowMakers<RealFeature> linkedRealFeatures();

}  // namespace loom
