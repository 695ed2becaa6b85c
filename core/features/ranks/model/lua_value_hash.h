// Tells whether a value of a script has changed.
#pragma once

#include <cstdint>

#include "core/features/lua/lua_sandbox.h"

namespace loom {

// Takes the value on top of the stack. Numbers, texts and booleans count by value, tables by their entries and functions by their
// upvalues, `depth` levels down. Addresses and the order of a table differ from run to run and do not count.
// Adds its work, in instructions, to `visited`.
std::uint64_t popHashOfLuaValue(lua_State* state, int depth, double& visited);

}  // namespace loom
