#include "core/features/lua/lua_powers.h"

#include <cstring>
#include <string>
#include <vector>

#include "core/features/lua/lua_math.h"
#include "core/features/lua/lua_tokens.h"

namespace loom {

namespace {

// Turns `t.a ^ b` into `_portable_power(t.a, b, ".a", "b")` and keeps every line in its place. The strings name the operands in
// error messages.
class PowerRewriter {
public:
    explicit PowerRewriter(std::string_view source) : source_(source), tokens_(luaSourceTokens(source)) {}

    // The text of a chunk that takes the function for powers and returns the script's own chunk.
    [[nodiscard]] std::string rewritten() const {
        std::vector<std::string> before(tokens_.size()), after(tokens_.size());
        std::vector<bool> isComma(tokens_.size());
        for (std::size_t caret = 0; caret < tokens_.size(); ++caret) {
            if (!is(caret, "^")) continue;
            const std::size_t start = startOfOperand(caret), end = endOfExponent(caret);
            if (end == caret + 2 && is(caret + 1, "2")) continue;  // Lua multiplies for a square
            before[start] = " _portable_power(";
            isComma[caret] = true;
            // A parenthesis after the exponent begins a statement, and must not call the result.
            if (after[end - 1].empty() && is(end, "(")) after[end - 1] = ";";
            const std::string exponent = startOfOperand(end) == caret + 1 ? nameOfOperand(end) : std::string();
            after[end - 1].insert(0, ",\"" + nameOfOperand(caret) + "\",\"" + exponent + "\")");
        }
        std::string text = "local _portable_power = ... return function(...) ";
        const char* copied = source_.data();
        for (std::size_t i = 0; i < tokens_.size(); ++i) {
            const std::string_view token = tokens_[i].text;
            text.append(copied, token.data()).append(before[i]).append(isComma[i] ? "," : token).append(after[i]);
            copied = token.data() + token.size();
        }
        return text + "\nend";
    }

private:
    [[nodiscard]] bool is(std::size_t at, std::string_view text) const { return tokens_[at].text == text; }
    [[nodiscard]] bool isName(std::size_t at) const { return tokens_[at].kind == LuaSourceToken::Kind::name; }
    [[nodiscard]] bool isString(std::size_t at) const { return tokens_[at].kind == LuaSourceToken::Kind::string; }
    [[nodiscard]] bool selectsMember(std::size_t at) const { return is(at, ".") || is(at, ":"); }
    [[nodiscard]] bool beginsSuffix(std::size_t at) const { return is(at, "(") || is(at, "[") || is(at, "{") || isString(at); }
    [[nodiscard]] bool takesSuffix(std::size_t at) const {
        return isName(at) || is(at, ")") || is(at, "]") || is(at, "}") || isString(at);
    }

    // The first token of the operand that ends before `end`. No statement begins with an operand, so a token precedes it.
    [[nodiscard]] std::size_t startOfOperand(std::size_t end) const {
        for (;;) {
            const std::size_t start = tokens_[end - 1].partner;
            if (selectsMember(start - 1))
                end = start - 1;
            else if (beginsSuffix(start) && takesSuffix(start - 1))
                end = start;
            else
                return start;
        }
    }

    // The token after the exponent, which includes unary operators and further powers.
    [[nodiscard]] std::size_t endOfExponent(std::size_t caret) const {
        std::size_t at = caret;
        while (is(at, "^")) {
            ++at;
            while (is(at, "-") || is(at, "#") || is(at, "~") || is(at, "not")) ++at;
            const bool hasSuffixes = isName(at) || is(at, "(");
            at = tokens_[at].partner + 1;
            while (hasSuffixes && (selectsMember(at) || beginsSuffix(at)))
                at = selectsMember(at) ? at + 2 : tokens_[at].partner + 1;
        }
        return at;
    }

