#include "sim/features/schedulers/later_globals.h"

#include <initializer_list>
#include <set>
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
        const auto isCalled = [&](std::size_t at) {
            return !is(at - 1, {"function"}) &&
                   (is(at + 1, {"(", "{"}) || (is(at - 1, {"("}) && is(at - 2, {"pcall", "xpcall"})));
        };
        std::set<std::string_view> called;
        for (std::size_t at = 0; at < tokens.size(); ++at)
            if (tokens[at].kind == LuaSourceToken::Kind::name && isCalled(at)) called.insert(tokens[at].text);
        for (std::size_t at = 0; at < tokens.size(); ++at) {
            const std::string_view text = tokens[at].text;
            const bool isKey =
                is(at - 2, {"_G"}) && is(at - 1, {"["}) && text.size() > 2 && text.substr(1, text.size() - 2) == name;
            if (!isKey && (text != name || is(at - 1, {"local"}) || (is(at - 1, {".", ":"}) && !is(at - 2, {"_G"})))) continue;
            const std::size_t end = isKey ? at + 1 : at;
            // As in "local wake = wake_at or ...", where wake is called, and in "(wake_at or ...)(time)".
            const bool isAlias = is(at - 1, {"="}) && tokens[at - 2].text != name && called.contains(tokens[at - 2].text);
            const bool isFirstChoice = is(at - 1, {"("}) && is(end + 1, {"or"}) && is(tokens[at - 1].partner + 1, {"("});
            callsIndirectly = callsIndirectly || (!assigns && (isAlias || isFirstChoice));
            calls = calls || isCalled(end);
            const bool isCompared = is(end + 1, {"=", "~"}) && is(end + 2, {"="});
            if (is(at - 1, {"function"}) || (is(end + 1, {"="}) && !isCompared))
                assigns = assigns || !is(at - 1, {"{", ","});  // there it is the key of a table
            else if (isCompared || is(end + 1, {"and", "or", "then"}) || is(at - 2, {"type"}) ||
                     (is(at - 1, {"not", "while", "until"}) && !isCalled(end)))
                tests = true;
            else
                reads = true;
        }
    }
    bool assigns = false, tests = false, calls = false, callsIndirectly = false, reads = false;
};

// A script that calls the name wants our function, unless it first asks whether it must define its own. Without `declaration`,
// our function would refuse the call, so a script that asks first does not mean it.
bool wantsOurFunction(const std::vector<LuaSourceToken>& tokens, std::string_view name, std::string_view declaration) {
    const UseOfGlobal use(tokens, name);
    const bool declares = name == declaration || ranges::count(tokens, declaration, &LuaSourceToken::text) > 0;
    if (use.callsIndirectly && declares) return true;
    if (!use.calls) return declares && use.reads && !use.tests && !use.assigns;
    return !use.tests || (!use.assigns && declares);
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
