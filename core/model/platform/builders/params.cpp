#include "core/model/platform/builders/params.h"

#include <algorithm>

#include "core/base/rng.h"
#include "core/io/archive/run_schema.h"
#include "core/model/platform/topologies.h"

namespace loom {

namespace {

constexpr double kFastest = 1e24;     // flop/s
constexpr double kWidest = 1e18;      // B/s
constexpr double kLongest = 1e6;      // s of latency
constexpr double kMostMemory = 1e18;  // B

}  // namespace

ParamDefs operator+(ParamDefs a, const ParamDefs& b) {
    a.insert(a.end(), b.begin(), b.end());
    return a;
}

ParamDef bandwidthParam(std::string_view name, std::string_view value, std::string_view help, double low) {
    return quantityParam(name, value, Dimension::bandwidth, low, kWidest, help);
}

ParamDef latencyParam(std::string_view name, std::string_view value, std::string_view help) {
    return quantityParam(name, value, Dimension::time, 0, kLongest, help);
}

ParamDef speedParam(std::string_view name, std::string_view value, std::string_view help) {
    return quantityParam(name, value, Dimension::speed, 1e-6, kFastest, help);
}

ParamDefs nodeParams(StorageNode storage) {
    ParamDefs params{
        integerParam("cores", "1", 1, 1e6, "cores (slots) of a node"),
        speedParam("speed", "1Gf", "speed of one core, flop/s"),
        textParam("speeds", "", "speeds of the nodes in order, separated by ';' and repeated as needed; replaces speed"),
        choiceParam("heterogeneity", "none", {"none", "uniform", "log-normal"},
                    "how speeds vary around speed, drawn from the seed"),
        numberParam("spread", "0.3", 0, 0.99, "uniform: speed times 1 - spread to 1 + spread; log-normal: sigma"),
        quantityParam("memory", "0", Dimension::memory, 0, kMostMemory, "memory of a node, B; 0 = unlimited"),
        bandwidthParam("disk", "0", "bandwidth of a node's disk, reading and writing each, B/s; 0 = no disk", 0).since(kWithSystems),
        numberParam("diskPenalty", "0", 0, 1e3, "n accesses at once get disk / (1 + diskPenalty (n - 1)) together").since(kWithSystems),
        integerParam("gpus", "0", 0, 1e4, "accelerators of kind gpu on a node"),
        speedParam("gpuSpeed", "10Tf", "speed of one gpu, flop/s"),
        bandwidthParam("gpuBandwidth", "0", "bandwidth between a node and one gpu, B/s; 0 = copies are free", 0),
        quantityParam("gpuSetup", "0", Dimension::time, 0, kLongest, "time a gpu needs before it runs another kind of task, s"),
        integerParam("gpuStreams", "1", 1, 128, "tasks that a gpu holds at once; their copies overlap with a kernel").since(kWithSites),
        quantityParam("gpuMemory", "0", Dimension::memory, 0, kMostMemory, "memory of one gpu, B; 0 = unlimited").since(kWithSites),
        bandwidthParam("gpuMemoryBandwidth", "0", "bandwidth of a gpu's memory, B/s; 0 = no limit", 0).since(kWithSites),
        quantityParam("gpuLaunch", "0", Dimension::time, 0, kLongest, "time to launch a kernel on a gpu, s").since(kWithSites),
    };
    if (storage == StorageNode::none) return params;
    params.push_back({"storage", ParamType::boolean, "false", "a storage node that holds the workflow's inputs", 0, 0, {},
                      Dimension::number});
    params.push_back(
        bandwidthParam("storageBandwidth", "0", "bandwidth of the storage node's link, B/s; 0 = as the nodes'", 0));
    return params;
}

ParamDefs portParams() {
    return {bandwidthParam("bandwidth", "10Gbps", "bandwidth of a node's link, each direction, B/s"),
            latencyParam("latency", "50us", "latency of a node's link, s; a route crosses two")};
}

ParamDefs linkParams() {
    return {choiceParam("sharing", "split-duplex", {"split-duplex", "shared", "fatpipe"},
                        "split-duplex: directions apart; shared: both directions share; fatpipe: every flow gets all"),
            bandwidthParam("loopback", "0", "bandwidth of a node to itself, B/s; 0 = copies on a node cost nothing", 0),
            latencyParam("loopbackLatency", "0", "latency of a node to itself, s"),
            bandwidthParam("limiter", "0", "bandwidth that a node or switch passes both ways together, B/s; 0 = no limit", 0)};
}

Result<std::vector<double>> quantityList(const Params& params, const std::string& name, Dimension dimension, double low,
                                         double high) {
    const std::string& text = params.text(name);
    std::vector<double> values;
    for (std::size_t at = 0; !text.empty() && at <= text.size();) {
        const std::size_t end = std::min(text.find(';', at), text.size());
        const Result<double> value = parseQuantity(text.substr(at, end - at), dimension);
        if (!value) return failure("parameter '%1': %2", {name, value.error().cause});
        if (*value < low || *value > high)
            return failure("parameter '%1' must hold values from %2 to %3",
                           {name, formatQuantity(low, dimension), formatQuantity(high, dimension)});
        values.push_back(*value);
        at = end + 1;
    }
    return values;
}

double variedSpeed(const Params& params, std::uint64_t seed, std::size_t node, double speed) {
    const std::string& how = params.text("heterogeneity");
    const double spread = params.number("spread");
    RandomStream random(seed, Purpose::platform, node);
    if (how == "uniform") return speed * random.uniform(1 - spread, 1 + spread);
    return how == "log-normal" ? speed * random.logNormal(0, spread) : speed;
}

Result<std::vector<NodeInfo>> makeNodes(const Params& params, std::size_t count, std::uint64_t seed, StorageNode storage) {
    if (count >= kMostNodes) return failure("a platform has at most %1 computing nodes", {kMostNodes - 1});
    const Result<std::vector<double>> speeds = quantityList(params, "speeds", Dimension::speed, 1e-6, kFastest);
    if (!speeds) return speeds.error();
    NodeInfo model;
    model.cores = static_cast<std::uint32_t>(params.integer("cores"));
    model.memory = params.number("memory");
    if (const double disk = params.number("disk"); disk > 0) model.disks.push_back({"", disk, disk, params.number("diskPenalty")});
    if (const auto gpus = static_cast<std::uint32_t>(params.integer("gpus")); gpus > 0)
        model.accelerators.push_back({"gpu", gpus, params.number("gpuSpeed"), params.number("gpuBandwidth"), params.number("gpuSetup"),
                                      {{}, params.number("gpuMemoryBandwidth")}, params.number("gpuMemory"), params.number("gpuLaunch"),
                                      static_cast<std::uint32_t>(params.integer("gpuStreams"))});
    std::vector<NodeInfo> nodes(count, model);
    for (std::size_t i = 0; i < count; ++i) {
        nodes[i].name = "n" + std::to_string(i);
        const double speed = speeds->empty() ? params.number("speed") : (*speeds)[i % speeds->size()];
        nodes[i].speed = variedSpeed(params, seed, i, speed);
    }
    if (storage == StorageNode::offered && params.boolean("storage")) {
        NodeInfo node;
        node.name = "storage";
        node.cores = 0;
        nodes.push_back(std::move(node));
    }
    return nodes;
}

NodeId storageNode(const Params& params, const std::vector<NodeInfo>& nodes) {
    return params.boolean("storage") ? NodeId(nodes.size() - 1) : NodeId::none();
}

PortInfo nodePort(const Params& params) { return {params.number("bandwidth"), params.number("latency")}; }

double storageBandwidth(const Params& params) {
    const double own = params.number("storageBandwidth");
    return own > 0 ? own : params.number("bandwidth");
}

std::vector<PortInfo> makePorts(const Params& params, std::size_t count) {
    std::vector<PortInfo> ports(count, nodePort(params));
    if (params.boolean("storage")) ports.back().bandwidth = storageBandwidth(params);
    return ports;
}

ClusterLinks clusterLinks(const Params& params) {
    ClusterLinks links;
    links.cable = nodePort(params);
    const std::string& sharing = params.text("sharing");
    links.kind = sharing == "shared"    ? CableKind::shared
                 : sharing == "fatpipe" ? CableKind::fatpipe
                                        : CableKind::splitDuplex;
    if (params.number("loopback") > 0) links.loopback = PortInfo{params.number("loopback"), params.number("loopbackLatency")};
    links.limiter = params.number("limiter");
    return links;
}

Result<ClusterHosts> addClusterHosts(PlatformDraft& draft, const Params& params, std::uint64_t count, std::uint64_t seed) {
    Result<std::vector<NodeInfo>> nodes = makeNodes(params, count, seed, StorageNode::none);
    if (!nodes) return nodes.error();
    for (NodeInfo& node : *nodes) draft.addNode(std::move(node), {});
    return ClusterHosts{0, static_cast<std::uint32_t>(count), "link_", {}};
}

}  // namespace loom
