// What follows from the names of programs and processes.
#pragma once

#include <string>

#include "core/base/hash.h"
#include "core/model/process/program.h"
#include "sim/world/faults/message_faults.h"

namespace loom {

// The key of a process's random streams, which other programs do not change.
inline std::uint64_t streamKeyOf(const ProgramInstance& program, std::uint32_t member) {
    Hasher hash;
    hash.add(program.name);
    hash.add(member);
    return hash.value();
}

// The processes that a message fault names.
inline MessageFaults::Ends processesCalled(const std::string& name, const Population& population) {
    if (const ProgramInstance* program = population.find(name)) return {program->first.value, program->count};
    for (std::uint32_t i = 0; i < population.processes.size(); ++i)
        if (population.processes[i].name == name) return {i, 1};
    return {};
}

}  // namespace loom
