// The builder `quantum`: classical hosts and remote quantum processors.
#include "core/features/quantum/quantum_rows.h"
#include "core/io/archive/run_schema.h"
#include "core/model/platform/qpu_label.h"

#include "core/model/platform/builders/params.h"
#include "core/model/platform/topologies.h"

namespace loom {
namespace {

// The QPUs come first, because a cluster that is made smaller loses its last nodes.
Result<Platform> buildQuantumPlatform(const Params& params, std::uint64_t /*seed*/, std::string description) {
    std::vector<NodeInfo> nodes;
    std::vector<PortInfo> ports;
    for (std::uint32_t i = 0; i < params.count("qpus"); ++i) {
        nodes.push_back({.name = kQpuLabel + std::to_string(i), .labels = {kQpuLabel}});
        ports.push_back({params.number("bandwidth"), params.number("latency")});
    }
    for (std::uint32_t i = 0; i < params.count("hosts"); ++i) {
        nodes.push_back({.name = "host" + std::to_string(i),
                         .speed = params.number("speed"),
                         .cores = params.count("cores"),
                         .labels = {"host"}});
        ports.push_back({params.number("bandwidth"), 0});
    }
    return starPlatform(std::move(nodes), ports, {}, NodeId::none(), std::move(description));
}

}  // namespace

PlatformBuilder quantumBuilder() {
    return {{"quantum",
             "classical hosts and remote quantum processors (QPUs)",
             "",
             {integerParam("qpus", "1", 1, 1000, "quantum processors"),
              integerParam("hosts", "1", 1, 10000, "classical nodes, which share the optimiser's step"),
              integerParam("cores", "1", 1, 1024, "cores of a host"), speedParam("speed", "1Gf", "speed of a host's core"),
              bandwidthParam("bandwidth", "1Gbps",
                             "bandwidth between a host and a QPU; it does not delay a loop, whose messages have no size")
                  .mayHaveNoEffect("the messages of a loop have no size"),
              latencyParam("latency", "100ms", "one-way latency between a host and a QPU")},
             kWithSites},
            buildQuantumPlatform};
}

}  // namespace loom
