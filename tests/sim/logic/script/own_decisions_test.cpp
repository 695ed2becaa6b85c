// Scripts that name the nodes of a job's parts, choose its size, reject it or plan again. tests/python/test_decisions.py holds
// the templates against separate calculations.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "core/features/checker/checker.h"
#include "core/features/schedulers/script_calls.h"
#include "core/io/text/lines.h"
#include "core/results/causes/cause.h"
#include "core/results/measures/measures.h"
#include "core/schedule/own_schedulers.h"
#include "sim/features/schedulers/lua_scheduler.h"
#include "sim/session/session.h"
#include "tests/support/paths.h"
#include "tests/support/system_run.h"

namespace loom::own_decisions_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

std::string scenarioText(const std::string& scheduler, std::string keys) {
    std::ranges::replace(keys, '\'', '"');
    return R"({"clusterloom": 1, "scheduler": ")" + scheduler + "\", " + keys + "}";
}

RunPtr underTemplate(const std::string& name, const std::string& keys) {
    return test::checkedRun(scenarioText(test::sourcePath("examples/10-write-your-own/" + name), keys));
}

// The checker must accept the run.
Result<RunPtr> underScript(const std::string& script, const std::string& keys) {
    const auto make = [&](const Spec& spec) { return makeLuaScheduler("my.lua", script, {}, spec); };
    ScenarioFile file = parseScenario(scenarioText("own:x", keys), {}).value();
    file.ownSchedulers = std::make_shared<OwnSchedulers>(OwnSchedulers{{{"own:x", make}}});
    const Result<ScenarioPtr> scenario = resolveScenario(file);
    if (!scenario) return scenario.error();
    RunControl control;
    Result<RunPtr> run = simulate(*scenario, control);
    if (run) {
        EXPECT_THAT(checkTrace(**run), IsEmpty());
    }
    return run;
}

std::string failureOf(const std::string& script, const std::string& keys) {
    const Result<RunPtr> run = underScript(script, keys);
    return run ? (*run)->failure.english() : run.error().message().english();
}

double metricOf(const RunPtr& run, const char* name) { return RunMeasures(*run).value(name).value().value; }

// One core needs 80 s, and half of that is serial.
std::string oneJob(const std::string& more) {
    return "'platform': 'star[nodes=3,cores=2,speeds=1Gf;1Gf;0.5Gf]', 'workload': {'tasks': [{'id': 'a', 'work': 80e9, 'parts': "
           "4" +
           more + "}]}";
}
const std::string kMoldable = oneJob(", 'minParts': 1, 'serialFraction': 0.5");

TEST(NamedParts, GiveAMoldableJobItsTimeAndItsCores) {
    for (const auto& [nodes, seconds, cores] :
         {std::tuple("1", 80, 1), {"1, 1", 60, 2}, {"2, 1", 60, 2}, {"1, 3", 120, 2}, {"2, 1, 2, 1", 50, 4}}) {
        const RunPtr run = underScript(std::string("function react() place(1, {") + nodes + "}) end", kMoldable).value();
        EXPECT_EQ(metricOf(run, "makespan"), seconds) << nodes;
        EXPECT_EQ(metricOf(run, "busySeconds"), seconds * cores) << nodes;
        EXPECT_EQ(metricOf(run, "serialSeconds"), 60);
    }
}

// A quarter of the work is done on one core, and the rest takes three quarters of 50 s.
TEST(NamedParts, MayDifferAfterAPreemption) {
    const Result<RunPtr> run = underScript(R"(scheduler{preemptive = true} function react(ready, now)
        if now == 0 then place(1, {1}) wake_at(20) elseif #ready == 0 then preempt(1) else place(1, {1, 1, 2, 2}) end end)",
                                           kMoldable);
    EXPECT_EQ(metricOf(run.value(), "makespan"), 57.5);
}

TEST(NamedParts, CountOnlyTheGpusThatAJobHeld) {
    const Result<RunPtr> run = underScript("function react() place(1, {1}) end", R"('platform': 'star[nodes=1,cores=4,gpus=4]',
        'workload': {'tasks': [{'id': 'a', 'work': 1e14, 'accelerator': 'gpu', 'parts': 4}]},
        'moldable': [{'tasks': '*', 'serialFraction': 0}])");
    EXPECT_EQ(metricOf(run.value(), "makespan"), 40);
    EXPECT_EQ(metricOf(run.value(), "gpuUtilisation"), 0.25);
}

