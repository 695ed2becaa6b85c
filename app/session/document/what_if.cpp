#include "app/session/document/what_if.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/model/platform/location.h"
#include "core/scenario/cluster/adjustable_platform.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/cluster/measured_cluster.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/sites/sites.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

constexpr std::uint32_t kMostNodes = 256;

const RegistryEntry* platformEntry(const Spec& spec) {
    const Result<const RegistryEntry*> entry = findEntry(platformRegistry(), spec.name, Message("platform"));
    return entry ? *entry : nullptr;
}

const ParamDef* findParam(const RegistryEntry* entry, std::string_view name) {
    if (entry == nullptr) return nullptr;
    for (const ParamDef& param : entry->params) {
        if (param.name == name) return &param;
    }
    return nullptr;
}

// The value of a parameter as written or by default, in SI base units.
double paramValue(const Spec& spec, const ParamDef& param) {
    const std::string* written = spec.find(param.name);
    const Result<double> value = parseQuantity(written != nullptr ? *written : param.defaultValue, param.dimension);
    return value ? *value : 0;
}

void scaleParam(Spec& spec, const ParamDef& param, double factor) {
    const double value = paramValue(spec, param);
    if (value <= 0 || !std::isfinite(value)) return;
    spec.set(param.name, exactNumber(value * factor));
}

std::size_t computingNodes(const InlinePlatform& platform) {
    return static_cast<std::size_t>(
        ranges::count_if(platform.nodes, [](const InlineNode& node) { return node.cores > 0; }));
}

bool listsClients(const ScenarioFile& file) {
    const auto* listed = std::get_if<InlinePlatform>(&file.platform);
    const auto isDevice = [](const InlineNode& node) {
        return locationOf({.name = node.id, .group = node.group, .labels = node.labels}).tier == NodeTier::device;
    };
    return !namedClients(file).empty() || (listed != nullptr && ranges::any_of(listed->nodes, isDevice));
}

bool allTasksInline(const ScenarioFile& file) {
    return !hasWorkloadSource<Spec>(file) && !hasWorkloadSource<FileReference>(file) && !hasWorkloadSource<DescribedJob>(file);
}

std::uint32_t mostOfferedNodes(std::uint32_t nodes) { return std::max(nodes, std::min(kMostNodes, std::max(4 * nodes, 16u))); }

// A builder's `count` is its parameter: the nodes of one rack. The run reports a platform that cannot be built.
void applyNodes(ScenarioFile& file, std::uint64_t count) {
    if (!std::holds_alternative<InlinePlatform>(file.platform) && !hasParameter(file.platform, "nodes")) return;
    const Result<MeasuredCluster> cluster = MeasuredCluster::of(file, resolvePlatform(file.platform, file.baseFolder, file.seed));
    if (!cluster) return;
    const Setting size{kClusterNodes, std::to_string(count * cluster->measures.nodeStep)};
    static_cast<void>(applyClusterSettings(file, settingsOfSize(file, *cluster, size), &*cluster));
}

void applyBandwidth(ScenarioFile& file, double factor) {
    if (auto* spec = std::get_if<Spec>(&file.platform)) {
        const RegistryEntry* entry = platformEntry(*spec);
        if (entry == nullptr) return;
        for (const ParamDef& param : entry->params) {
            if (param.name == "gpuMemoryBandwidth") continue;  // no link
            if (param.dimension == Dimension::bandwidth && param.type == ParamType::quantity) scaleParam(*spec, param, factor);
        }
    } else if (auto* platform = std::get_if<InlinePlatform>(&file.platform)) {
        for (double& value : platform->bandwidth) value *= factor;
        if (!platform->graph) return;
        for (InlineCable& cable : platform->graph->cables) {
            cable.bandwidth *= factor;
            cable.backBandwidth *= factor;
        }
    }
}

void slowProcessor(double& speed, ProcessorRates& rates, double factor) {
    speed /= factor;
    rates.memoryBandwidth /= factor;
    for (auto& rate : rates.byClass) rate.second /= factor;
}

