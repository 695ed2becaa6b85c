#include "core/features/ranks/model/rank_lua.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <utility>

#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/lua/lua_sandbox.h"
#include "core/features/ranks/collectives/collective_names.h"
#include "core/features/ranks/model/lua_value_hash.h"
#include "core/features/ranks/model/rank_syntax.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {

namespace {

constexpr const char* kRankScriptName = "program.lua";
constexpr double kInstructionsOfCall = 25;  // this many Lua instructions count as one call against kMaxRankCalls
constexpr double kLargestLuaWhole = 1e15;
constexpr int kDepthOfRoundState = 2;  // covers a function's upvalues, including the globals, and their own upvalues

struct RankScript {
    std::string text;
    std::map<std::string, RankQuantity> constants;
    std::uint64_t seed = 1;
    std::vector<RankCall> calls;  // in the order of rankCallNames()
};

// Lua's errors skip destructors. So the methods here read their arguments without raising one and fail through the recorder,
// and rankFunction() raises the error when they have returned.
class LuaRank {
public:
    LuaRank(const RankScript& rankScript, RankRecorder& recorder)
        : script(rankScript), mpi(recorder), communicators{{0, recorder.rank()}} {}

    // The methods below return the Lua function's result, if it has one.
    using Answer = std::optional<double>;

    Answer compute() {
        const RankQuantity amount = quantity(1, Message("a time in seconds, or a text such as \"10 ms\" or \"2 Gflop\""));
        if (amount.unit == RankQuantity::kFlop)
            mpi.compute(amount.value);
        else
            mpi.computeFor(inUnit(amount, RankQuantity::kSeconds, Message("a time or work")));
        return {};
    }
    Answer work() {
        mpi.compute(inUnit(quantity(1, Message("work in flop")), RankQuantity::kFlop, Message("work")));
        return {};
    }
    Answer call() {
        const RankCall& kind = script.calls[static_cast<std::size_t>(lua_tointeger(state, lua_upvalueindex(1)))];
        const std::uint32_t request = kind.kind == RankStatement::Kind::collective ? collective(kind) : message(kind);
        return kind.style == CallStyle::immediate ? Answer(request) : Answer();
    }
    Answer wait() {
        if (lua_gettop(state) == 0) mpi.fail(Message("expected a request; mpi.waitall() waits for all"));
        for (int i = 1; i <= lua_gettop(state); ++i) {
            if (!lua_istable(state, i)) waitFor(i);
            for (lua_Integer k = 1; lua_istable(state, i) && k <= static_cast<lua_Integer>(lua_rawlen(state, i)) && mpi.status();
                 ++k) {
                lua_rawgeti(state, i, k);
                waitFor(-1);
                lua_pop(state, 1);
            }
        }
        return {};
    }
    Answer waitAll() {
        if (lua_gettop(state) > 0) return wait();
        mpi.waitAll();
        return {};
    }
    Answer save() {
        mpi.save();
        return {};
    }
    // Returns an index into `communicators`.
    Answer split() {
        const double color = lua_isnoneornil(state, 1) ? -1 : whole(1, 0, kLargestLuaWhole, Message("a color from 0, or nil"));
        const double key =
            lua_isnoneornil(state, 2) ? 0 : whole(2, -kLargestLuaWhole, kLargestLuaWhole, Message("a whole number as the key"));
        const Communicators::Membership joined =
            mpi.split(options(3, {"comm"}).communicator, static_cast<std::int64_t>(color), static_cast<std::int64_t>(key));
        if (joined.group == Communicators::kNone) return {};
        communicators.push_back(joined);
        return static_cast<double>(communicators.size() - 1);
    }
    Answer constant() {
        const std::string name = text(1, Message("the name of a constant"));
        const RankQuantity usual = quantity(2, Message("the constant's default value"));
        const auto given = script.constants.find(name);
        const Result<RankQuantity> value =
            given == script.constants.end() ? usual : overriddenConstant(name, usual, given->second);
        if (!value) mpi.fail(value.error().cause);
        return value ? value->value : 0;
    }
    Answer times() {
        const double rounds = number(1, Message("a number of rounds"));
        if (!lua_isfunction(state, 2)) expected(2, Message("a function"));
        mpi.repeat(rounds, [this] {
            RandomStream before = LuaSandbox::of(state).stream();
            const std::uint64_t variables = stateOfRound();
            lua_pushvalue(state, 2);
            if (lua_pcall(state, 0, 0, 0) != LUA_OK)
                mpi.fail(lua_type(state, -1) == LUA_TSTRING ? Message::verbatim(lua_tostring(state, -1))
                                                            : Message("the script raised an error"));
            return before.next() == RandomStream(LuaSandbox::of(state).stream()).next() && variables == stateOfRound();
        });
        return {};
    }
    Answer unknown() {
        std::vector<std::string> known{"rank", "size",    "ANY",  "NONE",  "compute", "work",
                                       "wait", "waitall", "save", "split", "const",   "times"};
        known.insert(known.end(), rankCallNames().begin(), rankCallNames().end());
        mpi.fail(unknownWord(Message("member of mpi"), text(2, Message("a name")), known));
        return {};
    }

