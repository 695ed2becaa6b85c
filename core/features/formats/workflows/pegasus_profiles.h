// What the profiles of a Pegasus job ask for, in DAX and in YAML.
#pragma once

#include <optional>
#include <string_view>
#include <utility>

#include "core/features/readers/workload_draft.h"

namespace loom {

// Pegasus' own are in seconds, cores and MB, as in HTCondor; "nodes" have "ppn" processors each (Pegasus 4.9 manual, chapter
// Profiles).
struct PegasusProfiles {
    std::optional<double> runtime, cores, nodes, perNode, memory;
    std::optional<double> condorCores, condorMemory;  // these take precedence over Pegasus' own profiles

    // Fills unset values from `other`. Returns whether `other` conflicts with a value that is kept.
    bool fillFrom(const PegasusProfiles& other) {
        using Self = PegasusProfiles;
        bool differs = false;
        for (std::optional<double> Self::*value : {&Self::runtime, &Self::cores, &Self::nodes, &Self::perNode, &Self::memory,
                                                   &Self::condorCores, &Self::condorMemory}) {
            if (!(this->*value)) this->*value = other.*value;
            differs = differs || (other.*value && other.*value != this->*value);
        }
        return differs;
    }
    void applyTo(DraftTask& task) const {
        task.runtime = runtime;
        task.cores = condorCores ? condorCores : cores;
        if (!task.cores && perNode) task.cores = *perNode * nodes.value_or(1);
        task.memory = condorMemory.value_or(memory.value_or(0)) * 1048576;
    }
};

// The transformation catalogue's profiles overwrite a job's (Pegasus manual, "Profiles Conflict Resolution").
inline void tellOverwrittenProfiles(const CaseTally& jobs, WorkloadDraft& draft) {
    draft.tellDropped(
        jobs,
        Text(
            "%1 %plural{job states a profile|jobs state profiles}1 that the transformation catalogue overwrites, as in Pegasus"));
}

struct PegasusProfileKey {
    std::string_view space, key;
    std::optional<double> PegasusProfiles::*value;
};
inline constexpr PegasusProfileKey kPegasusProfiles[] = {{"pegasus", "runtime", &PegasusProfiles::runtime},
                                                         {"pegasus", "cores", &PegasusProfiles::cores},
                                                         {"pegasus", "nodes", &PegasusProfiles::nodes},
                                                         {"pegasus", "ppn", &PegasusProfiles::perNode},
                                                         {"pegasus", "memory", &PegasusProfiles::memory},
                                                         {"condor", "request_cpus", &PegasusProfiles::condorCores},
                                                         {"condor", "request_memory", &PegasusProfiles::condorMemory}};

// Namespaces and keys of further profiles that change what a job needs or when it runs (Pegasus manual, chapter Profiles).
inline constexpr std::pair<std::string_view, std::string_view> kIgnoredPegasusProfiles[] = {
    {"pegasus", "gpus"},    {"condor", "request_gpus"}, {"condor", "requirements"},   {"condor", "priority"},
    {"dagman", "priority"}, {"dagman", "category"},     {"pegasus", "clusters.size"}, {"pegasus", "clusters.num"},
    {"globus", "count"},    {"globus", "hostcount"}};

}  // namespace loom
