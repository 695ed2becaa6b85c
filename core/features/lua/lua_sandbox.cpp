#include "core/features/lua/lua_sandbox.h"

#include <algorithm>
#include <cstdlib>
#include <cstring>

#include "core/features/lua/lua_powers.h"
#include "core/io/text/plain_text.h"
#include "core/base/typed_text.h"

namespace loom {

namespace {

constexpr int kStep = 100'000;                              // instructions between two looks at the limit
constexpr std::uint64_t kLoadInstructions = 100'000'000;  // of the script's top level
// One instruction can copy a long string, so a large block of memory counts as an instruction for every few bytes.
constexpr std::size_t kLargeLuaBlock = 1024, kBytesPerInstruction = 32;

// "my.lua:12: reason" with the place taken apart.
Error errorOf(std::string text) {
    const std::size_t colon = lowerCase(text).find(".lua:");
    if (colon == std::string::npos) return failure(Message::verbatim(text));
    const std::size_t line = colon + 5;
    const std::size_t end = text.find(": ", line);
    if (end == std::string::npos) return failure(Message::verbatim(text));
    return Error{text.substr(0, line - 1), text.substr(line, end - line), Message::verbatim(text.substr(end + 2))};
}

// Runs where an error is raised. Errors out of a library's function say nothing of the script, or name a place in the library:
// they get the line of the script that called it. Allocates in Lua alone, as what it raises skips destructors.
int nameTheLine(lua_State* state) {
    if (lua_type(state, 1) != LUA_TSTRING) lua_pushliteral(state, "the script raised an error that is not a text");
    const char* text = lua_tostring(state, -1);
    lua_Debug frame{};
    const char* called = nullptr;
    for (int level = 1; lua_getstack(state, level, &frame) != 0; ++level) {
        lua_getinfo(state, "Sln", &frame);
        if (frame.source[0] == '@' && frame.currentline > 0) {
            const std::size_t length = std::strlen(frame.short_src);
            if (std::strncmp(text, frame.short_src, length) == 0 && text[length] == ':') return 1;
            if (const char* reason = std::strstr(text, ": "); std::strncmp(text, "library:", 8) == 0 && reason != nullptr) text = reason + 2;
            if (called != nullptr) text = luaL_gsub(state, text, "to '?'", lua_pushfstring(state, "to '%s'", called));
            lua_pushfstring(state, "%s:%d: %s", frame.short_src, frame.currentline, text);
            return 1;
        }
        if (called == nullptr) called = frame.name;
    }
    return 1;
}

int openAll(lua_State* state) {
    luaL_requiref(state, LUA_GNAME, luaopen_base, 1);
    luaL_requiref(state, LUA_MATHLIBNAME, luaopen_math, 1);
    luaL_requiref(state, LUA_STRLIBNAME, luaopen_string, 1);
    luaL_requiref(state, LUA_TABLIBNAME, luaopen_table, 1);
    lua_settop(state, 0);
    addDeterministicLibrary(state);
    return 0;
}

}  // namespace

LuaSandbox::~LuaSandbox() {
    if (state_ != nullptr) lua_close(state_);
}

void* LuaSandbox::allocate(void* self, void* block, std::size_t oldSize, std::size_t newSize) {
    auto& sandbox = *static_cast<LuaSandbox*>(self);
    const std::size_t before = block != nullptr ? oldSize : 0;
    if (newSize == 0) {
        std::free(block);
        sandbox.memory_ -= before;
        return nullptr;
    }
    if (newSize > before && sandbox.memory_ - before + newSize > sandbox.memoryLimit_) return nullptr;
    if (newSize > before + kLargeLuaBlock && sandbox.instructionsGiven_ > 0) sandbox.charge((newSize - before) / kBytesPerInstruction);
    void* const moved = std::realloc(block, newSize);
    if (moved != nullptr) sandbox.memory_ += newSize - before;
    return moved;
}

// An allocator may not raise errors, so the hook does that at the next instruction.
void LuaSandbox::charge(std::uint64_t instructions) {
    instructionsLeft_ -= std::min(instructionsLeft_, instructions);
    if (instructionsLeft_ == 0 || Progress::cancelled(progress_)) lua_sethook(state_, &LuaSandbox::count, LUA_MASKCOUNT, 1);
}

// Once over the limit every further instruction fails too, so that a script's pcall cannot hold it up.
void LuaSandbox::count(lua_State* state, lua_Debug* where) {
    LuaSandbox& sandbox = of(state);
    const bool stopped = Progress::cancelled(sandbox.progress_);
    const bool over = stopped || sandbox.instructionsLeft_ < static_cast<std::uint64_t>(kStep);
    sandbox.instructionsLeft_ -= over ? sandbox.instructionsLeft_ : kStep;
    if (!over) return;
    sandbox.wasCutOff_ = true;
    lua_sethook(state, &LuaSandbox::count, LUA_MASKCOUNT, 1);
    lua_getinfo(state, "Sl", where);
    if (stopped) lua_pushfstring(state, "%s:%d: cancelled", where->short_src, where->currentline);
    else if (sandbox.isShortOfCredit_)
        lua_pushfstring(state, "%s:%d: the script has used up its time: %d million instructions in all, and %d million more for each call",
                        where->short_src, where->currentline, static_cast<int>(kInstructionsInAll / 1'000'000),
                        static_cast<int>(kAllowanceOfCall / 1'000'000));
    else lua_pushfstring(state, "%s:%d: the script did not end within %d million instructions", where->short_src, where->currentline,
                    static_cast<int>(sandbox.instructionsGiven_ / 1'000'000));
    lua_error(state);
}

Status LuaSandbox::call(int arguments, std::uint64_t mostInstructions) {
    wasCutOff_ = false;
    creditLeft_ += kAllowanceOfCall;
    isShortOfCredit_ = creditLeft_ < mostInstructions;
    instructionsLeft_ = instructionsGiven_ = std::min(mostInstructions, creditLeft_);
    const int handler = lua_gettop(state_) - arguments;  // below the function
    lua_pushcfunction(state_, nameTheLine);
    lua_insert(state_, handler);
    lua_sethook(state_, &LuaSandbox::count, LUA_MASKCOUNT, kStep);
    const int outcome = lua_pcall(state_, arguments, 0, handler);
    lua_sethook(state_, nullptr, 0, 0);
    lua_remove(state_, handler);
    creditLeft_ -= instructionsUsed();
    if (outcome == LUA_OK) return Done{};
    const char* text = lua_type(state_, -1) == LUA_TSTRING ? lua_tostring(state_, -1) : nullptr;
    Error error = errorOf(outcome == LUA_ERRMEM ? "the script needs more than " + std::to_string(memoryLimit_ >> 20) + " MB"
                          : text != nullptr   ? text
                                              : "the script failed");
    lua_pop(state_, 1);
    return error;
}

Status LuaSandbox::run(lua_CFunction body, std::uint64_t mostInstructions) {
    lua_pushcfunction(state_, body);
    return call(0, mostInstructions);
}

Result<std::unique_ptr<LuaSandbox>> LuaSandbox::load(const std::string& name, std::string_view text, void* context,
                                                     lua_CFunction prepare) {
    if (text.size() > kMostText) return failure("%1: a script may have at most 1 MB", {name});
    std::unique_ptr<LuaSandbox> sandbox(new LuaSandbox(context));
    sandbox->state_ = lua_newstate(&LuaSandbox::allocate, sandbox.get());
    if (sandbox->state_ == nullptr) return failure("no memory for a script interpreter");
    *static_cast<LuaSandbox**>(lua_getextraspace(sandbox->state_)) = sandbox.get();  // threads made of it copy this
    if (const Status opened = sandbox->run(openAll, kLoadInstructions); !opened) return opened.error();
    const std::string chunk = "@" + name;
    Result<std::string> plain = plainText(std::string(text));
    if (!plain) return plain.error().in(name);
    // As Lua reads files: a first line with '#' names an interpreter.
    if (plain->starts_with("#")) plain->erase(0, std::min(plain->find('\n'), plain->size()));
    lua_pushglobaltable(sandbox->state_);
    if (loadWithPortablePowers(sandbox->state_, *plain, chunk.c_str()) != LUA_OK) {
        const char* message = lua_tostring(sandbox->state_, -1);
        return errorOf(message != nullptr ? message : name + ": not a script");
    }
    if (prepare != nullptr) {
        lua_pushcfunction(sandbox->state_, prepare);
        lua_pushlightuserdata(sandbox->state_, &*plain);
        if (const Status prepared = sandbox->call(1, kLoadInstructions); !prepared) return prepared.error();
    }
    if (const Status ran = sandbox->call(0, kLoadInstructions); !ran) return ran.error();
    return sandbox;
}

}  // namespace loom
