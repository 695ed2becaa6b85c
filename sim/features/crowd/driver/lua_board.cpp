#include "sim/features/crowd/driver/lua_board.h"

#include <algorithm>
#include <cstddef>
#include <limits>
#include <span>
#include <string>

#include "core/base/ranges.h"
#include "sim/features/schedulers/script_values.h"

namespace loom {

namespace {

// One call of a function of the board: its arguments, and its results.
class BoardCall {
public:
    explicit BoardCall(lua_State* state) : state_(state), own_(*static_cast<BoardInLua*>(LuaSandbox::contextOf(state))) {}

    [[nodiscard]] const CrowdBoard& board() const { return own_.board; }
    [[nodiscard]] const CrowdPlan& plan() const { return own_.board.plan; }
    [[nodiscard]] std::vector<Label>& scratch() const { return own_.labels; }

    [[nodiscard]] std::uint32_t indexAt(int argument, std::size_t count, const char* what) const {
        return script::idAt(state_, argument, count, what);
    }
    [[nodiscard]] std::uint32_t item() const { return indexAt(1, board().items.size(), "items"); }
    [[nodiscard]] std::uint32_t person() const { return indexAt(1, board().people.size(), "people"); }
    [[nodiscard]] std::uint32_t label(int argument) const { return indexAt(argument, plan().job->classes.size(), "classes"); }
    [[nodiscard]] const std::vector<BoardVote>& votes() const { return board().items[item()].votes; }
    [[nodiscard]] const PersonStanding& standing() const { return board().people[person()]; }

    // Returns the number of values, as Lua expects of a function.
    int give(const auto&... values) const {
        (push(values), ...);
        return static_cast<int>(sizeof...(values));
    }

private:
    void push(double number) const { lua_pushnumber(state_, number); }
    void push(std::integral auto whole) const { lua_pushinteger(state_, static_cast<lua_Integer>(whole)); }
    void push(const std::string& text) const { lua_pushlstring(state_, text.data(), text.size()); }

    lua_State* state_;
    BoardInLua& own_;
};

struct BoardFunction {
    const char* name;
    int (*body)(const BoardCall&);
};

// A tie goes to the first class.
int leaderOfItem(const BoardCall& call) {
    std::vector<Label>& labels = call.scratch();
    labels.clear();
    for (const BoardVote& vote : call.votes()) labels.push_back(vote.label);
    if (labels.empty()) return 0;
    std::ranges::sort(labels);
    Label leader = 0;
    std::ptrdiff_t most = 0, next = 0;
    for (auto from = labels.begin(); from != labels.end();) {
        const auto to = std::upper_bound(from, labels.end(), *from);
        if (to - from > most) leader = *from;
        next = std::max(next, std::min(most, to - from));
        most = std::max(most, to - from);
        from = to;
    }
    return call.give(leader + 1, most, next);
}

int answerOfItem(const BoardCall& call) {
    const BoardVote& vote = call.votes()[call.indexAt(2, call.votes().size(), "answers to this item")];
    return call.give(vote.label + 1, vote.person + 1);
}

int votesOfItem(const BoardCall& call) {
    const std::vector<BoardVote>& votes = call.votes();
    return call.give(ranges::count(votes, static_cast<Label>(call.label(2)), &BoardVote::label));
}

int guessOfItem(const BoardCall& call) {
    const ModelGuess guess = call.board().items[call.item()].guessed ? call.plan().guessOf(call.item()) : ModelGuess{};
    return guess.label == kNoLabel ? 0 : call.give(guess.label + 1, guess.confidence);
}

int beliefOfItem(const BoardCall& call) {
    const ItemBelief belief = call.board().belief(call.item(), call.plan().settings.modelVotes);
    return call.give(belief.label + 1, belief.posterior);
}

constexpr BoardFunction kItemFunctions[] = {
    {"name", [](const BoardCall& call) { return call.give(call.plan().job->items[call.item()].name); }},
    {"answers", [](const BoardCall& call) { return call.give(call.votes().size()); }},
    {"out", [](const BoardCall& call) { return call.give(call.board().items[call.item()].out); }},
    {"answer", answerOfItem},
    {"votes", votesOfItem},
    {"leader", leaderOfItem},
    {"belief", beliefOfItem},
    {"guess", guessOfItem}};

constexpr BoardFunction kPeopleFunctions[] = {
    {"name",
     [](const BoardCall& call) { return call.give(call.plan().platform->node(call.plan().people[call.person()].node).name); }},
    {"pay", [](const BoardCall& call) { return call.give(call.plan().people[call.person()].traits.pay); }},
    {"reputation", [](const BoardCall& call) { return call.give(call.board().reputation(call.person())); }},
    {"answers", [](const BoardCall& call) { return call.give(call.standing().answers); }},
    {"record", [](const BoardCall& call) { return call.give(call.standing().right, call.standing().wrong); }},
    {"known", [](const BoardCall& call) { return call.give(call.standing().knownRight, call.standing().known); }},
    {"streak", [](const BoardCall& call) { return call.give(call.standing().streak); }}};

constexpr BoardFunction kClassFunctions[] = {
    {"name", [](const BoardCall& call) { return call.give(call.plan().job->classes[call.label(1)]); }}};

constexpr BoardFunction kCrowdFunctions[] = {
    {"now", [](const BoardCall& call) { return call.give(call.board().now.seconds()); }},
    {"spent", [](const BoardCall& call) { return call.give(call.board().spent); }},
    {"budget", [](const BoardCall& call) {
         return call.give(call.plan().settings.budget.value_or(std::numeric_limits<double>::infinity()));
     }}};

int callBoardFunction(lua_State* state) {
    return static_cast<const BoardFunction*>(lua_touserdata(state, lua_upvalueindex(1)))->body(BoardCall(state));
}

int lengthInUpvalue(lua_State* state) {
    lua_pushvalue(state, lua_upvalueindex(1));
    return 1;
}

void addBoardTable(lua_State* state, const char* name, std::span<const BoardFunction> functions, std::size_t length) {
    lua_newtable(state);
    for (const BoardFunction& function : functions) {
        lua_pushlightuserdata(state, const_cast<BoardFunction*>(&function));  // never written
        lua_pushcclosure(state, callBoardFunction, 1);
        lua_setfield(state, -2, function.name);
    }
    lua_newtable(state);
    lua_pushinteger(state, static_cast<lua_Integer>(length));
    lua_pushcclosure(state, lengthInUpvalue, 1);
    lua_setfield(state, -2, "__len");
    lua_setmetatable(state, -2);
    lua_setglobal(state, name);
}

}  // namespace

int addBoardFunctions(lua_State* state) {
    const CrowdPlan& plan = BoardCall(state).plan();
    addBoardTable(state, "items", kItemFunctions, plan.items());
    addBoardTable(state, "people", kPeopleFunctions, plan.people.size());
    addBoardTable(state, "classes", kClassFunctions, plan.job->classes.size());
    addBoardTable(state, "crowd", kCrowdFunctions, 0);
    return 0;
}

}  // namespace loom
