// Scripts against the built-in schedulers they describe, and what happens when they err.
#include "sim/features/schedulers/lua_scheduler.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "core/scenario/scenario.h"
#include "core/features/checker/checker.h"
#include "sim/analysis/explain/reasons.h"
#include "tests/support/paths.h"
#include "tests/support/reference_instance.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace lua_scheduler_test {

const std::string kFolder = "examples/10-write-your-own/";

// A Cholesky factorisation on uneven nodes that share their links.
ScenarioFile cholesky(const std::string& scheduler) {
    ScenarioFile file;
    file.workload = *parseSpec("cholesky[tiles=6,tile=960]");
    file.platform = *parseSpec("star[nodes=5,bandwidth=1Gbps,speeds=2Gf;1Gf;500Mf]");
    file.network = *parseSpec("max-min");
    file.scheduler = Spec{scheduler, {}};
    file.baseFolder = sourcePath();
    return file;
}

RunPtr run(const ScenarioFile& file) {
    const Result<ScenarioPtr> scenario = resolveScenario(file);
    EXPECT_TRUE(scenario) << scenario.error().text();
    RunControl control;
    const Result<RunPtr> run = simulate(*scenario, control);
    EXPECT_TRUE(run) << run.error().text();
    return *run;
}

// The error of running a script of this text; unless told otherwise, on three tasks in a row.
std::string errorOf(const std::string& text, const WorkloadSource& workload = *parseSpec("chain[tasks=3]")) {
    ScenarioFile file;
    file.workload = workload;
    const Result<ScenarioPtr> scenario = resolveScenario(file);
    auto scheduler = makeLuaScheduler("my.lua", text);
    if (!scheduler) return scheduler.error().text();
    const Estimator estimate = (*scenario)->estimator();
    std::vector<Placement> placements;
    std::vector<NodeView> nodes(estimate.platform().nodeCount(), NodeView{true, 1, 1e18});
    const NodeSet open = openNodes(nodes);
    const TaskId ready[] = {TaskId(0)};
    const View view{estimate, Time::zero(), ready, nodes, nullptr, 1, &open};
    if ((*scheduler)->isStatic()) (*scheduler)->plan(view, placements, nullptr);
    else (*scheduler)->react(view, placements, nullptr);
    return (*scheduler)->failure() != nullptr ? (*scheduler)->failure()->text() : "fine";
}

TEST(LuaScheduler, SeesTheTermsOfTasks) {
    InlineWorkload workload;
    workload.tasks.resize(2);
    workload.tasks[0].id = "plain";
    workload.tasks[1].id = "choosy";
    workload.tasks[1].terms = {2, false, {"n1", "n2"}, "", "copies", "ring", {}};
    EXPECT_EQ(errorOf("function react()\n"
                      "  assert(tasks.parts(1) == 1 and #tasks.on(1) == 0 and tasks.apart(1) == nil and tasks.together(1) == nil)\n"
                      "  assert(tasks.parts(2) == 2 and table.concat(tasks.on(2), ' ') == 'n1 n2')\n"
                      "  assert(tasks.apart(2) == 'copies' and tasks.together(2) == 'ring')\n"
                      "end",
                      workload),
              "fine");
}

// A script and the scheduler of the registry that it is.
class ReferenceScripts : public testing::TestWithParam<std::pair<const char*, const char*>> {};

TEST_P(ReferenceScripts, PlanExactlyWhatTheBuiltInOnePlans) {
    const nlohmann::json instances = readReference("schedules.json")["instances"];
    const std::string file = GetParam().first, name = GetParam().second;
    std::size_t compared = 0;
    for (const nlohmann::json& json : instances) {
        const auto instance = readInstance(json);
        if (name == "min-min" && instance->graph.taskCount() > 200) continue;  // the script's loop is cubic
        const Plan own = planWith(name, instance->estimate);
        const Plan script = planWith(kFolder + file, instance->estimate);
        for (std::size_t t = 0; t < own.byTask.size(); ++t) {
            ASSERT_EQ(script.byTask[t].node, own.byTask[t].node) << json["name"] << " task " << t;
            ASSERT_EQ(script.byTask[t].start, own.byTask[t].start) << json["name"] << " task " << t;
        }
        ++compared;
    }
    EXPECT_GE(compared, 60u);
    std::printf("%s: the same plan on %zu instances\n", file.c_str(), compared);
}

