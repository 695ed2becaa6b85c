// Node programs in Lua. Every process has an interpreter of its own, which a crash discards.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "core/features/programs/protocols/script/program_script.h"

namespace loom {

class LuaSandbox;

// An interpreter that has run the program's top level as the first member, without any effect. Its global `program` is the
// declared table, if there is one. Its context is null.
Result<std::unique_ptr<LuaSandbox>> openLuaDeclaration(const Population& population, const ProgramInstance& instance);

// Tells a node program from a scheduler or an MPI program, even if it does not compile.
bool looksLikeNodeProgram(std::string_view source);

}  // namespace loom