TEST(MoldableJobs, KeepTheirTimesUnderBuiltInSchedulers) {
    const std::string jobs = "'platform': 'star[nodes=1,cores=16]', 'workload': 'jobs[tasks=50,max-width=16,estimates=none]'";
    const RunPtr rigid = test::checkedRun(scenarioText("fcfs", jobs));
    const RunPtr moldable =
        test::checkedRun(scenarioText("fcfs", jobs + ", 'moldable': [{'tasks': '*', 'serialFraction': 0.1}]"));
    EXPECT_NEAR(metricOf(moldable, "meanResponse"), metricOf(rigid, "meanResponse"), 1e-6);
    EXPECT_LT(metricOf(moldable, "areaBound"), metricOf(rigid, "areaBound"));
}

TEST(Rejections, TakeTheDescendantsAndAreNoFailure) {
    const RunPtr run = underScript(R"(scheduler{rejects = true} function react(ready)
        for _, task in ipairs(ready) do tasks.reject(task) assert(tasks.done(task) and not tasks.since(task)) end end)",
                                   "'workload': 'chain[tasks=3]'")
                           .value();
    EXPECT_EQ(run->outcome, Outcome::finished);
    EXPECT_EQ(metricOf(run, "rejectedJobs"), 1);
    EXPECT_EQ(metricOf(run, "dropped"), 3);
}

TEST(Causes, NameAdmissionAndSizes) {
    const std::string jobs =
        "'platform': 'star[nodes=4,cores=4]', 'workload': 'jobs[tasks=80,max-width=16,load=1.5,deadline-factor=3]'";
    EXPECT_THAT(causeOfGap(*test::checkedRun(scenarioText("fcfs", jobs)), *underTemplate("admission.lua", jobs), "meanWait")
                    .clause.english(),
                HasSubstr("80 jobs are admitted instead of"));
    const std::string moldable = jobs + ", 'moldable': [{'tasks': '*', 'serialFraction': 0.3}]";
    EXPECT_THAT(
        causeOfGap(*test::checkedRun(scenarioText("fcfs", moldable)), *underTemplate("equal-shares.lua", moldable), "meanWait")
            .clause.english(),
        HasSubstr("100 % of their parts instead of"));
}

TEST(OwnDecisions, AreToldOfTheirMistakes) {
    const std::string plan = " function plan() for _, t in ipairs(tasks.topological()) do schedule.place(t, 1) end end";
    const std::string always = "scheduler{replans = true} function replan() return true end ",
                      chain = "'workload': 'chain[tasks=3]'";
    for (const auto& [script, keys, cause] : std::initializer_list<std::tuple<std::string, std::string, const char*>>{
             {"function react() place(1, {1, 2}) end", oneJob(""), "one node for each part"},
             {"function react() place(1, {}) end", kMoldable, "minimum of parts"},
             {"function react() place(1, {1, 1, 1}) end", kMoldable, "lacks the free resources"},
             {"function react() place(1, {1, 4}) end", kMoldable, "item 2"},
             {"function react() place(1, {1, 1, 2, 3}) end", oneJob(", 'partsPerNode': 2"), "multiple"},
             {"function react() place(1, {1, 2}) end", kMoldable + ", 'fetch': 'ahead'", "fetched ahead"},
             {plan, oneJob(", 'minParts': 2"), "needs 'serialFraction' or 'efficiency'"},
             {plan, oneJob(", 'minParts': 5, 'serialFraction': 0"), "exceeds"},
             {plan, oneJob(", 'minParts': 1, 'efficiency': [1, 1, 1, 0.5]"), "faster on 3 parts"},
             {plan, oneJob(", 'minParts': 1, 'efficiency': [1, 1]"), "ends before its 4 cores"},
             {"function react() tasks.reject(1) end", chain, "must declare 'rejects'"},
             {"scheduler{rejects = true} function react() tasks.reject(2) end", chain, "not ready"},
             {"scheduler{rejects = true}" + plan, chain, "with react()"},
             {"scheduler{replans = true}" + plan, chain, "defines replan()"},
             {always + "function react() end", chain, "no react()"},
             {always + plan, kMoldable, "several parts"},
             {always + "function plan() for t = 1, #tasks do schedule.place_at(t, 1, 0) end end", chain, "cannot fix"},
             {"scheduler{replans = true} function replan() return #kept > 0 end "
              "function plan() kept = tasks.topological() for t = 1, #tasks do schedule.place(t, 1) end end",
              chain, "over when plan() returns"}})
        EXPECT_THAT(failureOf(script, keys), HasSubstr(cause)) << script;
}