INSTANTIATE_TEST_SUITE_P(Examples, ReferenceScripts, testing::Values(std::pair("heft.lua", "heft"), std::pair("short-heft.lua", "heft"), std::pair("min-min.lua", "min-min")));

TEST(LuaScheduler, FifoOfAPageRunsAsTheBuiltInOne) {
    const RunPtr script = run(cholesky(kFolder + "fifo.lua"));
    const RunPtr own = run(cholesky("fifo"));
    EXPECT_EQ(fingerprint(*script->trace), fingerprint(*own->trace));
}

TEST(LuaScheduler, RunsPassTheCheckerAndRepeat) {
    for (const char* name : {"heft.lua", "min-min.lua", "fifo.lua", "locality.lua"}) {
        const RunPtr first = run(cholesky(kFolder + name));
        EXPECT_EQ(first->outcome, Outcome::finished) << name << ": " << first->failure;
        EXPECT_TRUE(checkTrace(*first).empty()) << name;
        EXPECT_EQ(fingerprint(*first->trace), fingerprint(*run(cholesky(kFolder + name))->trace)) << name;
    }
}

TEST(LuaScheduler, ExplainsInItsOwnWords) {
    const Result<ScenarioPtr> scenario = resolveScenario(cholesky(kFolder + "locality.lua"));
    RunControl control;
    const Decision decision = explainScenario(*scenario, TaskId(3), control).value().reasons.decisions.at(0).decision;
    EXPECT_EQ(decision.rule, "the free node that has to fetch the fewest bytes");
    EXPECT_EQ(decision.scoreName, "bytes to fetch");
    EXPECT_EQ(decision.candidates.size(), 5u);
}

TEST(LuaScheduler, UsualMistakesSayWhatToWrite) {
    for (const auto& [body, advice] : {std::pair("schedule.place(0, 1)", "count from 1"),
             {"for _, t in ipairs(tasks) do schedule.place(t, 1) end", "tasks is no list"},
             {"for _, n in pairs(nodes) do\n schedule.place(1, n) end", "nodes is no list"},
             {"for t in tasks.topological() do end", "ipairs(list)"},
             {"for _, n in ipairs(nodes.fitting(1)) do end", "for node, start, finish"},
             {"schedule:place(1, 1)", "a dot"},
             {"place(1, 1)", "calls schedule.place"},
             {"tasks.rank()", "did you mean 'ranks'"},
             {"tasks.successors(1)", "children"},
             {"x = tasks[1].work", "tasks.work(task)"},
             {"table.sort(tasks.topological())", "read-only"},
             {"table.remove(tasks.topological())", "read-only"},
             {"if 1 != 2 then end", "~="},
             {"x = os.time()", "no clock"}}) {
        const std::string said = errorOf(std::string("function plan()\r\n") + body + "\r\nend");
        EXPECT_NE(said.find(advice), std::string::npos) << said;
    }
}

