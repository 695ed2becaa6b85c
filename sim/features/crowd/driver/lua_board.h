// A CrowdBoard as a script sees it. Items, people and classes are the integers 1 .. n.
#pragma once

#include <vector>

#include "core/features/lua/lua_sandbox.h"
#include "sim/features/crowd/driver/crowd_board.h"

namespace loom {

// What the context of the script's LuaSandbox must point to.
struct BoardInLua {
    const CrowdBoard& board;
    std::vector<Label> labels = {};  // scratch, here because an error raised in Lua skips destructors
};

// The globals `items`, `people`, `classes` and `crowd`. None of them tells a truth, a difficulty or what kind a person is.
int addBoardFunctions(lua_State* state);

}  // namespace loom