    const RankScript& script;
    RankRecorder& mpi;
    std::vector<Communicators::Membership> communicators;
    lua_State* state = nullptr;
    std::string failure;  // kept here because raising an error in Lua skips destructors
    int failedLine = 0;   // the line of the first call that failed

private:
    struct Options {
        Communicators::Membership communicator;
        double tag = 0;
        Collective collective = {};
    };

    void expected(int index, const Message& what) {
        const bool isNumber = lua_type(state, index) == LUA_TNUMBER;
        mpi.fail(Message("expected %1, found %2",
                         {what, isNumber ? formatNumber(lua_tonumber(state, index)) : luaL_typename(state, index)}));
    }
    double number(int index, const Message& what) {
        if (lua_type(state, index) != LUA_TNUMBER) expected(index, what);
        return lua_tonumber(state, index);
    }
    double whole(int index, double low, double high, const Message& what) {
        const double value = number(index, what);
        if (value >= low && value <= high && value == std::floor(value)) return value;
        expected(index, what);
        return 0;
    }
    std::string text(int index, const Message& what) {
        if (lua_type(state, index) == LUA_TSTRING)
            return std::string(std::string_view(lua_tostring(state, index)).substr(0, 100));
        expected(index, what);
        return {};
    }
    RankQuantity quantity(int index, const Message& what) {
        if (lua_type(state, index) != LUA_TSTRING) return {number(index, what)};
        const std::string written = text(index, what);
        if (const auto known = quantities_.find(written); known != quantities_.end()) return known->second;
        const Result<RankQuantity> value = parseRankQuantity(written);
        if (!value) mpi.fail(value.error().cause);
        if (quantities_.size() > 1000) quantities_.clear();
        return quantities_[written] = value ? *value : RankQuantity{};
    }
    double inUnit(const RankQuantity& value, const RankQuantity::Unit& unit, const Message& what) {
        if (value.unit != unit && value.unit != RankQuantity::kPlain)
            mpi.fail(Message("expected %1, found %2", {what, value.text()}));
        return value.value;
    }
    double bytes(int index) {
        return inUnit(quantity(index, Message("a size in bytes, or a text such as \"1 MB\"")), RankQuantity::kBytes,
                      Message("a size"));
    }

    // Hashes the state by which the body of mpi.times could distinguish one iteration from the next.
    std::uint64_t stateOfRound() {
        lua_pushvalue(state, 2);
        double visited = 0;
        const std::uint64_t hash = popHashOfLuaValue(state, kDepthOfRoundState, visited);
        mpi.spend(visited / kInstructionsOfCall);
        return hash;
    }

    void waitFor(int index) {
        mpi.wait(static_cast<std::uint32_t>(whole(index, 0, RankOperation::kBlocking, Message("a request"))));
    }

    Communicators::Membership communicatorOnTop() {
        if (!lua_istable(state, -1)) {
            expected(-1, Message("a communicator from mpi.split"));
            return communicators.front();
        }
        lua_rawgeti(state, -1, 0);
        const double place =
            whole(-1, 0, static_cast<double>(communicators.size() - 1), Message("a communicator from mpi.split"));
        lua_pop(state, 1);
        return communicators[static_cast<std::size_t>(place)];
    }

    // The option's value is on top of the Lua stack.
    void option(const std::string& key, Options& out) {
        if (key == "comm") out.communicator = communicatorOnTop();
        if (key == "tag") out.tag = number(-1, Message("a tag"));
        if (key == "root")
            out.collective.root = static_cast<std::uint32_t>(whole(-1, 0, UINT32_MAX, Message("a rank as the root")));
        if (key == "segments")
            out.collective.segments = static_cast<std::uint32_t>(whole(-1, 0, UINT32_MAX, Message("a number of segments")));
        if (key != "algorithm") return;
        const Result<CollectiveAlgorithm> algorithm = parseCollectiveAlgorithm(text(-1, Message("the name of an algorithm")));
        if (!algorithm) return mpi.fail(algorithm.error().cause);
        out.collective.algorithm = *algorithm;
    }

