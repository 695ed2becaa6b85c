// The globals that scheduler scripts got in release 1.10. Earlier scripts may use their names for variables of their own.
// No further global may be added: a new function belongs in one of the tables, such as `schedule`.
#pragma once

#include <lua.hpp>
#include <string_view>

namespace loom::script {

// Sets those of the globals to nil that the script expects to be undefined. Lua must have accepted `source`.
void freeLaterGlobals(lua_State* state, std::string_view source);

}  // namespace loom::script
