// What a script sees of a graph that grows, of its allowance, and how it places second attempts.
#include <gtest/gtest.h>

#include "core/files/runfile/load_scenario.h"
#include "core/schedule/planning/piece_plans.h"
#include "sim/features/schedulers/lua_scheduler.h"

namespace loom::test {
namespace {

// Task a writes a file; b and c are added later, and b reads it. Scripts state what they expect with assert().
class LuaGrowth : public testing::Test {
protected:
    void open(const std::string& text) { scheduler_ = std::move(makeLuaScheduler("my.lua", text).value()); }
    View viewOf(std::uint32_t known) const {
        View view{estimate_, Time::zero(), {}, nodes_, nullptr, 1, &open_};
        view.knownTasks = known;
        return view;
    }
    std::string error() const { return (scheduler_->failure() != nullptr ? scheduler_->failure()->cause : Message()).english(); }
    std::string react(const View& view) {
        scheduler_->react(view, placements_, nullptr);
        return error();
    }
    NodeId secondAttempt(std::uint32_t task) {
        const Candidate options[] = {{NodeId(2)}, {NodeId(1)}};
        return scheduler_->placeSecondAttempt(viewOf(3), TaskId(task), NodeId(0), options);
    }

    static constexpr const char* kScenario = R"({"clusterloom": 1, "platform": "star[nodes=3,speeds=1Gf]",
        "workload": {"tasks": [{"id": "a", "work": 1e9}], "files": [{"id": "f", "bytes": 1, "producer": "a"}]},
        "additions": [{"at": 5, "workload": {"files": [{"id": "f", "consumers": ["b"]}, {"id": "g", "bytes": 1, "producer": "c"}],
            "tasks": [{"id": "b", "work": 2e9, "near": "f"}, {"id": "c", "work": 3e9, "wholeNodes": true, "save": {"every": 2}}]}}]})";
    ScenarioPtr scenario_ = resolveScenario(parseScenario(kScenario, "s").value()).value();
    Estimator estimate_ = scenario_->estimator();
    std::vector<NodeView> nodes_ = std::vector<NodeView>(3, NodeView{true, 1, 1e18});
    NodeSet open_ = openNodes(nodes_);
    std::unique_ptr<Scheduler> scheduler_;
    std::vector<Placement> placements_;
};

TEST_F(LuaGrowth, LaterTasksDoNotExist) {
    open(R"(function react()
        assert(#tasks == 1 and #tasks.children(1) == 0 and #tasks.topological() == 1 and #tasks.by({1}) == 1)
        assert(#tasks.ranks() == 1 and tasks.ranks()[1] == 1)
        assert(not pcall(tasks.name, 2) and data.bytes(1) == 1 and not pcall(data.bytes, 2))
    end)");
    EXPECT_EQ(react(viewOf(1)), "");
}

TEST_F(LuaGrowth, GrewNamesWhatIsNew) {
    open(R"(heard = ""
        function plan() heard = heard .. "plan " end
        function grew(first, count) heard = heard .. first .. "+" .. count; rank = tasks.ranks(first) end
        function react()
            if #tasks == 1 then return end
            assert(heard == "plan 2+2" and rank[1] == nil and rank[3] == 3 and tasks.children(1)[1] == 2)
            assert(tasks.near(2) == 1 and tasks.near(3) == nil and tasks.whole_nodes(3) and not tasks.whole_nodes(2))
            assert(tasks.save_every(3) == 2 and tasks.save_every(2) == nil)
        end)");
    for (const std::uint32_t known : {1u, 1u, 3u, 3u}) EXPECT_EQ(react(viewOf(known)), "");
}

TEST_F(LuaGrowth, WithoutGrewAScriptPreparesAgain) {
    open("function plan() rank = tasks.ranks() end function react() assert(#rank == #tasks) end");
    for (const std::uint32_t known : {1u, 3u}) EXPECT_EQ(react(viewOf(known)), "");
}

TEST_F(LuaGrowth, PlacementsUseUpTheAllowance) {
    open(R"(function react()
        assert(nodes.allowance() == 1 and can_place(3, 2))
        place(1, 1)
        assert(nodes.allowance() == 0 and not can_place(3, 2) and not nodes.any_free())
    end)");
    View view = viewOf(3);
    view.allowance = 1;
    EXPECT_EQ(react(view), "");
}

TEST_F(LuaGrowth, AScriptThatPlansKeepsNothingOfAPiece) {
    open(R"(function plan()
            assert(kept == nil)
            kept = tasks.topological()
            for _, t in ipairs(kept) do schedule.place(t, 1) end
        end
        function second_attempt(t, running, options)
            assert(kept == nil and tasks.name(3) == "c" and running == 1)
            return ({options[2], false, running})[t]
        end)");
    planPieces(*scheduler_, viewOf(View::kUnlimited), placements_, nullptr);
    EXPECT_EQ(plannedMakespan(placements_), Time::fromSeconds(10));
    EXPECT_EQ(secondAttempt(0), NodeId(1));
    EXPECT_EQ(secondAttempt(1), NodeId::none());
    EXPECT_EQ(error(), "");
    EXPECT_EQ(secondAttempt(2), NodeId::none());
    EXPECT_EQ(error(), "second_attempt() must return one of the nodes it was given, or nil");
}

}  // namespace
}  // namespace loom::test
