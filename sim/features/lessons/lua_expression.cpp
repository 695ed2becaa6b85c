#include "sim/features/lessons/lua_expression.h"

#include <string_view>
#include <utility>
#include <vector>

#include "core/features/lua/lua_powers.h"
#include "core/features/lua/lua_sandbox.h"

namespace loom {

namespace {

constexpr std::uint64_t kExpressionInstructions = 1'000'000;
constexpr int kMaxObjectUses = 5000;
constexpr const char* kObjectType = "run or function";  // the type's name in Lua's error messages

// Lua's errors skip destructors, so all that has one lives here while Lua is called.
struct ExpressionState {
    std::string source{};
    std::vector<std::shared_ptr<const ExpressionObject>> objects{};  // the globals first
    ExpressionValue value{};
    Message refusal{};
    int uses = 0;
};

ExpressionState& expressionState(lua_State* state) { return *static_cast<ExpressionState*>(LuaSandbox::contextOf(state)); }

ExpressionValue expressionValueAt(lua_State* state, int index) {
    switch (lua_type(state, index)) {
        case LUA_TBOOLEAN:
            return lua_toboolean(state, index) != 0;
        case LUA_TNUMBER:
            return lua_tonumber(state, index);
        case LUA_TSTRING:
            return std::string(std::string_view(lua_tostring(state, index)).substr(0, 1000));
        default:
            return {};
    }
}

void pushExpressionValue(lua_State* state) {
    ExpressionState& own = expressionState(state);
    if (const auto* truth = std::get_if<bool>(&own.value)) {
        lua_pushboolean(state, *truth ? 1 : 0);
    } else if (const auto* number = std::get_if<double>(&own.value)) {
        lua_pushnumber(state, *number);
    } else if (const auto* text = std::get_if<std::string>(&own.value)) {
        lua_pushlstring(state, text->data(), text->size());
    } else if (const auto* object = std::get_if<std::shared_ptr<const ExpressionObject>>(&own.value)) {
        *static_cast<std::size_t*>(lua_newuserdatauv(state, sizeof(std::size_t), 0)) = own.objects.size();
        own.objects.push_back(*object);
        luaL_setmetatable(state, kObjectType);
    } else {
        lua_pushnil(state);
    }
}

// Raises no error in Lua.
Result<ExpressionValue> askObject(lua_State* state, const ExpressionObject& object, bool call) {
    if (++expressionState(state).uses > kMaxObjectUses) return failure("the expression does not come to an end");
    if (!call) {
        const ExpressionValue key = expressionValueAt(state, 2);
        if (!object.member) return failure("a function needs its arguments in parentheses");
        if (!std::holds_alternative<std::string>(key)) return failure("a name must stand in the square brackets");
        return object.member(std::get<std::string>(key));
    }
    if (!object.call) return failure("parentheses follow something that is no function");
    std::vector<ExpressionValue> arguments;
    // run:task("a") passes the run first.
    for (int i = lua_isuserdata(state, 2) != 0 ? 3 : 2; i <= lua_gettop(state); ++i)
        arguments.push_back(expressionValueAt(state, i));
    return object.call(arguments);
}

template <bool kCall>
int useObject(lua_State* state) {
    ExpressionState& own = expressionState(state);
    const std::size_t index = *static_cast<std::size_t*>(luaL_checkudata(state, 1, kObjectType));
    if (index == 0 && lua_type(state, 2) == LUA_TSTRING && std::string_view(lua_tostring(state, 2)) == LUA_MATHLIBNAME) {
        lua_getglobal(state, LUA_MATHLIBNAME);
        return 1;
    }
    if (Result<ExpressionValue> value = askObject(state, *own.objects[index], kCall))
        own.value = std::move(*value);
    else
        own.refusal = value.error().cause;
    if (!own.refusal.empty()) return luaL_error(state, "refused");
    pushExpressionValue(state);
    return 1;
}

int runExpression(lua_State* state) {
    ExpressionState& own = expressionState(state);
    constexpr luaL_Reg kMethods[] = {{"__index", useObject<false>}, {"__call", useObject<true>}, {nullptr, nullptr}};
    luaL_newmetatable(state, kObjectType);
    luaL_setfuncs(state, kMethods, 0);
    lua_settop(state, 0);
    pushExpressionValue(state);
    if (loadWithPortablePowers(state, own.source, "@expression.lua") != LUA_OK) return lua_error(state);
    lua_call(state, 0, LUA_MULTRET);
    if (lua_gettop(state) > 1) return luaL_error(state, "a comma parts it into several values; decimals follow a point");
    own.value = expressionValueAt(state, 1);
    return 0;
}

// Lua's message, with what people who know other languages meant.
Message expressionFault(const Message& fault, const LuaSandbox& sandbox) {
    if (sandbox.wasCutOff()) return Message("the expression does not come to an end");
    const std::string cause = fault.english();
    Message advice = fault;
    if (cause.ends_with("near '='")) advice = Text("'equal' is written ==");
    if (cause.ends_with("near '!'")) advice = Text("'not equal' is written ~=");
    if (cause.ends_with("near '&'") || cause.ends_with("near '|'")) advice = Text("conditions are joined by 'and' and 'or'");
    if (cause.ends_with("near <eof>")) advice = Text("it is not complete");
    if (cause.find("near '<\\") != std::string::npos) advice = Text("it has a character that is not ASCII outside of quotes");
    if (advice == fault && cause.starts_with("<eof> expected near "))
        advice = Message("an operator is missing before %1", {cause.substr(20)});
    if (cause == "attempt to compare boolean with number") advice = Text("a < b < c is written a < b and b < c");
    return Message("the expression cannot be computed: %1", {advice});
}

}  // namespace

Result<ExpressionValue> evaluateLua(const std::string& code, ExpressionObject globals) {
    ExpressionState own{"return " + code, {}, std::make_shared<const ExpressionObject>(std::move(globals))};
    const Result<std::unique_ptr<LuaSandbox>> sandbox = LuaSandbox::load("expression.lua", "", &own, nullptr);
    if (!sandbox) return sandbox.error();
    if (const Status ran = (*sandbox)->run(runExpression, kExpressionInstructions); !ran)
        return failure(own.refusal.empty() ? expressionFault(ran.error().cause, **sandbox) : own.refusal);
    return std::move(own.value);
}

}  // namespace loom
