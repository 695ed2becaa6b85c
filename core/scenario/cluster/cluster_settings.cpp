#include "core/scenario/cluster/cluster_settings.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <sstream>

#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/import/clusters/recorded_platform.h"
#include "core/model/platform/builders/builder.h"
#include "core/model/platform/computing_nodes.h"
#include "core/model/platform/gpu_cluster.h"
#include "core/model/platform/link_names.h"
#include "core/model/platform/topologies.h"
#include "core/scenario/cluster/adjustable_platform.h"
#include "core/scenario/cluster/measured_cluster.h"
#include "core/scenario/cluster/node_kinds.h"
#include "core/scenario/failures/fault_targets.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

struct SizedBuilder {
    const RegistryEntry* entry;
    Params params;
};

// The builder of an adjustable platform, or nothing if the platform is inline.
std::optional<SizedBuilder> sizedBuilder(const PlatformSource& source) {
    const auto* spec = std::get_if<Spec>(&source);
    if (spec == nullptr) return std::nullopt;
    const Result<const RegistryEntry*> entry = findEntry(platformRegistry(), spec->name, Message("platform"));
    if (!entry) return std::nullopt;
    Result<Params> params = checkParams(*spec, **entry);
    return params ? std::optional(SizedBuilder{*entry, std::move(*params)}) : std::nullopt;
}

// Makes the file's platform adjustable.
ClusterMeasures measuresOf(ScenarioFile& file, const Platform& platform) {
    ClusterMeasures measures{.nodes = static_cast<std::uint32_t>(computingNodeCount(platform)),
                             .bandwidth = routeToNeighbour(platform, 0).bandwidth};
    measures.routesChange = !makeAdjustable(file.platform, file.failures, file.baseFolder, platform);
    for (std::size_t i = 0; i < platform.nodeCount(); ++i)
        if (const NodeInfo& node = platform.node(NodeId(i)); node.cores > measures.cores) {
            measures.cores = node.cores;
            measures.memory = node.memory;
            measures.speed = node.speed;
        }
    if (hasParameter(file.platform, "servers")) {
        const GpuCluster cluster = gpuClusterOf(platform);
        measures.nodeStep = cluster.gpus;
        measures.bandwidth = cluster.gpu.port;
    } else if (const std::optional<SizedBuilder> builder = sizedBuilder(file.platform)) {
        if (hasParameter(file.platform, "nodes"))
            measures.nodeStep = std::max(1u, measures.nodes / static_cast<std::uint32_t>(builder->params.integer("nodes")));
        measures.bandwidth = builder->params.number("bandwidth");
    }
    if (const auto all = ranges::find_if(file.failures.random, isOfEveryNode); all != file.failures.random.end()) {
        measures.mttf = all->meanTimeToFailure;
        measures.mttr = all->meanTimeToRepair;
    }
    return measures;
}

void scaleLinks(PlatformSource& source, double from, double to) {
    const auto scaled = [&](double value) { return value / from * to; };
    if (hasParameter(source, "servers")) {
        std::get<Spec>(source).set("port", exactNumber(to));
        return;
    }
    if (const std::optional<SizedBuilder> builder = sizedBuilder(source)) {
        for (const ParamDef& param : builder->entry->params) {
            const bool link =
                param.type == ParamType::quantity && param.dimension == Dimension::bandwidth && param.name != "gpuBandwidth";
            if (link && builder->params.has(param.name) && builder->params.number(param.name) > 0)
                std::get<Spec>(source).set(param.name, exactNumber(scaled(builder->params.number(param.name))));
        }
        return;
    }
    auto& platform = std::get<InlinePlatform>(source);
    for (double& value : platform.bandwidth) value = scaled(value);
    if (!platform.graph) return;
    for (InlineCable& cable : platform.graph->cables) {
        cable.bandwidth = scaled(cable.bandwidth);
        cable.backBandwidth = scaled(cable.backBandwidth);
    }
}

