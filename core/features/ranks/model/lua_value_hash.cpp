#include "core/features/ranks/model/lua_value_hash.h"

#include <bit>
#include <functional>
#include <string_view>

#include "core/base/hash.h"

namespace loom {

namespace {

constexpr double kBytesOfInstruction = 64;  // hashing this many bytes counts as one instruction

}  // namespace

std::uint64_t popHashOfLuaValue(lua_State* state, int depth, double& visited) {
    const int type = lua_type(state, -1);
    std::uint64_t hash = 0;
    ++visited;
    if (type == LUA_TNUMBER) {
        hash = lua_isinteger(state, -1) != 0 ? static_cast<std::uint64_t>(lua_tointeger(state, -1))
                                             : std::bit_cast<std::uint64_t>(lua_tonumber(state, -1));
    } else if (type == LUA_TSTRING) {
        const std::string_view text(lua_tostring(state, -1), lua_rawlen(state, -1));
        visited += static_cast<double>(text.size()) / kBytesOfInstruction;
        hash = std::hash<std::string_view>{}(text);
    } else if (type == LUA_TBOOLEAN) {
        hash = static_cast<std::uint64_t>(lua_toboolean(state, -1));
    } else if (type == LUA_TTABLE && depth > 0) {
        for (lua_pushnil(state); lua_next(state, -2) != 0;) {
            const std::uint64_t value = popHashOfLuaValue(state, depth - 1, visited);
            lua_pushvalue(state, -1);
            hash += mix64(mix64(value) + popHashOfLuaValue(state, 0, visited));
        }
    } else if (type == LUA_TFUNCTION && depth > 0) {
        for (int i = 1; lua_getupvalue(state, -1, i) != nullptr; ++i)
            hash = mix64(hash) + popHashOfLuaValue(state, depth - 1, visited);
    }
    lua_pop(state, 1);
    return mix64(hash) + static_cast<std::uint64_t>(type);
}

}  // namespace loom
