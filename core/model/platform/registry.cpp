// The table of platform builders.
#include "core/base/ranges.h"
#include "core/base/unused_params.h"
#include "core/extension/core_feature.h"
#include "core/model/platform/builders/builder.h"

namespace loom {

namespace {

const std::vector<PlatformBuilder>& builders() {
    static const std::vector<PlatformBuilder> table = collectItems(coreFeatures(), &CoreFeature::addPlatformBuilders, {starBuilder(), twoTierBuilder(), fullBuilder(), gpuClusterBuilder()}, [](const PlatformBuilder& row) { return row.entry.name; });
    return table;
}

// Of the parameters that several builders share: each with the one that switches its part of the platform on.
constexpr std::pair<const char*, const char*> kNeededPlatformParams[]{
    {"spread", "heterogeneity"}, {"diskPenalty", "disk"}, {"storageBandwidth", "storage"}, {"loopbackLatency", "loopback"},
    {"backboneLatency", "backboneBandwidth"}, {"backboneSharing", "backboneBandwidth"},
    {"gpuSpeed", "gpus"}, {"gpuBandwidth", "gpus"}, {"gpuSetup", "gpus"}, {"gpuStreams", "gpus"}, {"gpuMemory", "gpus"},
    {"gpuMemoryBandwidth", "gpus"}, {"gpuLaunch", "gpus"}};

void warnOfLoneParams(const RegistryEntry& entry, const Params& params, Platform& platform) {
    const Params defaults = *checkParams({entry.name, {}}, entry);
    const auto isDefault = [&](const char* name) {
        return ranges::find(entry.params, name, &ParamDef::name)->type == ParamType::boolean
                   ? params.boolean(name) == defaults.boolean(name)
                   : params.number(name) == defaults.number(name);
    };
    Messages warnings = platform.warnings();
    for (const auto& [name, needed] : kNeededPlatformParams)
        if (defaults.has(name) && defaults.has(needed) && !isDefault(name) && isDefault(needed))
            warnOfUnusedParams(params, {name}, needed, warnings);
    if (params.isGiven("speeds") && !params.text("speeds").empty() && !isDefault("speed"))
        warnings.push_back(Message("`%1` has no effect with %2=%3", {"speed", "speeds", params.text("speeds")})
                               .tagged(MessageTag::unusedSetting));
    platform.setWarnings(std::move(warnings));
}

}  // namespace

const std::vector<RegistryEntry>& platformRegistry() {
    static const std::vector<RegistryEntry> table = [] {
        std::vector<RegistryEntry> entries;
        for (const PlatformBuilder& builder : builders()) entries.push_back(builder.entry);
        return entries;
    }();
    return table;
}

const PlatformBuilder* findPlatformBuilder(const std::string& name) {
    const Result<const RegistryEntry*> entry = findEntry(platformRegistry(), name, Message("platform"));
    return entry ? &builders()[static_cast<std::size_t>(*entry - platformRegistry().data())] : nullptr;
}

Result<Platform> buildPlatform(const Spec& spec, std::uint64_t seed) {
    const Result<const RegistryEntry*> entry = findEntry(platformRegistry(), spec.name, Message("platform"));
    if (!entry) return entry.error();
    const Result<Params> params = checkParams(spec, **entry);
    if (!params) return params.error();
    const auto index = static_cast<std::size_t>(*entry - platformRegistry().data());
    Result<Platform> platform = builders()[index].build(*params, seed, spec.text());
    if (platform) warnOfLoneParams(**entry, *params, *platform);
    return platform;
}

}  // namespace loom
