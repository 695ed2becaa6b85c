// Lua's operator ^ calls pow of the C library, whose last bit depends on the processor, and Lua has no hook for arithmetic on
// numbers. Scripts are therefore compiled with a call of a portable function in the place of the operator.
#pragma once

#include <lua.hpp>
#include <string_view>

namespace loom {

// Compiles source text, and never byte code, which Lua does not check. The chunk's globals must be on top of the stack, where the
// chunk or the error message replaces them. Returns Lua's status and raises no error.
int loadWithPortablePowers(lua_State* state, std::string_view source, const char* chunkName);

// Replaces the metamethod by which strings are raised to a power.
void addPortableStringPower(lua_State* state);

}  // namespace loom
