// The globals of a node program in Lua; resources/manual/reference/node-programs.md describes them.
#pragma once

#include <string>
#include <string_view>

#include "core/features/lua/lua_sandbox.h"
#include "core/features/programs/protocols/script/script_node.h"

namespace loom {

// What the functions work with. A Lua error skips destructors, so they keep their texts here.
struct LuaNodeState {
    ScriptNode* node = nullptr;
    std::string key = {}, json = {};
    Message raised = {};  // the last mistake that was raised, from which the error can be translated
};

// Adds the functions, the table `on` and the members of `constants`. If `shared` is null, the functions that need a process do
// nothing. It must outlive the interpreter. Only a program with pictures has draw(), so that others may use the name.
void addNodeGlobals(lua_State* state, LuaNodeState* shared, std::string_view constants, bool hasPictures = false);
bool isNodeGlobal(std::string_view name);

// Pushes the function of a timer or a remote call.
void pushNodeCallback(lua_State* state, ScriptNode::Callback callback, bool forgets);

}  // namespace loom
