// What an attempt of a map or a reduce does, step by step.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/mapreduce/job_chain.h"
#include "core/features/mapreduce/mapreduce_settings.h"
#include "core/systems/system_records.h"

namespace loom {

struct MapReduceStep {
    enum class Kind : std::uint8_t {
        launch,     // amount: s
        localize,   // B of the distributed cache
        read,       // B of `file`
        fetch,      // B from all maps; `diskShare` of them go to the disk as they arrive
        diskRead,   // B
        diskWrite,  // B
        sort,       // flop of the system's own code
        compute,    // flop of the user's
        store,      // B of `file`
    };
    Kind kind = Kind::launch;
    AttemptPhase phase = AttemptPhase::starting;
    double amount = 0;
    // The stretch of Hadoop's progress that it shares with its neighbours: a map has 2/3 for mapping and 1/3 for sorting, a
    // reduce a third each for copying, sorting and reducing.
    double from = 0, to = 0;
    FlowPurpose purpose = FlowPurpose::spill;  // the flow purpose of diskRead and diskWrite
    std::uint32_t file = 0;
    double diskShare = 0;
};

// Steps of no size are left out, but for fetch and compute.
std::vector<MapReduceStep> attemptSteps(const MapReduceChain& chain, const MapReduceSettings& settings, TaskId task);

// The bytes that the steps write to the disk of their node: Hadoop's spilled records, in bytes.
double spilledBytesOf(const std::vector<MapReduceStep>& steps);

// What one attempt has of its node. 0: without limit.
struct MapReducePace {
    double speed = 0;                    // flop/s
    double diskRead = 0, diskWrite = 0;  // B/s
    double link = 0;                     // B/s

    // `sharers` attempts share the node.
    MapReducePace(const Platform& platform, NodeId node, double sharers);
    // The seconds of a step whose files are local and whose replicas meet no others. A fetch takes none: it depends on all nodes.
    [[nodiscard]] double seconds(const MapReduceStep& step, const MapReduceChain& chain) const;
};

}  // namespace loom