    // The name of the operand that ends before `end`: "x" for a variable, ".x" for a field, and empty for anything else.
    [[nodiscard]] std::string nameOfOperand(std::size_t end) const {
        if (is(end - 1, "]")) return ".?";
        if (!isName(end - 1)) return {};
        return (is(end - 2, ".") ? "." : "") + std::string(tokens_[end - 1].text);
    }

    std::string_view source_;
    std::vector<LuaSourceToken> tokens_;
};

// What the name means in the function that called the running one. Leaves values on the stack.
const char* kindOfLuaVariable(lua_State* state, const char* name) {
    lua_Debug caller{};
    if (lua_getstack(state, 1, &caller) == 0) return "global";
    for (int i = 1; const char* local = lua_getlocal(state, &caller, i); ++i, lua_pop(state, 1))
        if (std::strcmp(local, name) == 0) return "local";
    lua_getinfo(state, "f", &caller);
    for (int i = 1; const char* upvalue = lua_getupvalue(state, -1, i); ++i, lua_pop(state, 1))
        if (std::strcmp(upvalue, name) == 0) return "upvalue";
    return "global";
}

// Raises the error in Lua's own words, which the advice on scripts recognises.
int refuseLuaPower(lua_State* state) {
    if (lua_type(state, 1) == LUA_TSTRING || lua_type(state, 2) == LUA_TSTRING)
        return luaL_error(state, "attempt to pow a '%s' with a '%s'", luaL_typename(state, 1), luaL_typename(state, 2));
    const int wrong = lua_isnumber(state, 1) != 0 ? 2 : 1;
    const char* name = luaL_optstring(state, wrong + 2, "");
    const bool hasTypeName = luaL_getmetafield(state, wrong, "__name") == LUA_TSTRING;
    const char* type = hasTypeName ? lua_tostring(state, -1) : luaL_typename(state, wrong);
    if (name[0] == '\0') return luaL_error(state, "attempt to perform arithmetic on a %s value", type);
    const bool isField = name[0] == '.';
    return luaL_error(state, "attempt to perform arithmetic on a %s value (%s '%s')", type,
                      isField ? "field" : kindOfLuaVariable(state, name), isField ? name + 1 : name);
}

// Takes the base, the exponent and, from a rewritten script, their names.
int luaPowerOperator(lua_State* state) {
    if (lua_isnumber(state, 1) != 0 && lua_isnumber(state, 2) != 0) return luaPortablePow(state);
    lua_settop(state, 4);
    for (const int operand : {1, 2}) {
        if (lua_type(state, operand) == LUA_TSTRING || luaL_getmetafield(state, operand, "__pow") == LUA_TNIL) continue;
        lua_pushvalue(state, 1);
        lua_pushvalue(state, 2);
        lua_call(state, 2, 1);
        return 1;
    }
    return refuseLuaPower(state);
}

}  // namespace

int loadWithPortablePowers(lua_State* state, std::string_view source, const char* chunkName) {
    // The text is first compiled as it was written, so that syntax errors quote it and the rewriter sees only valid Lua.
    int status = luaL_loadbufferx(state, source.data(), source.size(), chunkName, "t");
    const bool rewrites = status == LUA_OK && source.find('^') != std::string_view::npos;
    if (rewrites) {
        lua_pop(state, 1);
        const std::string text = PowerRewriter(source).rewritten();
        status = luaL_loadbufferx(state, text.data(), text.size(), chunkName, "t");
    }
    if (status != LUA_OK) {
        lua_remove(state, -2);
        return status;
    }
    lua_insert(state, -2);
    lua_setupvalue(state, -2, 1);  // a chunk's one upvalue is its globals
    if (!rewrites) return LUA_OK;
    lua_pushcfunction(state, luaPowerOperator);
    return lua_pcall(state, 1, 1, 0);
}

void addPortableStringPower(lua_State* state) {
    lua_pushliteral(state, "");
    lua_getmetatable(state, -1);
    lua_pushcfunction(state, luaPowerOperator);
    lua_setfield(state, -2, "__pow");
    lua_pop(state, 2);
}

}  // namespace loom
