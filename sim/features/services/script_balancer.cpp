#include "sim/features/services/script_balancer.h"

#include <filesystem>
#include <utility>

#include "core/features/lua/lua_sandbox.h"

namespace loom {

struct ScriptBalancer::Lua {
    static constexpr std::uint64_t kInstructions = 10'000'000;  // the limit of one call

    static int findChoose(lua_State* state) {
        return lua_getglobal(state, "choose") == LUA_TFUNCTION ? 0 : luaL_error(state, "a balancer defines choose(instances)");
    }

    static int callChoose(lua_State* state) {
        ScriptBalancer& own = *static_cast<ScriptBalancer*>(LuaSandbox::contextOf(state));
        lua_getglobal(state, "choose");
        lua_createtable(state, static_cast<int>(own.candidates_.size()), 0);
        lua_Integer count = 0;
        for (const Candidate& each : own.candidates_) {
            lua_createtable(state, 0, 4);
            for (const auto& [key, value] : {std::pair("number", each.number),
                                             {"running", each.running},
                                             {"waiting", each.waiting},
                                             {"workers", own.workers_}}) {
                lua_pushinteger(state, static_cast<lua_Integer>(value));
                lua_setfield(state, -2, key);
            }
            lua_rawseti(state, -2, ++count);
        }
        lua_call(state, 1, 1);
        const lua_Integer place = lua_tointeger(state, -1);
        if (place < 1 || place > count) return luaL_error(state, "choose() must return a place in its list, from 1 to %I", count);
        own.chosen_ = own.candidates_[static_cast<std::size_t>(place - 1)].number;
        return 0;
    }
};

ScriptBalancer::~ScriptBalancer() = default;

Result<std::unique_ptr<ScriptBalancer>> ScriptBalancer::open(const ServicePlan& plan, std::uint64_t seed) {
    auto made = std::make_unique<ScriptBalancer>();
    made->name_ = std::filesystem::path(plan.script).filename().string();
    made->workers_ = plan.requestsPerReplica;
    Result<std::unique_ptr<LuaSandbox>> sandbox = LuaSandbox::load(made->name_, plan.scriptText, made.get(), nullptr);
    if (!sandbox) return sandbox.error().in(made->name_);
    made->sandbox_ = std::move(*sandbox);
    made->sandbox_->seed(seed);
    if (const Status found = made->sandbox_->run(Lua::findChoose, Lua::kInstructions); !found)
        return found.error().in(made->name_);
    return made;
}

Result<std::size_t> ScriptBalancer::choose(std::vector<Candidate> candidates) {
    candidates_ = std::move(candidates);
    if (const Status ran = sandbox_->run(Lua::callChoose, Lua::kInstructions); !ran) return ran.error().in(name_);
    return chosen_;
}

}  // namespace loom