void scaleSpeeds(PlatformSource& source, double factor) {
    if (hasParameter(source, "servers")) {
        Spec& spec = std::get<Spec>(source);
        const Gpu gpu = gpuClusterOf(spec)->gpu;
        spec.set("speed", exactNumber(gpu.peak16 * factor));
        if (gpu.peak8 > 0) spec.set("speed8", exactNumber(gpu.peak8 * factor));
        return;
    }
    if (const std::optional<SizedBuilder> builder = sizedBuilder(source)) {
        Spec& spec = std::get<Spec>(source);
        spec.set("speed", exactNumber(builder->params.number("speed") * factor));
        const std::string* listed = spec.find("speeds");
        if (listed == nullptr) return;
        std::istringstream each(*listed);
        std::string scaled;
        for (std::string word; std::getline(each, word, ';');)
            if (const Result<double> speed = parseQuantity(word, Dimension::speed))
                scaled += (scaled.empty() ? "" : ";") + exactNumber(*speed * factor);
        spec.set("speeds", scaled);
        return;
    }
    for (InlineNode& node : std::get<InlinePlatform>(source).nodes) {
        node.speed *= factor;
        for (auto& rate : node.rates.byClass) rate.second *= factor;
    }
}

// Extends per-node or per-pair values of `before` nodes to the nodes that copy `origins`.
std::vector<double> valuesOfCopies(const std::vector<double>& values, std::size_t before,
                                   const std::vector<std::size_t>& origins) {
    if (values.size() <= 1) return values;
    std::vector<double> copied;
    for (const std::size_t& from : origins) {
        if (values.size() == before)
            copied.push_back(values[from]);
        else
            for (const std::size_t& to : origins)
                copied.push_back(values[from * before + (from == to && &from != &to ? (to + 1) % before : to)]);
    }
    return copied;
}

// A copy gets the cables of its original. A node that is gone stays as a switch where routes may lead through it.
void cableCopies(InlineLinkGraph& graph, const std::multimap<std::string, std::string>& copies,
                 const std::vector<InlineNode>& gone) {
    std::map<std::string, int> ports;
    for (const InlineCable& cable : graph.cables)
        if (cable.from != cable.to)
            for (const std::string& end : {cable.from, cable.to}) ++ports[end];
    std::set<std::string> leaves;
    for (const InlineNode& node : gone) {
        if (ports[node.id] > 1)
            graph.switches.push_back({node.id, {}});
        else
            leaves.insert(node.id);
    }
    ranges::erase_if(graph.cables,
                     [&](const InlineCable& cable) { return leaves.contains(cable.from) || leaves.contains(cable.to); });
    const std::vector<InlineCable> cables = graph.cables;
    for (const InlineCable& cable : cables)
        for (const auto end : {&InlineCable::from, &InlineCable::to})
            for (auto [copy, last] = copies.equal_range(cable.*end); copy != last; ++copy) {
                const bool loopback = cable.from == cable.to;
                if (loopback && end == &InlineCable::to) break;
                InlineCable& added = graph.cables.emplace_back(cable);
                added.*end = copy->second;
                if (loopback) added.to = copy->second;
                if (!added.id.empty()) added.id += "+" + copy->second;
            }
}

void takeInstanceType(InlineNode& node, const InstanceType& type) {
    if (type.cores == 0) return;
    node.cores = type.cores;
    if (type.memory > 0) node.memory = type.memory;
    node.accelerators.resize(type.gpus > 0 ? 1 : 0, {"gpu", 1, kUsualGpuSpeed});
    if (type.gpus > 0) node.accelerators[0].count = type.gpus;
    node.labels.push_back(type.name);
}

