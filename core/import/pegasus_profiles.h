// What the profiles of a Pegasus job ask for, in DAX and in YAML. Inside core/import only.
#pragma once

#include <optional>
#include <string_view>

#include "core/import/workload_draft.h"

namespace loom {

// Pegasus' own are in seconds, cores and MB, as in HTCondor; "nodes" have "ppn" processors each (Pegasus 4.9 manual, chapter
// Profiles).
struct PegasusProfiles {
    std::optional<double> runtime, cores, nodes, perNode, memory;

    void fillFrom(const PegasusProfiles& other) {
        using Self = PegasusProfiles;
        for (std::optional<double> Self::*value : {&Self::runtime, &Self::cores, &Self::nodes, &Self::perNode, &Self::memory})
            if (!(this->*value)) this->*value = other.*value;
    }
    void applyTo(DraftTask& task) const {
        task.runtime = runtime;
        task.cores = cores;
        if (!cores && perNode) task.cores = *perNode * nodes.value_or(1);
        task.memory = memory.value_or(0) * 1048576;
    }
};

struct PegasusProfileKey {
    std::string_view space, key;
    std::optional<double> PegasusProfiles::*value;
};
inline constexpr PegasusProfileKey kPegasusProfiles[] = {
    {"pegasus", "runtime", &PegasusProfiles::runtime},     {"pegasus", "cores", &PegasusProfiles::cores},
    {"pegasus", "nodes", &PegasusProfiles::nodes},         {"pegasus", "ppn", &PegasusProfiles::perNode},
    {"pegasus", "memory", &PegasusProfiles::memory},       {"condor", "request_cpus", &PegasusProfiles::cores},
    {"condor", "request_memory", &PegasusProfiles::memory}};

}  // namespace loom