    Options options(int index, std::initializer_list<std::string_view> known) {
        Options out{communicators.front()};
        if (lua_gettop(state) > index) mpi.fail(Message("the call has too many arguments"));
        if (!lua_isnoneornil(state, index) && !lua_istable(state, index))
            expected(index, Message("a table of options, such as {tag = 1}"));
        if (!lua_istable(state, index)) return out;
        for (lua_pushnil(state); lua_next(state, index) != 0; lua_pop(state, 1)) {
            const std::string key = text(-2, Message("the name of an option"));
            if (ranges::count(known, key) == 0)
                mpi.fail(unknownWord(Message("option"), key, std::vector<std::string>(known.begin(), known.end())));
            option(key, out);
        }
        return out;
    }

    std::uint32_t message(const RankCall& kind) {
        const bool sends = kind.kind != RankStatement::Kind::receive, both = kind.kind == RankStatement::Kind::sendReceive;
        const int arguments = both ? 3 : sends ? 2 : 1;
        MessageCall first{.peer = number(1, Message("a rank")), .mode = kind.mode};
        const double from = both ? number(2, Message("a rank")) : 0;
        if (sends) first.bytes = bytes(arguments);
        const Options given = options(arguments + 1, {"tag", "comm"});
        first.tag = given.tag;
        first.group = given.communicator.group;
        if (!both) return sends ? mpi.send(first, kind.style) : mpi.receive(first, kind.style);
        mpi.sendReceive(first, {from, 0, first.tag, first.group});
        return RankOperation::kBlocking;
    }

    std::uint32_t collective(const RankCall& kind) {
        const bool isBarrier = kind.collective == CollectiveKind::barrier;
        const double size = isBarrier ? 0 : bytes(1);
        Options given = hasRoot(kind.collective) ? options(2, {"root", "algorithm", "segments", "comm"})
                                                 : options(isBarrier ? 1 : 2, {"algorithm", "segments", "comm"});
        given.collective.kind = kind.collective;
        given.collective.bytes = size;
        return mpi.collective(given.collective, given.communicator.group, kind.style);
    }