TEST(LuaScheduler, AMistakeEndsTheRunWithFileAndLine) {
    EXPECT_EQ(errorOf("function plan()\n  local x = nil + 1\nend"), "my.lua:2: attempt to perform arithmetic on a nil value");
    EXPECT_EQ(errorOf("function react(ready)\n  place(ready[1], 99)\nend"), "my.lua:2: bad argument #2 to 'place' (99 is not one of the 4 nodes)");
    EXPECT_EQ(errorOf("function plan() schedule.place(2, 1) end"), "my.lua:1: bad argument #1 to 'place' (task 2 comes before its parent 1); tasks.topological() and tasks.by(keys) list parents first");
    EXPECT_EQ(errorOf("function plan() schedule.place(1, 1) end"), "my.lua: plan() left task t1 without a node");
    EXPECT_EQ(errorOf("function react(ready) place(ready[1], 1) place(ready[1], 2) end"),
              "my.lua:1: bad argument #2 to 'place' (the task is placed already, or the node lacks the free resources for it now, or can never run it); ask can_place(task, node) first");
    EXPECT_EQ(errorOf("function react(ready) schedule.place(1, 1) end"), "my.lua:1: schedule is for plan() of a script without react(); react() calls place(task, node)");
}

TEST(LuaScheduler, ARunWhoseScriptErrsFailsWithTheReason) {
    ScenarioFile file = cholesky("tests/sim/logic/script/errs_later.lua");
    const RunPtr failed = run(file);
    EXPECT_EQ(failed->outcome, Outcome::failed);
    EXPECT_EQ(failed->failure, "errs_later.lua:6: enough");
    EXPECT_TRUE(checkTrace(*failed).empty());
    file.scheduler.name = "no/such.lua";
    RunControl control;
    const auto missing = simulate(*resolveScenario(file), control);
    ASSERT_FALSE(missing);
    EXPECT_NE(missing.error().text().find("such.lua"), std::string::npos);
}

// Whether somebody asks why changes nothing: no placements from explain(), and the same draws afterwards.
TEST(LuaScheduler, AskingWhyChangesNothing) {
    const ScenarioFile file = cholesky("tests/sim/logic/script/explains_at_random.lua");
    const RunPtr unasked = run(file);
    ASSERT_EQ(unasked->outcome, Outcome::finished) << unasked->failure;
    std::vector<std::pair<TaskId, NodeId>> placed;
    for (std::size_t i = 0; i < unasked->trace->size(); ++i)
        if (const Record& r = (*unasked->trace)[i]; r.kind == RecordKind::taskPlaced) placed.emplace_back(r.task(), r.node());
    AllDecisions log;
    RunControl control;
    ASSERT_TRUE(watchDecisions(*resolveScenario(file), control, log));
    ASSERT_EQ(log.decisions.size(), placed.size());
    for (std::size_t i = 0; i < placed.size(); ++i) EXPECT_EQ(std::pair(log.decisions[i].task, log.decisions[i].chosen), placed[i]) << i;
}

TEST(LuaScheduler, ExplainCannotPlace) {
    RunControl control;
    AllDecisions log;
    const Status watched = watchDecisions(*resolveScenario(cholesky("tests/sim/logic/script/explain_places.lua")), control, log);
    ASSERT_FALSE(watched);
    EXPECT_EQ(watched.error().text(), "explain_places.lua:7: place and can_place are for react()");
}

TEST(LuaScheduler, FittingNodesAreThoseWhereCanPlaceIsTrue) {
    const std::string body = R"(
function react(ready)
  for _, task in ipairs(ready) do
    local seen = 0
    for node in nodes.fitting(task) do
      for between = seen + 1, node - 1 do assert(not can_place(task, between)) end
      assert(can_place(task, node))
      seen = node
    end
    for after = seen + 1, #nodes do assert(not can_place(task, after)) end
    for node in nodes.fitting(task) do place(task, node) break end
    for node in nodes.fitting(task) do error("placed, and yet it fits") end
  end
end)";
    ScratchFolder folder;
    folder.write("fits.lua", body);
    ScenarioFile file = cholesky("fits.lua");
    file.baseFolder = folder.path().string();
    const RunPtr script = run(file);
    EXPECT_EQ(script->outcome, Outcome::finished) << script->failure;
    EXPECT_EQ(fingerprint(*script->trace), fingerprint(*run(cholesky("fifo"))->trace));
    EXPECT_EQ(errorOf("function react(ready) for n in nodes.fitting(99) do end end"), "my.lua:1: bad argument #1 to 'fitting' (99 is not one of the 3 tasks)");
}

