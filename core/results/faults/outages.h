// A failure plan unrolled up to a horizon: what a run of the scenario meets, under whatever scheduler.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "core/model/record/record.h"
#include "core/scenario/scenario.h"

namespace loom {

struct Outage {
    enum class Kind : std::uint8_t { crash, disk, pause, slowdown, cut, partition, rot };
    Kind kind = Kind::crash;
    std::string name = {};  // of the node, disk, rack ... or link; of a partition, its sides
    std::vector<NodeId> nodes = {};
    std::vector<LinkId> links = {};
    Time begin = Time::zero(), end = Time::never();  // the end may lie beyond the horizon
    double factor = 1;                               // of a slow-down: so many times slower
    Reason reason = Reason::nodeCrashed;
    FaultScope scope = FaultScope::node;
};

struct OutageList {
    std::vector<Outage> outages;  // by their beginning; those of different entries may overlap
    bool cutShort = false;        // more outages exist than are listed
};

// Errors of tasks, faults of messages and reclaims of spot nodes depend on the run and are not among them.
OutageList outagesOf(const Scenario& scenario, Time horizon, std::size_t most = 100'000);
// The outages that these crashes alone would cause in the scenario.
OutageList outagesOf(Scenario scenario, std::vector<NodeCrash> crashes, Time horizon);

// "crash", "disk", "pause", "slowdown", "cut", "partition", "corruption".
const char* outageWord(Outage::Kind kind);
// "rack rack1 fails for 1 h, with 8 nodes and 18 links"; without its time.
std::string outageSentence(const Outage& outage);

}  // namespace loom
