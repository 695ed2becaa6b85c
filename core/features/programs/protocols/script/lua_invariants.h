// The user's invariants: Lua functions over the shown variables of all of a program's processes. They are evaluated from the
// record, in interpreters that no process can reach.
#pragma once

#include "core/model/process/program.h"

namespace loom {

// Whether the declaration of a script has any.
bool declaresInvariants(const Population& population, const ProgramInstance& instance);

// Both take the invariants that the program declares and those that the scenario adds.
Status checkInvariantsLoad(const Population& population, const ProgramInstance& instance);
// Null if there are none.
std::unique_ptr<RuleFold> makeInvariantRules(const Population& population, const ProgramInstance& instance,
                                             const MessageLog& log);

}  // namespace loom