constexpr const char* kTrouble =
    R"(, 'platform': 'star[nodes=4,cores=2,speeds=1Gf;2Gf]', 'retry': {'attempts': 20, 'backoff': 0.3},
    'failures': {'random': [{'mttf': 40, 'mttr': 6}], 'slowdowns': [{'node': 'n2', 'at': 3, 'factor': 3}]}, )";

TEST(OwnDecisions, PassTheCheckerUnderFailures) {
    const std::string jobs = "'workload': 'jobs[tasks=40,capacity=12,max-width=6,load=1,time=4s,deadline-factor=4]'";
    for (int seed = 1; seed <= 4; ++seed)
        for (const char* more : {"'information': 'noisy'", "'detection': 'heartbeat'", "'secondAttempts': {'after': 1.1}",
                                 "'savePoints': {'every': 3}", "'viewDelay': 0.5", "'network': 'max-min', 'lineage': false"})
            for (const auto& [name, work] : std::initializer_list<std::pair<const char*, std::string>>{
                     {"gpu-placement.lua[policy=spread]", jobs},
                     {"equal-shares.lua", jobs + ", 'moldable': [{'tasks': '*', 'serialFraction': 0.1}]"},
                     {"admission.lua", jobs},
                     {"replanning-heft.lua", "'workload': 'montage[images=5]'"},
                     {"replanning-heft.lua", "'workload': 'cholesky[tiles=5]'"}}) {
                const std::string keys = "'seed': " + std::to_string(seed) + kTrouble + work + ", " + more;
                SCOPED_TRACE(name + keys);
                const RunPtr run = underTemplate(name, keys);
                ASSERT_TRUE(run);
                EXPECT_TRUE(run->complete()) << run->failure.english();
            }
}

// a is 4 s late and b on time. Their bounded slowdowns are 1 and 3, and Jain's index is 16 / 20.
TEST(JobMetrics, MeasureTardinessAndFairness) {
    const RunPtr run = test::checkedRun(scenarioText("fcfs", R"('platform': 'star[nodes=1]', 'workload': {'tasks': [
        {'id': 'a', 'work': 20e9, 'deadline': 16, 'user': 'ada'}, {'id': 'b', 'work': 10e9, 'deadline': 40, 'user': 'bo'},
        {'id': 'c', 'work': 1e9}]})"));
    EXPECT_THAT((std::vector{metricOf(run, "meanTardiness"), metricOf(run, "maxTardiness"), metricOf(run, "userFairness"),
                             metricOf(run, "worstUserWait")}),
                ElementsAre(2, 4, 0.8, 20));
}

TEST(ScriptCalls, AreAllKnownToTheWarnings) {
    std::set<std::string> known;
    std::vector<std::string_view> names;
    for (const ScriptCalls& calls : schedulerScriptCalls()) {
        splitWords(calls.names, names);
        for (const std::string_view name : names)
            known.insert(std::string(calls.table) + (calls.table.empty() ? "" : ".") + std::string(name));
    }
    EXPECT_THAT(known, testing::ElementsAreArray(luaSchedulerCalls()));
}

TEST(ScriptCalls, WarnWithTheLine) {
    const auto warnings = [](const char* source) { return inEnglish(warningsOfScriptCalls("my.lua", source)); };
    EXPECT_THAT(
        warnings(
            "#!lua\nfunction react()\nplace(1, f(1, 2), {3, 4})\nx = tasks.running(1)\nplace(node, task) nodes.power(1, 50) end"),
        ElementsAre("script my.lua, line 3: place(task, node) takes 2 arguments and ignores the rest",
                    "script my.lua, line 4: tasks.running() takes 0 arguments and ignores the rest",
                    "script my.lua, line 5: argument 1 of place(task, node) is the variable 'node'",
                    "script my.lua, line 5: the load of nodes.power(node, load) is a share from 0 to 1, so 50 counts as 1"));
    for (const char* source : {"place(1, {1, 2, 3}) -- place(1, 2, 3)", "local function place(a, b, c) end place(1, 2, 3)",
                               "function tasks.work(a, b) end tasks.work(1, 2)", "my.tasks.work(1, 2) my:place(1, 2, 3)",
                               "tasks.by(f(function(a, b) return a, b end))", "place(1, 2, 3"})
        EXPECT_THAT(warnings(source), IsEmpty()) << source;
}

}  // namespace
}  // namespace loom::own_decisions_test
