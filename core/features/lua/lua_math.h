// Replaces the functions of Lua's `math` whose last bit the C library computes differently on different processors.
#pragma once

#include <lua.hpp>

namespace loom {

// The table `math` must be on top of the stack.
void addPortableMath(lua_State* state);

// The Lua function `math.pow`.
int luaPortablePow(lua_State* state);

}  // namespace loom
