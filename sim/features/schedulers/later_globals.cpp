#include "sim/features/schedulers/later_globals.h"

#include <initializer_list>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/features/lua/lua_tokens.h"

namespace loom::script {

namespace {

// What the text of a script does with a global.
struct UseOfGlobal {
    UseOfGlobal(const std::vector<LuaSourceToken>& tokens, std::string_view name) {
        // An index before the first token wraps around, and so lies beyond the last.
        const auto is = [&](std::size_t at, std::initializer_list<std::string_view> words) {
            return at < tokens.size() && ranges::count(words, tokens[at].text) > 0;
        };
        for (std::size_t at = 0; at < tokens.size(); ++at) {
            if (tokens[at].text != name || is(at - 1, {"local"}) || (is(at - 1, {".", ":"}) && !is(at - 2, {"_G"}))) continue;
            if (is(at - 1, {"function"}))
                assigns = true;
            else if (is(at + 1, {"=", "~"}) && is(at + 2, {"="}))
                tests = true;
            else if (is(at + 1, {"="}))
                assigns = assigns || !is(at - 1, {"{", ","});  // there it is the key of a table
            else if (is(at + 1, {"(", "{"}))
                calls = true;
            else if (is(at - 1, {"not", "while", "until"}) || is(at + 1, {"and", "or", "then"}) || is(at - 2, {"type"}))
                tests = true;
            else
                reads = true;
        }
    }
    bool assigns = false, tests = false, calls = false, reads = false;
};

// A script that calls the name wants our function, unless it first asks whether it must define its own. Without `declaration`,
// our function would refuse the call, so a script that asks first does not mean it.
bool wantsOurFunction(const std::vector<LuaSourceToken>& tokens, std::string_view name, std::string_view declaration) {
    const UseOfGlobal use(tokens, name);
    if (!use.calls) return use.reads && !use.tests && !use.assigns;
    return !use.tests || (!use.assigns && ranges::count(tokens, declaration, &LuaSourceToken::text) > 0);
}

}  // namespace

void freeLaterGlobals(lua_State* state, std::string_view source) {
    const std::vector<LuaSourceToken> tokens = luaSourceTokens(source);
    for (const auto& [name, declaration] :
         {std::pair("scheduler", "scheduler"), {"wake_at", "wake_at"}, {"preempt", "preemptive"}, {"enqueue", "queues"}}) {
        if (wantsOurFunction(tokens, name, declaration)) continue;
        lua_pushnil(state);
        lua_setglobal(state, name);
    }
}

}  // namespace loom::script
