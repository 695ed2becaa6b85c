// Lua's table library (Lua 5.4 manual, section 6.6), with loops in Lua so that they count against the instruction limit. Unlike
// the original, table.sort is stable.
#include <climits>
#include <initializer_list>
#include <string>

#include "core/features/lua/lua_sandbox.h"

namespace loom {

namespace {

// The loops, each for arguments that were checked. Lua's own sort chooses pivots by the clock; a loop inside its library is not
// counted.
constexpr const char* kLoops = R"lua(
local function merge(from, to, low, middle, high, less)
  local left, right = low, middle
  for place = low, high - 1 do
    if left < middle and (right >= high or not less(from[right], from[left])) then
      to[place] = from[left]
      left = left + 1
    else
      to[place] = from[right]
      right = right + 1
    end
  end
end

local function sort(list, count, less)
  local from, to = list, {}
  local width = 1
  while width < count do
    for low = 1, count, 2 * width do
      local middle, high = low + width, low + 2 * width
      if middle > count + 1 then middle = count + 1 end
      if high > count + 1 then high = count + 1 end
      merge(from, to, low, middle, high, less)
    end
    from, to = to, from
    width = 2 * width
  end
  if from ~= list then
    for i = 1, count do list[i] = from[i] end
  end
end

local function insert(list, at, behind, value)
  for i = behind, at + 1, -1 do list[i] = list[i - 1] end
  list[at] = value
end

local function remove(list, at, last)
  local gone = list[at]
  while at < last do
    list[at] = list[at + 1]
    at = at + 1
  end
  list[at] = nil
  return gone
end

local function move(from, first, last, at, to, upwards)
  if upwards then
    for i = 0, last - first do to[at + i] = from[first + i] end
  else
    for i = last - first, 0, -1 do to[at + i] = from[first + i] end
  end
  return to
end

return sort, insert, remove, move
)lua";

// Requires a table, or a value with the metamethods of one.
void checkList(lua_State* state, int argument, std::initializer_list<const char*> metamethods) {
    if (lua_type(state, argument) == LUA_TTABLE) return;
    for (const char* name : metamethods) {
        if (luaL_getmetafield(state, argument, name) == LUA_TNIL) return luaL_checktype(state, argument, LUA_TTABLE);
        lua_pop(state, 1);
    }
}

lua_Integer lengthOf(lua_State* state, int argument) {
    checkList(state, argument, {"__index", "__newindex", "__len"});
    return luaL_len(state, argument);
}

// Calls the loop in the upvalue with the values on top of the stack.
int loop(lua_State* state, int arguments, int results) {
    lua_pushvalue(state, lua_upvalueindex(1));
    lua_insert(state, -arguments - 1);
    lua_call(state, arguments, results);
    return results;
}

bool isWithin(lua_Integer place, lua_Integer last) {
    return static_cast<lua_Unsigned>(place) - 1 < static_cast<lua_Unsigned>(last);
}

// This is in C so that a failed comparison is reported at the script's line.
int ascending(lua_State* state) {
    lua_pushboolean(state, lua_compare(state, 1, 2, LUA_OPLT));
    return 1;
}

int sort(lua_State* state) {
    const lua_Integer count = lengthOf(state, 1);
    if (count < 2) return 0;
    luaL_argcheck(state, count < INT_MAX, 1, "array too big");
    if (!lua_isnoneornil(state, 2)) luaL_checktype(state, 2, LUA_TFUNCTION);
    lua_settop(state, 2);
    if (lua_isnil(state, 2)) {
        lua_pushcfunction(state, ascending);
        lua_replace(state, 2);
    }
    lua_pushinteger(state, count);
    lua_insert(state, 2);
    return loop(state, 3, 0);
}

int insert(lua_State* state) {
    const lua_Integer behind = lengthOf(state, 1) + 1;
    lua_Integer at = behind;
    const int arguments = lua_gettop(state);
    if (arguments != 2 && arguments != 3) return luaL_error(state, "wrong number of arguments to 'insert'");
    if (arguments == 3) {
        at = luaL_checkinteger(state, 2);
        luaL_argcheck(state, isWithin(at, behind), 2, "position out of bounds");
        lua_remove(state, 2);
    }
    lua_pushinteger(state, at);
    lua_pushinteger(state, behind);
    lua_rotate(state, 2, 2);  // list, at, behind, value
    return loop(state, 4, 0);
}

int remove(lua_State* state) {
    const lua_Integer last = lengthOf(state, 1);
    const lua_Integer at = luaL_optinteger(state, 2, last);
    luaL_argcheck(state, at == last || isWithin(at, last + 1), 2, "position out of bounds");
    lua_settop(state, 1);
    lua_pushinteger(state, at);
    lua_pushinteger(state, last);
    return loop(state, 3, 1);
}

int move(lua_State* state) {
    const lua_Integer first = luaL_checkinteger(state, 2), last = luaL_checkinteger(state, 3), at = luaL_checkinteger(state, 4);
    const int into = lua_isnoneornil(state, 5) ? 1 : 5;
    checkList(state, 1, {"__index"});
    checkList(state, into, {"__newindex"});
    if (last >= first) {
        luaL_argcheck(state, first > 0 || last < LUA_MAXINTEGER + first, 3, "too many elements to move");
        luaL_argcheck(state, at <= LUA_MAXINTEGER - (last - first), 4, "destination wrap around");
    }
    const bool apart = at > last || at <= first || (into != 1 && lua_compare(state, 1, into, LUA_OPEQ) == 0);
    lua_settop(state, 5);
    if (into == 1) {
        lua_pushvalue(state, 1);
        lua_replace(state, 5);
    }
    lua_pushboolean(state, apart);
    return loop(state, 6, 1);
}

}  // namespace

void addTableLibrary(lua_State* state) {
    lua_getglobal(state, LUA_TABLIBNAME);
    if (luaL_loadbufferx(state, kLoops, std::char_traits<char>::length(kLoops), "=library", "t") != LUA_OK) lua_error(state);
    lua_call(state, 0, 4);
    constexpr luaL_Reg functions[] = {{"move", move}, {"remove", remove}, {"insert", insert}, {"sort", sort}};
    for (const luaL_Reg& one : functions) {  // the last loop is on top
        lua_pushcclosure(state, one.func, 1);
        lua_setfield(state, -2 - static_cast<int>(functions + 3 - &one), one.name);
    }
    lua_pop(state, 1);
}

}  // namespace loom