Status resizeListed(InlinePlatform& platform, std::size_t count, const std::vector<AddedNodes>& added) {
    std::vector<std::size_t> computing, origins;
    std::vector<InlineNode> nodes, gone;
    std::set<std::string> names;
    for (std::size_t i = 0; i < platform.nodes.size(); ++i) {
        InlineNode node = platform.nodes[i];
        names.insert(node.id);
        if (node.cores > 0) computing.push_back(i);
        if (node.storage && computing.size() > count) node.cores = 0;
        const bool stays = node.cores == 0 || computing.size() <= count;
        if (stays) origins.push_back(i);
        (stays ? nodes : gone).push_back(std::move(node));
    }
    std::multimap<std::string, std::string> copies;
    std::map<std::string, std::size_t> placeOf;
    for (const AddedNodes& each : added) {
        const auto found = ranges::find(computing, each.like, [&](std::size_t i) { return platform.nodes[i].id; });
        if (found == computing.end()) return failure("%1: no computing node is called '%2'", {kClusterAdd, each.like});
        placeOf[each.like] = *found;
    }
    const std::vector<const AddedNodes*> originals =
        originalsOfAdded(added, added.empty() ? 0 : count - std::min(count, computing.size()));
    std::map<std::size_t, std::size_t> copiesOf;
    for (std::size_t i = computing.size(); i < count; ++i) {
        origins.push_back(added.empty() ? computing[i % computing.size()] : placeOf[originals[i - computing.size()]->like]);
        const InlineNode& original = platform.nodes[origins.back()];
        InlineNode& copy = nodes.emplace_back(original);
        copy.storage = false;
        if (!added.empty()) takeInstanceType(copy, originals[i - computing.size()]->type);
        const std::size_t number = ++copiesOf[origins.back()] + 1;
        while (!names.insert(copy.id).second) copy.id += "_" + std::to_string(number);
        copies.emplace(original.id, copy.id);
    }
    platform.bandwidth = valuesOfCopies(platform.bandwidth, platform.nodes.size(), origins);
    platform.latency = valuesOfCopies(platform.latency, platform.nodes.size(), origins);
    if (platform.graph) cableCopies(*platform.graph, copies, gone);
    platform.nodes = std::move(nodes);
    platform.positions.clear();
    return Done{};
}

// Computing node i takes the stated runtimes of former node i, modulo the former count.
void repeatRuntimes(ScenarioFile& file, const Platform& before, const Platform& after) {
    const std::vector<std::string> old = computingNames(before), now = computingNames(after);
    forEachWorkloadSource(file, [&](WorkloadSource& source, const std::string&) {
        auto* workload = std::get_if<InlineWorkload>(&source);
        if (workload == nullptr) return;
        for (InlineTask& task : workload->tasks) {
            if (task.runtimes.empty()) continue;
            const std::map<std::string, double> stated(task.runtimes.begin(), task.runtimes.end());
            task.runtimes.clear();
            for (std::size_t i = 0; i < now.size(); ++i)
                if (const auto found = stated.find(old[i % old.size()]); found != stated.end())
                    task.runtimes.emplace_back(now[i], found->second);
        }
    });
}

// An added node fails at random like the node it repeats. A crash at a stated time is one event, and stays one.
void repeatFailureRates(std::vector<RandomFailures>& rules, const Platform& before, const Platform& after) {
    std::multimap<std::string, RandomFailures> byNode;
    for (const RandomFailures& rule : rules)
        if (rule.nodes != "*" && rule.scope == FaultScope::node) byNode.emplace(rule.nodes, rule);
    if (byNode.empty()) return;
    const std::vector<std::string> old = computingNames(before), now = computingNames(after);
    for (std::size_t i = old.size(); i < now.size(); ++i)
        for (auto [rule, last] = byNode.equal_range(old[i % old.size()]); rule != last && !byNode.contains(now[i]); ++rule)
            rules.emplace_back(rule->second).nodes = now[i];
}

