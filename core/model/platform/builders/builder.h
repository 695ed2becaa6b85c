// One row of the platform registry: what a builder is called, its parameters, and what makes the platform.
#pragma once

#include "core/base/spec.h"
#include "core/model/platform/platform_draft.h"
#include "core/model/platform/zones/zones.h"

namespace loom {

struct PlatformBuilder {
    RegistryEntry entry;
    // `description` is the text form; errors name the parameter.
    Result<Platform> (*build)(const Params& params, std::uint64_t seed, std::string description);
    // Changes `spec` to give so many computing nodes. Only a builder without a parameter for that number needs it.
    void (*resize)(Spec& spec, const Params& params, std::size_t nodes) = nullptr;
    bool sharesLinks = false;  // the network model defaults to max-min
};

// Null for an unknown name.
const PlatformBuilder* findPlatformBuilder(const std::string& name);

// Each in a file of its own; registry.cpp lists them.
PlatformBuilder starBuilder();
PlatformBuilder twoTierBuilder();
PlatformBuilder fullBuilder();
PlatformBuilder gpuClusterBuilder();

}  // namespace loom
