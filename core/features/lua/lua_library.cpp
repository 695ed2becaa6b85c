// What replaces the parts of Lua's libraries whose outcome depends on addresses, hash seeds or clocks.
#include <cstdio>
#include <cstring>
#include <string_view>

#include "core/features/lua/lua_math.h"
#include "core/features/lua/lua_powers.h"
#include "core/features/lua/lua_sandbox.h"

namespace loom {

namespace {

constexpr int kMostPrinted = 1000;  // lines of one script

// next and pairs go in ascending order of numbers, then texts, then booleans, because Lua's order of texts is seeded by an address.
constexpr const char* kLibrary = R"lua(
local next, type, error, pcall, select = next, type, error, pcall, select
local rawget, getmetatable, sort = rawget, getmetatable, table.sort
local order = { number = 1, string = 2, boolean = 3 }

local function before(a, b)
  local kindA, kindB = type(a), type(b)
  if kindA ~= kindB then return order[kindA] < order[kindB] end
  if kindA == "boolean" then return not a and b end
  return a < b
end

local function checkTable(value, called)
  if type(value) ~= "table" then error("bad argument #1 to '" .. called .. "' (table expected, got " .. type(value) .. ")", 3) end
end

local function checkKey(key, called)
  if not order[type(key)] then error("a key that is a " .. type(key) .. " has no place in the order of " .. called, 3) end
end

_G.next = function(whole, behind)
  checkTable(whole, "next")
  if behind ~= nil then checkKey(behind, "next") end
  local first
  for key in next, whole do
    checkKey(key, "next")
    if (behind == nil or before(behind, key)) and (first == nil or before(key, first)) then first = key end
  end
  if first == nil then return nil end
  return first, rawget(whole, first)
end

function pairs(whole)
  if type(whole) == "userdata" then return ipairs(whole) end  -- a read-only list
  local meta = getmetatable(whole)
  local own = type(meta) == "table" and rawget(meta, "__pairs")
  if own then
    local step, state, first = own(whole)
    return step, state, first
  end
  checkTable(whole, "pairs")
  local keys = {}
  for key in next, whole do
    checkKey(key, "pairs")
    keys[#keys + 1] = key
  end
  sort(keys, before)
  local at = 0
  return function()
    local key, value
    repeat  -- past what was removed meanwhile
      at = at + 1
      key = keys[at]
      if key == nil then return nil end
      value = rawget(whole, key)
    until value ~= nil
    return key, value
  end, whole, nil
end

-- The handler runs when the error has been caught: while one is raised, nothing is counted.
local function handled(handler, ok, ...)
  if ok then return ok, ... end
  local _, answer = pcall(handler, (...))
  return false, answer
end

function xpcall(...)
  local body, handler = ...
  local kind = select("#", ...) < 2 and "no value" or type(handler)
  if kind ~= "function" then error("bad argument #2 to 'xpcall' (function expected, got " .. kind .. ")", 2) end
  return handled(handler, pcall(body, select(3, ...)))
end
)lua";

bool hasNoAddress(int type) { return type == LUA_TNIL || type == LUA_TBOOLEAN || type == LUA_TNUMBER || type == LUA_TSTRING; }

// Text without an address in it.
void pushText(lua_State* state, int index) {
    const int type = lua_type(state, index);
    if (!hasNoAddress(type)) {
        if (luaL_getmetafield(state, index, "__tostring") == LUA_TNIL) {
            if (const int named = luaL_getmetafield(state, index, "__name"); named == LUA_TSTRING) return;
            else if (named != LUA_TNIL) lua_pop(state, 1);
            lua_pushstring(state, lua_typename(state, type));
            return;
        }
        lua_pop(state, 1);
    }
    luaL_tolstring(state, index, nullptr);
}

int toText(lua_State* state) {
    luaL_checkany(state, 1);
    pushText(state, 1);
    return 1;
}

// string.format, its upvalue, with arguments for %s that have no address to show.
int format(lua_State* state) {
    std::size_t length = 0;
    const char* text = luaL_checklstring(state, 1, &length);
    const int arguments = lua_gettop(state);
    for (std::size_t at = 0, argument = 1; at < length; ++at) {
        if (text[at] != '%' || ++at >= length || text[at] == '%') continue;
        ++argument;
        while (at < length && text[at] != '\0' && std::strchr("-+ #0123456789.", text[at]) != nullptr) ++at;
        if (at < length && text[at] == 'p') return luaL_error(state, "addresses differ from run to run: %%p is not offered");
        const int index = static_cast<int>(argument);
        if (at >= length || text[at] != 's' || index > arguments || hasNoAddress(lua_type(state, index))) continue;
        pushText(state, index);
        lua_replace(state, index);
    }
    lua_pushvalue(state, lua_upvalueindex(1));
    lua_insert(state, 1);
    lua_call(state, arguments, 1);
    return 1;
}

// How often the matcher may begin anew: every repetition may take each length of the text, from each of its places.
double triesOf(std::string_view pattern, double length) {
    double tries = pattern.starts_with("^") ? 1 : length;
    for (std::size_t i = 0; i < pattern.size(); ++i) {
        const char c = pattern[i];
        if (c == '%') ++i;
        else if (c == '?') tries *= 2;
        else if (c == '*' || c == '+' || c == '-') tries *= length;
    }
    return tries;
}

// A function of the string library that matches patterns, its upvalue, for patterns that cannot keep it going for ever: the
// matcher tries every length for every repetition, and nothing counts what it does.
int match(lua_State* state) {
    constexpr double kMostTries = 1e9;  // seconds
    std::size_t length = 0, patternLength = 0;
    luaL_checklstring(state, 1, &length);
    const char* pattern = luaL_checklstring(state, 2, &patternLength);
    const bool plain = lua_toboolean(state, lua_upvalueindex(2)) != 0 && lua_toboolean(state, 4) != 0;
    if (!plain && triesOf({pattern, patternLength}, static_cast<double>(length) + 1) > kMostTries)
        return luaL_error(state, "the pattern has too many repetitions for so long a text");
    const int arguments = lua_gettop(state);
    lua_pushvalue(state, lua_upvalueindex(1));
    lua_insert(state, 1);
    lua_call(state, arguments, LUA_MULTRET);
    return lua_gettop(state);
}

// string.rep, its upvalue: nothing repeated is nothing, at once.
int repeat(lua_State* state) {
    std::size_t length = 0, between = 0;
    luaL_checklstring(state, 1, &length);
    luaL_optlstring(state, 3, "", &between);
    luaL_checkinteger(state, 2);
    if (length + between == 0) {
        lua_pushliteral(state, "");
        return 1;
    }
    const int arguments = lua_gettop(state);
    lua_pushvalue(state, lua_upvalueindex(1));
    lua_insert(state, 1);
    lua_call(state, arguments, 1);
    return 1;
}

// Puts `function` around the field of the table on top of the stack. The field keeps its name in `originals`, the table below: there
// Lua looks for the names of functions that raise errors.
void wrap(lua_State* state, const char* field, lua_CFunction function, bool second = false) {
    lua_getfield(state, -1, field);
    lua_pushvalue(state, -1);
    lua_setfield(state, -4, field);
    lua_pushboolean(state, second);
    lua_pushcclosure(state, function, 2);
    lua_setfield(state, -2, field);
}

int print(lua_State* state) {
    auto* printed = static_cast<int*>(lua_touserdata(state, lua_upvalueindex(1)));
    if (*printed == kMostPrinted) return 0;
    const int arguments = lua_gettop(state);
    for (int i = 1; i <= arguments; ++i) {
        pushText(state, i);
        std::fprintf(stderr, "%s%s", i > 1 ? "\t" : "", lua_tostring(state, -1));
        lua_pop(state, 1);
    }
    std::fprintf(stderr, "\n");
    if (++*printed == kMostPrinted) std::fprintf(stderr, "(the script prints more than %d lines; the rest is left out)\n", kMostPrinted);
    return 0;
}

// As math.random: a number in [0, 1), any integer for 0, one up to n, or one from m to n.
int random(lua_State* state) {
    RandomStream& stream = LuaSandbox::of(state).stream();
    const int arguments = lua_gettop(state);
    if (arguments == 0) {
        lua_pushnumber(state, stream.uniform());
        return 1;
    }
    if (arguments > 2) return luaL_error(state, "wrong number of arguments");
    const lua_Integer low = arguments == 2 ? luaL_checkinteger(state, 1) : 1;
    const lua_Integer high = luaL_checkinteger(state, arguments);
    if (arguments == 1 && high == 0) {
        lua_pushinteger(state, static_cast<lua_Integer>(stream.next()));
        return 1;
    }
    luaL_argcheck(state, low <= high, arguments, "interval is empty");
    const std::uint64_t width = static_cast<std::uint64_t>(high) - static_cast<std::uint64_t>(low) + 1;
    const std::uint64_t drawn = width == 0 ? stream.next() : stream.below(width);
    lua_pushinteger(state, static_cast<lua_Integer>(static_cast<std::uint64_t>(low) + drawn));
    return 1;
}

// setmetatable, its upvalue, without what hangs on the collection of garbage: no limit holds inside finalizers.
int attach(lua_State* state) {
    if (lua_type(state, 2) == LUA_TTABLE)
        for (const char* name : {"__gc", "__mode"}) {
            lua_pushstring(state, name);
            if (lua_rawget(state, 2) != LUA_TNIL) return luaL_error(state, "features that depend on garbage collection are not available: __gc, __mode");
            lua_pop(state, 1);
        }
    const int arguments = lua_gettop(state);
    lua_pushvalue(state, lua_upvalueindex(1));
    lua_insert(state, 1);
    lua_call(state, arguments, 1);
    return 1;
}

int seedRefused(lua_State* state) { return luaL_error(state, "the scenario's seed decides what math.random draws"); }

void removeGlobals(lua_State* state) {
    for (const char* name : {"load", "loadfile", "dofile", "collectgarbage", "warn"}) {
        lua_pushnil(state);
        lua_setglobal(state, name);
    }
}

}  // namespace

void addDeterministicLibrary(lua_State* state) {
    addTableLibrary(state);
    if (luaL_loadbufferx(state, kLibrary, std::char_traits<char>::length(kLibrary), "=library", "t") != LUA_OK) lua_error(state);
    lua_call(state, 0, 0);
    removeGlobals(state);

    lua_pushcfunction(state, toText);
    lua_setglobal(state, "tostring");
    *static_cast<int*>(lua_newuserdatauv(state, sizeof(int), 0)) = 0;
    lua_pushcclosure(state, print, 1);
    lua_setglobal(state, "print");

    lua_newtable(state);  // originals
    lua_pushglobaltable(state);
    wrap(state, "setmetatable", attach);
    lua_pop(state, 1);
    lua_getglobal(state, LUA_STRLIBNAME);
    wrap(state, "format", format);
    wrap(state, "rep", repeat);
    wrap(state, "find", match, true);
    for (const char* matcher : {"match", "gmatch", "gsub"}) wrap(state, matcher, match);
    lua_pushnil(state);
    lua_setfield(state, -2, "dump");
    lua_pop(state, 1);

    addPortableStringPower(state);
    lua_getglobal(state, LUA_MATHLIBNAME);
    addPortableMath(state);
    lua_pushcfunction(state, random);
    lua_setfield(state, -2, "random");
    lua_pushcfunction(state, seedRefused);
    lua_setfield(state, -2, "randomseed");
    lua_pop(state, 1);

    // Each function stands there once, so the order in which Lua goes through the table, that of addresses, does not show.
    lua_newtable(state);
    lua_insert(state, -2);
    lua_setfield(state, -2, LUA_GNAME);
    lua_setfield(state, LUA_REGISTRYINDEX, LUA_LOADED_TABLE);
}

}  // namespace loom