void applyCost(ScenarioFile& file, double factor) {
    const bool byWork = allTasksInline(file);
    forEachInlineTask(file, [&](InlineTask& task) {
        if (byWork) task.work *= factor;
        for (auto& runtime : task.runtimes) runtime.second *= factor;  // speeds do not reach these
    });
    if (byWork) return;
    if (auto* spec = std::get_if<Spec>(&file.platform)) {
        if (const ParamDef* speed = findParam(platformEntry(*spec), "speed")) scaleParam(*spec, *speed, 1 / factor);
    } else if (auto* platform = std::get_if<InlinePlatform>(&file.platform)) {
        for (InlineNode& node : platform->nodes) {
            slowProcessor(node.speed, node.rates, factor);
            for (AcceleratorInfo& device : node.accelerators) slowProcessor(device.speed, device.rates, factor);
        }
    }
}

}  // namespace

WhatIfLimits whatIfLimits(const ScenarioFile& file) {
    using Why = WhatIfLimits::Why;
    WhatIfLimits limits;
    if (const auto* spec = std::get_if<Spec>(&file.platform)) {
        const RegistryEntry* entry = platformEntry(*spec);
        const ParamDef* nodes = findParam(entry, "nodes");
        limits.nodes = nodes != nullptr ? static_cast<std::uint32_t>(std::clamp(paramValue(*spec, *nodes), 1.0, 1e9)) : 1;
        limits.maxNodes = mostOfferedNodes(limits.nodes);
        limits.perRack = findParam(entry, "racks") != nullptr;
        if (nodes == nullptr) limits.nodesWhy = Why::noNodesParameter;
        const bool bandwidth = entry != nullptr && ranges::any_of(entry->params, [](const ParamDef& p) {
                                   return p.dimension == Dimension::bandwidth && p.type == ParamType::quantity;
                               });
        if (!bandwidth) limits.bandwidthWhy = Why::noBandwidth;
        if (findParam(entry, "speed") == nullptr && !allTasksInline(file)) {
            limits.costWhy = Why::platformFile;
        }
    } else if (const auto* platform = std::get_if<InlinePlatform>(&file.platform)) {
        limits.nodes = static_cast<std::uint32_t>(std::max<std::size_t>(1, computingNodes(*platform)));
        limits.maxNodes = mostOfferedNodes(limits.nodes);
    } else if (std::holds_alternative<SitePlatform>(file.platform)) {
        limits.nodesWhy = Why::noNodesParameter;
    } else {
        limits.nodesWhy = limits.bandwidthWhy = Why::platformFile;
        if (!allTasksInline(file)) limits.costWhy = Why::platformFile;
    }
    if (limits.nodesWhy == Why::works && listsClients(file))
        if (const Result<ClusterMeasures> cluster = measureCluster(file)) {
            limits.nodes = cluster->nodes / cluster->nodeStep;
            limits.perRack = cluster->nodeStep > 1;
        }
    return limits;
}

ScenarioFile applyWhatIf(const ScenarioFile& file, const WhatIf& whatIf) {
    ScenarioFile changed = file;
    if (whatIf.nodes) applyNodes(changed, *whatIf.nodes);
    if (const auto* sites = std::get_if<SitePlatform>(&file.platform); sites != nullptr && (whatIf.bandwidthFactor != 1 || whatIf.costFactor != 1))
        if (Result<InlinePlatform> listed = expandSites(*sites)) changed.platform = std::move(*listed);
    if (whatIf.bandwidthFactor != 1) applyBandwidth(changed, whatIf.bandwidthFactor);
    if (whatIf.costFactor != 1) applyCost(changed, whatIf.costFactor);
    if (whatIf.meanTimeToFailure > 0) {
        changed.failures.random.push_back({"*", whatIf.meanTimeToFailure, whatIf.meanTimeToFailure / 10});
    }
    return changed;
}

}  // namespace loom
