#include "sim/features/crowd/driver/lua_policy.h"

#include <filesystem>
#include <string>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/lua/lua_sandbox.h"
#include "sim/features/crowd/driver/lua_board.h"

namespace loom {

namespace {

constexpr std::uint64_t kPolicyInstructions = 10'000'000;  // the limit of one call
constexpr lua_Integer kUsualChoices = 16, kMaxChoices = 1000;

// What the script defines, the question that is being put to it, and its reply.
struct PolicyTalk : BoardInLua {
    bool hasUrgency = false, hasChoose = false, hasEnough = false;
    std::size_t choices = 1;

    std::uint32_t item = 0, person = 0;
    std::span<const std::uint32_t> offered = {};

    std::optional<double> urgency = {};
    std::optional<std::size_t> chosen = {};
    std::optional<bool> enough = {};
};

PolicyTalk& talkOf(lua_State* state) { return static_cast<PolicyTalk&>(*static_cast<BoardInLua*>(LuaSandbox::contextOf(state))); }

bool definesFunction(lua_State* state, const char* name) {
    const int type = lua_getglobal(state, name);
    if (type != LUA_TFUNCTION && type != LUA_TNIL) luaL_error(state, "'%s' must be a function", name);
    return type == LUA_TFUNCTION;
}

int readDefinitions(lua_State* state) {
    PolicyTalk& talk = talkOf(state);
    talk.hasUrgency = definesFunction(state, "urgency");
    talk.hasChoose = definesFunction(state, "choose");
    talk.hasEnough = definesFunction(state, "enough");
    if (!talk.hasUrgency && !talk.hasChoose && !talk.hasEnough)
        return luaL_error(state,
                          "a policy defines urgency(item), choose(person, offered) or enough(item); this one defines none");
    const lua_Integer choices = lua_getglobal(state, "choices") == LUA_TNIL ? kUsualChoices : lua_tointeger(state, -1);
    if (choices < 1 || choices > kMaxChoices)
        return luaL_error(state, "'choices' must be a whole number from 1 to %I", kMaxChoices);
    if (talk.hasChoose) talk.choices = static_cast<std::size_t>(choices);
    return 0;
}

// Rejects the reply on top of the stack, naming the line at which its function begins.
int refuseReply(lua_State* state, const char* function, const char* wanted) {
    const char* reply = luaL_tolstring(state, -1, nullptr);
    lua_Debug where{};
    if (lua_getglobal(state, function) != LUA_TFUNCTION || lua_getinfo(state, ">S", &where) == 0 || where.linedefined <= 0)
        return luaL_error(state, "%s() must return %s", function, wanted);
    lua_pushfstring(state, "%s:%d: %s() returned %s; it must return %s", where.short_src, where.linedefined, function, reply,
                    wanted);
    return lua_error(state);
}

void callWithItem(lua_State* state, const char* function) {
    lua_getglobal(state, function);
    lua_pushinteger(state, lua_Integer{talkOf(state).item} + 1);
    lua_call(state, 1, 1);
}

int askUrgency(lua_State* state) {
    callWithItem(state, "urgency");
    if (lua_isnil(state, -1)) return 0;
    const double urgency = lua_tonumber(state, -1);
    if (lua_type(state, -1) != LUA_TNUMBER || !(urgency >= 0 && urgency <= 1))
        return refuseReply(state, "urgency", "a number from 0 to 1, or nil");
    talkOf(state).urgency = urgency;
    return 0;
}

int askChoice(lua_State* state) {
    PolicyTalk& talk = talkOf(state);
    lua_getglobal(state, "choose");
    lua_pushinteger(state, lua_Integer{talk.person} + 1);
    lua_createtable(state, static_cast<int>(talk.offered.size()), 0);
    for (std::size_t i = 0; i < talk.offered.size(); ++i) {
        lua_pushinteger(state, lua_Integer{talk.offered[i]} + 1);
        lua_rawseti(state, -2, static_cast<lua_Integer>(i) + 1);
    }
    lua_call(state, 2, 1);
    if (lua_toboolean(state, -1) == 0) return 0;
    const lua_Integer reply = lua_tointeger(state, -1);
    const auto found = ranges::find_if(talk.offered, [reply](std::uint32_t item) { return lua_Integer{item} + 1 == reply; });
    if (found == talk.offered.end()) return refuseReply(state, "choose", "one of the items it was offered, or nil");
    talk.chosen = static_cast<std::size_t>(found - talk.offered.begin());
    return 0;
}

int askEnough(lua_State* state) {
    callWithItem(state, "enough");
    if (lua_isnil(state, -1)) return 0;
    if (!lua_isboolean(state, -1)) return refuseReply(state, "enough", "true, false or nil");
    talkOf(state).enough = lua_toboolean(state, -1) != 0;
    return 0;
}

class LuaPolicy final : public AskingPolicy {
public:
    explicit LuaPolicy(const CrowdBoard& board)
        : name_(std::filesystem::path(board.plan.settings.script).filename().string()), talk_{{board}} {}

    Status open(std::uint64_t seed) {
        Result<std::unique_ptr<LuaSandbox>> sandbox =
            LuaSandbox::load(name_, talk_.board.plan.scriptText, static_cast<BoardInLua*>(&talk_), addBoardFunctions);
        if (!sandbox) return sandbox.error().in(name_);
        sandbox_ = std::move(*sandbox);
        sandbox_->seed(seed);
        if (const Status read = sandbox_->run(readDefinitions, kPolicyInstructions); !read) return read.error().in(name_);
        return Done{};
    }

    Result<std::optional<double>> urgency(std::uint32_t item) override {
        talk_.item = item;
        return talk_.hasUrgency ? ask(askUrgency, talk_.urgency) : AskingPolicy::urgency(item);
    }

    [[nodiscard]] std::size_t choices() const override { return talk_.choices; }

    Result<std::optional<std::size_t>> choose(std::uint32_t person, std::span<const std::uint32_t> offered) override {
        talk_.person = person;
        talk_.offered = offered;
        return talk_.hasChoose ? ask(askChoice, talk_.chosen) : AskingPolicy::choose(person, offered);
    }

    Result<std::optional<bool>> enough(std::uint32_t item) override {
        talk_.item = item;
        return talk_.hasEnough ? ask(askEnough, talk_.enough) : AskingPolicy::enough(item);
    }

private:
    template <class Reply>
    Result<std::optional<Reply>> ask(lua_CFunction question, std::optional<Reply>& reply) {
        reply.reset();
        if (const Status ran = sandbox_->run(question, kPolicyInstructions); !ran) return ran.error().in(name_);
        return reply;
    }

    std::string name_;
    PolicyTalk talk_;
    std::unique_ptr<LuaSandbox> sandbox_;
};

}  // namespace

Result<std::unique_ptr<AskingPolicy>> makeLuaPolicy(const CrowdBoard& board, std::uint64_t seed) {
    auto policy = std::make_unique<LuaPolicy>(board);
    if (const Status opened = policy->open(seed); !opened) return opened.error();
    return std::unique_ptr<AskingPolicy>(std::move(policy));
}

Status checkLuaPolicy(const SystemPlan* plan) {
    const CrowdPlan* crowd = crowdPlanOf(plan);
    if (crowd == nullptr || crowd->settings.script.empty()) return Done{};
    const CrowdBoard board(*crowd);
    return LuaPolicy(board).open(1);
}

}  // namespace loom