// Start and finish are what asking node by node says, also when two tasks are looked at in turns and after one was placed.
TEST(LuaScheduler, FittingNodesComeWithTheirTimes) {
    const std::string react = R"(
function react(ready, now)
  for _, task in ipairs(ready) do
    for node, start, finish in nodes.fitting(task) do
      assert(math.abs(start - now - data.fetch(task, node)) < 1e-9)
      assert(math.abs(finish - start - estimate.compute(task, node)) < 1e-9)
    end
    for node in nodes.fitting(task) do place(task, node) break end
  end
end)";
    const std::string plan = R"(
function plan()
  local order, seen = tasks.topological(), 0
  for i, task in ipairs(order) do
    local other = order[math.max(1, i - 1)]
    for node, start, finish in nodes.fitting(task) do
      for also, s, f in nodes.fitting(other) do
        local start, finish = schedule.when(other, also)
        assert(s == start and f == finish)
      end
      local s, f = schedule.when(task, node)
      assert(s == start and f == finish)
      seen = seen + 1
    end
    schedule.place(task, i % #nodes + 1)
  end
  assert(seen == #tasks * #nodes)
end)";
    const ScratchFolder folder;
    for (const std::string& body : {react, plan}) {
        folder.write("times.lua", body);
        ScenarioFile file = cholesky("times.lua");
        file.baseFolder = folder.path().string();
        const RunPtr script = run(file);
        EXPECT_EQ(script->outcome, Outcome::finished) << script->failure;
    }
    EXPECT_EQ(errorOf("function plan() for n in nodes.fitting(2) do end end"), "my.lua:1: bad argument #1 to 'fitting' (task 2 comes before its parent 1); tasks.topological() and tasks.by(keys) list parents first");
}

TEST(LuaScheduler, WorkIsUnknownWhereTaskTimesAre) {
    ScratchFolder folder;
    folder.write("work.lua", "function plan() for _, t in ipairs(tasks.topological()) do assert(tasks.work(t) == nil) schedule.place(t, 1) end end");
    ScenarioFile file = cholesky("work.lua");
    file.baseFolder = folder.path().string();
    file.information = *parseSpec("blind");
    EXPECT_EQ(run(file)->outcome, Outcome::finished);
}

TEST(LuaScheduler, ALongPlanStopsWhenItIsCancelled) {
    const auto scheduler = *makeLuaScheduler("my.lua", "function plan()\n  while true do end\nend");
    const ScenarioPtr scenario = *resolveScenario(cholesky("heft"));
    const Estimator estimate = scenario->estimator();
    Progress progress;
    progress.cancel();
    std::vector<Placement> placements;
    scheduler->plan(View{estimate, Time::zero(), {}, {}, nullptr, 1, nullptr, &progress}, placements, nullptr);
    ASSERT_NE(scheduler->failure(), nullptr);
    EXPECT_EQ(scheduler->failure()->text(), "my.lua:2: cancelled");
}

TEST(LuaScheduler, TheListOfReadyTasksEndsWithTheReaction) {
    ScenarioFile file = cholesky("tests/sim/logic/script/keeps_ready.lua");
    const RunPtr failed = run(file);
    EXPECT_EQ(failed->failure, "keeps_ready.lua:4: the list of ready tasks is over when react() returns; copy what is to be kept");
}

TEST(LuaScheduler, PairsGoesThroughReadOnlyLists) {
    EXPECT_EQ(errorOf("function react(ready) for i, task in pairs(ready) do assert(i == 1 and task == 1) place(task, 1) end end"), "fine");
}

TEST(LuaScheduler, PlanPreparesForReact) {
    EXPECT_EQ(errorOf("function plan() order = tasks.topological()[1] end\n"
                      "function react(ready) if order ~= ready[1] then error('not prepared', 0) end place(order, 1) end"),
              "fine");
}

}  // namespace lua_scheduler_test
}  // namespace loom::test