// Updates references to nodes and links after the platform has changed.
Status fitToPlatform(ScenarioFile& file, const Platform& before) {
    auto* listed = std::get_if<InlinePlatform>(&file.platform);
    std::vector<InlineLinkProfiles> profiles;
    if (listed != nullptr) profiles.swap(listed->profiles);
    const Result<Platform> after = resolvePlatform(file.platform, file.baseFolder, file.seed);
    if (!after) return after.error();
    repeatRuntimes(file, before, *after);
    FailurePlan& plan = file.failures;
    repeatFailureRates(plan.random, before, *after);
    keepFailuresOfNodesOn(plan, *after);
    if (plan.cuts.empty() && plan.randomCuts.empty() && profiles.empty()) return Done{};
    const LinkNames links(*after);
    const auto noLink = [&](const std::string& name) { return name != "*" && !links.find(name).valid(); };
    FaultTargets targets(plan, *after);
    ranges::erase_if(plan.cuts, [&](const LinkCut& each) { return !targets.links(each.link); });
    ranges::erase_if(plan.randomCuts, [&](const RandomCuts& each) { return !targets.links(each.links); });
    ranges::erase_if(profiles, [&](const InlineLinkProfiles& each) { return noLink(each.link); });
    if (listed != nullptr) listed->profiles = std::move(profiles);
    return Done{};
}

Status resizePlatform(PlatformSource& source, double nodes, std::uint32_t step, std::size_t places,
                      const std::vector<AddedNodes>& added) {
    auto* listed = std::get_if<InlinePlatform>(&source);
    const std::size_t most = listed != nullptr && !listed->star && !listed->graph ? kMostFullNodes : kMostNodes;
    if (nodes < 1 || nodes > static_cast<double>(most) || nodes != std::floor(nodes))
        return failure("the number of nodes must be a whole number from 1 to %1", {most});
    const auto count = static_cast<std::size_t>(nodes);
    if (count % step != 0) return failure("the number of nodes of this platform must be a multiple of %1", {step});
    if (listed != nullptr) return resizeListed(*listed, count, added);
    if (!added.empty()) return failure("%1 needs a platform that lists its nodes, such as a file of sinfo", {kClusterAdd});
    if (const auto resize = findPlatformBuilder(std::get<Spec>(source).name)->resize)
        resize(std::get<Spec>(source), sizedBuilder(source)->params, count);
    else if (hasParameter(source, "used"))
        useNodesOfShape(std::get<Spec>(source), sizedBuilder(source)->params, places, count);
    else
        std::get<Spec>(source).set(hasParameter(source, "servers") ? "servers" : "nodes", std::to_string(count / step));
    return Done{};
}

void setNodeSize(PlatformSource& source, std::optional<double> cores, std::optional<double> memory) {
    if (auto* builder = std::get_if<Spec>(&source)) {
        if (cores) builder->set("cores", formatNumber(*cores));
        if (memory) builder->set("memory", exactNumber(*memory));
        return;
    }
    for (InlineNode& node : std::get<InlinePlatform>(source).nodes) {
        if (node.cores == 0 || node.person) continue;
        node.cores = static_cast<std::uint32_t>(cores.value_or(node.cores));
        node.memory = memory.value_or(node.memory);
    }
}

void setFailureRate(std::vector<RandomFailures>& rules, std::optional<double> mttf, std::optional<double> mttr) {
    auto all = ranges::find_if(rules, isOfEveryNode);
    if (all == rules.end()) all = rules.emplace(all);
    all->meanTimeToFailure = mttf.value_or(all->meanTimeToFailure);
    all->meanTimeToRepair = mttr.value_or(all->meanTimeToRepair);
    if (all->meanTimeToFailure == 0) rules.erase(all);
}

}  // namespace

Result<MeasuredCluster> MeasuredCluster::of(const ScenarioFile& file, Result<Platform> platform) {
    if (!platform) return platform.error();
    ScenarioFile part;
    part.platform = file.platform;
    part.failures = file.failures;
    part.baseFolder = file.baseFolder;
    const ClusterMeasures measures = measuresOf(part, *platform);
    return MeasuredCluster{std::move(*platform), measures, std::move(part.platform), std::move(part.failures.cuts),
                           std::move(part.failures.randomCuts)};
}