    std::map<std::string, RankQuantity> quantities_;  // cache of parsed texts
};

LuaRank& luaRankOf(lua_State* state) { return *static_cast<LuaRank*>(LuaSandbox::contextOf(state)); }

template <LuaRank::Answer (LuaRank::*kMethod)()>
int rankFunction(lua_State* state) {
    LuaRank& rank = luaRankOf(state);
    lua_Debug caller{};
    if (lua_getstack(state, 1, &caller) != 0) lua_getinfo(state, "l", &caller);
    rank.mpi.at(static_cast<std::uint32_t>(std::max(0, caller.currentline)));
    const LuaRank::Answer answer = (rank.*kMethod)();
    if (!rank.mpi.status()) {
        if (rank.failedLine <= 0) rank.failedLine = caller.currentline;
        const std::string& cause = rank.failure = rank.mpi.status().error().cause.english();
        if (cause.starts_with(kRankScriptName))  // an error that Lua raised inside mpi.times
            lua_pushstring(state, cause.c_str());
        else
            lua_pushfstring(state, "%s:%d: %s", kRankScriptName, rank.failedLine, cause.c_str());
        return lua_error(state);
    }
    if (!answer) return 0;
    if (*answer == std::floor(*answer) && std::fabs(*answer) <= kLargestLuaWhole)
        lua_pushinteger(state, static_cast<lua_Integer>(*answer));
    else
        lua_pushnumber(state, *answer);
    return 1;
}

// Sets the fields of the table on top of the Lua stack.
void setRankAndSize(lua_State* state, const Communicators::Membership& membership) {
    lua_pushinteger(state, membership.place);
    lua_setfield(state, -2, "rank");
    lua_pushinteger(state, luaRankOf(state).mpi.size(membership.group));
    lua_setfield(state, -2, "size");
}

int splitFunction(lua_State* state) {
    if (rankFunction<&LuaRank::split>(state) == 0) return 0;
    lua_newtable(state);
    lua_insert(state, -2);
    lua_rawseti(state, -2, 0);
    setRankAndSize(state, luaRankOf(state).communicators.back());
    return 1;
}

int addMpiTable(lua_State* state) {
    LuaRank& rank = luaRankOf(state);
    rank.state = state;
    LuaSandbox::of(state).stream() = RandomStream(rank.script.seed, Purpose::rankProgram, rank.mpi.rank());
    constexpr luaL_Reg kFunctions[]{{"compute", rankFunction<&LuaRank::compute>},
                                    {"work", rankFunction<&LuaRank::work>},
                                    {"wait", rankFunction<&LuaRank::wait>},
                                    {"waitall", rankFunction<&LuaRank::waitAll>},
                                    {"save", rankFunction<&LuaRank::save>},
                                    {"const", rankFunction<&LuaRank::constant>},
                                    {"times", rankFunction<&LuaRank::times>},
                                    {"split", splitFunction},
                                    {nullptr, nullptr}};
    lua_newtable(state);
    luaL_setfuncs(state, kFunctions, 0);
    for (std::size_t i = 0; i < rankCallNames().size(); ++i) {
        lua_pushinteger(state, static_cast<lua_Integer>(i));
        lua_pushcclosure(state, rankFunction<&LuaRank::call>, 1);
        lua_setfield(state, -2, rankCallNames()[i].c_str());
    }
    setRankAndSize(state, rank.communicators.front());
    lua_pushnumber(state, MessageCall::kAny);
    lua_setfield(state, -2, "ANY");
    lua_pushnumber(state, MessageCall::kNobody);
    lua_setfield(state, -2, "NONE");
    lua_newtable(state);
    lua_pushcfunction(state, rankFunction<&LuaRank::unknown>);
    lua_setfield(state, -2, "__index");
    lua_setmetatable(state, -2);
    lua_setglobal(state, "mpi");
    return 0;
}

Status runRankScript(const RankScript& script, RankRecorder& mpi) {
    LuaRank rank(script, mpi);
    const Result<std::unique_ptr<LuaSandbox>> sandbox = LuaSandbox::load(kRankScriptName, script.text, &rank, addMpiTable);
    if (sandbox) mpi.spend(static_cast<double>((*sandbox)->instructionsUsed()) / kInstructionsOfCall);
    if (sandbox && mpi.status()) return Done{};
    const Error& error = sandbox ? mpi.status().error() : sandbox.error();
    return failureAt(error.place, "rank %1: %2", {mpi.rank(), error.cause});
}

// Whether the line calls a member of `mpi` or gives one a local name, outside the comments of Lua and of texts.
bool usesMpiTable(std::string_view line) {
    line = withoutLeadingBlanks(line);
    if (line.starts_with('#')) return false;
    line = line.substr(0, std::min(line.find("--"), line.find(" # ")));
    const auto inName = [&](std::size_t at) {
        return at < line.size() && (std::isalnum(static_cast<unsigned char>(line[at])) != 0 || line[at] == '_');
    };
    for (std::size_t at = line.find("mpi."); at != std::string_view::npos; at = line.find("mpi.", at + 1)) {
        std::size_t end = at + 4;
        while (inName(end)) ++end;
        if (inName(at - 1) || end == at + 4) continue;
        const std::string_view next = withoutLeadingBlanks(line.substr(end, 20)).substr(0, 1);
        if (next == "(" || next == "\"" || next == "{" || line.starts_with("local ")) return true;
    }
    return false;
}

}  // namespace

bool looksLikeRankLua(std::string_view content) {
    if (const std::string_view first = withoutLeadingBlanks(content).substr(0, 1); first == "{" || first == "[" || first == "<")
        return false;
    Lines lines(content.substr(0, LuaSandbox::kMostText));
    for (std::string_view line; lines.next(line);)
        if (usesMpiTable(line)) return true;
    return false;
}

Result<RankJob> readRankLua(std::string_view text, const RankSource& source) {
    if (text.size() > LuaSandbox::kMostText) return failure("a script may have at most 1 MB");
    Result<std::map<std::string, RankQuantity>> constants = parseRankConstants(source.constants);
    if (!constants) return constants.error();
    for (const auto& [name, value] : *constants)
        if (text.find('"' + name + '"') == std::string_view::npos && text.find(shown(name)) == std::string_view::npos)
            return failure("the script has no mpi.const(\"%1\", ...)", {name});
    const auto script = std::make_shared<RankScript>(RankScript{std::string(text), std::move(*constants), source.seed, {}});
    for (const std::string& name : rankCallNames()) script->calls.push_back(*rankCallOf(name));
    RankJob job = jobOfProgram({}, source.ranks, [script](RankRecorder& mpi) { return runRankScript(*script, mpi); });
    job.format = "program of ranks in Lua";
    return job;
}

}  // namespace loom