bool haveSameCluster(const ScenarioFile& a, const ScenarioFile& b) {
    return a.platform == b.platform && a.baseFolder == b.baseFolder && a.seed == b.seed && a.failures.cuts == b.failures.cuts &&
           a.failures.randomCuts == b.failures.randomCuts;
}

Result<ClusterMeasures> measureCluster(ScenarioFile file) {
    const Result<Platform> platform = resolvePlatform(file.platform, file.baseFolder, file.seed);
    if (!platform) return platform.error();
    return measuresOf(file, *platform);
}

bool isClusterSetting(const Setting& setting) { return setting.path.starts_with("cluster."); }

Status applyClusterSettings(ScenarioFile& file, std::span<const Setting> settings, const MeasuredCluster* given) {
    const std::vector<std::string> paths{kClusterNodes, kClusterBandwidth, kClusterMttf, kClusterMttr,
                                         kClusterCores, kClusterMemory,    kClusterSpeed};
    constexpr Dimension kDimensions[]{Dimension::number, Dimension::bandwidth, Dimension::time, Dimension::time,
                                      Dimension::number, Dimension::memory,    Dimension::speed};
    std::optional<double> values[7];
    std::vector<AddedNodes> added;
    for (const Setting& setting : settings) {
        if (!isClusterSetting(setting)) continue;
        if (setting.path == kClusterAdd) {
            Result<std::vector<AddedNodes>> list = parseAddedNodes(setting.value);
            if (!list) return list.error();
            added = std::move(*list);
            continue;
        }
        const auto known = ranges::find(paths, setting.path);
        if (known == paths.end()) return failure(unknownWord(Message("path"), setting.path, paths));
        const Result<double> value = parseQuantity(setting.value, kDimensions[known - paths.begin()]);
        if (!value) return value.error();
        values[known - paths.begin()] = *value;
    }
    const auto& [nodes, bandwidth, mttf, mttr, cores, memory, speed] = values;
    if (!added.empty() && !nodes)
        return failure("%1 says which nodes are added; cluster.nodes says how many there are then", {kClusterAdd});
    if (mttf || mttr) setFailureRate(file.failures.random, mttf, mttr);
    if (!nodes && !bandwidth && !cores && !memory && !speed) return Done{};
    if (cores && (*cores < 1 || *cores > kMaxClusterCores || *cores != std::floor(*cores)))
        return failure("the number of cores must be a whole number from 1 to %1", {formatNumber(kMaxClusterCores)});
    if (bandwidth == 0.0) return failure("the bandwidth must be positive");
    if (speed == 0.0) return failure("the speed must be positive");
    std::optional<MeasuredCluster> own;
    if (given == nullptr) {
        Result<MeasuredCluster> read = MeasuredCluster::of(file, resolvePlatform(file.platform, file.baseFolder, file.seed));
        if (!read) return read.error();
        given = &own.emplace(std::move(*read));
    }
    const Platform& before = given->platform;
    const ClusterMeasures& measures = given->measures;
    file.platform = given->adjustable;
    file.failures.cuts = given->cuts;
    file.failures.randomCuts = given->randomCuts;
    const bool ofGpus = hasParameter(file.platform, "servers");
    if (ofGpus && cores > 1.0) return failure("a node of a gpu-cluster is one GPU, and has one core");
    if (speed) scaleSpeeds(file.platform, *speed / measures.speed);
    setNodeSize(file.platform, ofGpus ? std::nullopt : cores, memory);
    if (bandwidth) scaleLinks(file.platform, measures.bandwidth, *bandwidth);
    if (nodes)
        if (Status resized = resizePlatform(file.platform, *nodes, measures.nodeStep, before.nodeCount(), added); !resized)
            return resized;
    return fitToPlatform(file, before);
}

}  // namespace loom
