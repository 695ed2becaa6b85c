// The example scripts against outside truth, and what they call against cases that follow by hand.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <fstream>
#include <nlohmann/json.hpp>
#include <set>

#include "core/results/measures/measures.h"
#include "core/results/trace/committed_spans.h"
#include "core/results/trace/path_split.h"
#include "core/schedule/own_schedulers.h"
#include "sim/features/schedulers/lua_scheduler.h"
#include "sim/session/session.h"
#include "tests/support/paths.h"
#include "tests/support/shared_data.h"
#include "tests/support/system_run.h"

namespace loom::example_schedulers_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

std::string scenarioText(const std::string& scheduler, std::string keys) {
    std::ranges::replace(keys, '\'', '"');
    return R"({"clusterloom": 1, "scheduler": ")" + scheduler + "\", " + keys + "}";
}

RunPtr under(const std::string& script, const std::string& keys) {
    return test::checkedRun(scenarioText(test::sourcePath("examples/10-write-your-own/" + script), keys));
}

double metricOf(const RunPtr& run, const char* name) { return RunMeasures(*run).value(name).value().value; }

std::vector<double> endsOf(const RunPtr& run) {
    std::vector<double> ends;
    for (const CommittedSpan& span : committedSpans(*run)) ends.push_back(std::round(span.finish.seconds() * 1e4) / 1e4);
    return ends;
}

// What the script prints, and then the makespan or the error.
std::string outcomeOf(const std::string& script, const std::string& keys, const std::string& values = "") {
    std::string said;
    const auto make = [&](const Spec& spec) {
        return makeLuaScheduler(
            "my.lua", script, [&](Time, std::string_view line) { return !said.append(line).append("; ").empty(); }, spec);
    };
    ScenarioFile file = parseScenario(scenarioText("own:x" + values, keys), {}).value();
    file.ownSchedulers = std::make_shared<OwnSchedulers>(OwnSchedulers{{{"own:x", make}}});
    RunControl control;
    const Result<double> makespan = makespanOf(resolveScenario(file).value(), control);
    std::ranges::replace(said, '\t', ' ');
    return said + (makespan ? formatNumber(*makespan) : makespan.error().message().english());
}

TEST(ExampleSchedulers, EasyEqualsTheBuiltInOne) {
    for (const char* estimates : {"too-long-rounded", "exact", "scaled,factor=3"}) {
        const std::string keys =
            "'platform': 'star[nodes=8,cores=4]', 'workload': "
            "'jobs[tasks=300,capacity=32,max-width=32,load=0.95,whole-seconds=true,estimates=" +
            std::string(estimates) + "]'";
        const std::vector<double> ends = endsOf(under("easy.lua", keys));
        EXPECT_EQ(ends, endsOf(test::checkedRun(scenarioText("easy-count", keys)))) << estimates;
        EXPECT_NE(ends, endsOf(test::checkedRun(scenarioText("fcfs", keys))));
    }
}

// Liu and Layland's theorem 7: periodic tasks meet all deadlines exactly if their utilisation is at most 1.
TEST(ExampleSchedulers, EdfMeetsAllDeadlinesUpToFullUtilisation) {
    const auto periodic = [](double utilisation) {
        nlohmann::json tasks;
        for (const auto& [period, share] : {std::pair(2, 0.25), {5, 0.25}, {14, 0.5}})
            for (int release = 0; release < 140; release += period)
                tasks.push_back({{"id", std::to_string(tasks.size())},
                                 {"work", period * share * utilisation * 1e9},
                                 {"release", release},
                                 {"deadline", period}});
        return "'platform': 'star[nodes=1]', 'workload': {'tasks': " + tasks.dump() + "}";
    };
    EXPECT_EQ(metricOf(under("edf.lua", periodic(1)), "missedDeadlines"), 0);
    EXPECT_GT(metricOf(under("edf.lua", periodic(1.01)), "missedDeadlines"), 0);
    EXPECT_GT(metricOf(test::checkedRun(scenarioText("fcfs[order=deadline]", periodic(0.6))), "missedDeadlines"), 0);
}

// Schrage and Miller's mean response time of M/G/1, here for exponential times of 1 s. First come, first served has 2.5 s.
TEST(ExampleSchedulers, SrptMatchesTheQueueingFormula) {
    constexpr double kRate = 0.6, kStep = 1e-3;
    double load = 0, secondMoment = 0, residence = 0, mean = 0;
    for (int step = 0; step < 30'000; ++step) {
        const double size = (step + 0.5) * kStep, tail = std::exp(-size);
        load += kRate * size * tail * kStep;
        secondMoment += size * size * tail * kStep;
        residence += kStep / (1 - load);
        mean += (kRate * (secondMoment + size * size * tail) / (2 * (1 - load) * (1 - load)) + residence) * tail * kStep;
    }
    const RunPtr run = under(
        "srpt.lua", "'platform': 'star[nodes=1]', 'workload': 'jobs[tasks=30000,capacity=1,load=0.6,time=1s,times=exponential]'");
    EXPECT_NEAR(metricOf(run, "meanResponse"), mean, 0.03 * mean);
}

TEST(ExampleSchedulers, TiresiasMatchesItsSimulator) {
    const auto sets = nlohmann::json::parse(std::ifstream(test::referencePath("tiresias.json")));
    ASSERT_EQ(sets.size(), 2U);
    for (const nlohmann::json& set : sets) {
        nlohmann::json tasks;
        for (std::size_t job = 0; job < set["end"].size(); ++job)
            tasks.push_back({{"id", std::to_string(job)},
                             {"work", set["duration"][job].get<double>() * 1e13},
                             {"release", set["submit"][job]},
                             {"accelerator", "gpu"},
                             {"parts", set["gpus"][job]}});
        const RunPtr run = under("tiresias.lua", "'platform': 'star[cores=8,gpus=4,nodes=" + set["nodes"].dump() +
                                                     "]', 'workload': {'tasks': " + tasks.dump() + "}");
        EXPECT_EQ(endsOf(run), set["end"].get<std::vector<double>>());
        EXPECT_GT(metricOf(run, "preemptions"), 5);
    }
}

// Section 4.1 of the paper: of 9 CPUs and 18 GB, tasks of (1, 4 GB) get three places and tasks of (3, 1 GB) two.
TEST(ExampleSchedulers, DrfGivesTheSharesOfItsPaper) {
    nlohmann::json tasks;
    for (int task = 0; task < 10; ++task)
        tasks.push_back({{"id", std::to_string(task)},
                         {"work", 1e9},
                         {"user", task < 6 ? "A" : "B"},
                         {"cores", task < 6 ? 1 : 3},
                         {"memory", task < 6 ? 4e9 : 1e9}});
    EXPECT_THAT(
        endsOf(under("drf.lua", "'platform': 'star[nodes=1,cores=9,memory=18GB]', 'workload': {'tasks': " + tasks.dump() + "}")),
        ElementsAre(1, 1, 1, 2, 2, 2, 1, 1, 2, 2));
}

// Mitzenmacher's limit for many servers is the sum of load ^ ((d^i - d) / (d - 1)) over i from 1.
TEST(ExampleSchedulers, TwoChoicesReachTheirLimit) {
    for (const int d : {2, 3}) {
        double limit = 0;
        for (int i = 1; i < 10; ++i) limit += std::pow(0.7, (std::pow(d, i) - d) / (d - 1));
        const RunPtr run = under("two-choices.lua[d=" + std::to_string(d) + "]",
                                 "'platform': 'star[nodes=100]', 'workload': "
                                 "'jobs[tasks=30000,capacity=100,max-width=1,load=0.7,time=1s,times=exponential]'");
        EXPECT_NEAR(metricOf(run, "meanResponse"), limit, 0.03 * limit);
    }
}

// Each job takes 1 kWh. Only the one without a deadline reaches the 100 g from 06:00.
TEST(ExampleSchedulers, CarbonTakesTheCleanestWindowBeforeTheDeadline) {
    const RunPtr run = under("carbon.lua", R"('platform': 'star[nodes=2]', 'power': {'nodes': [{'idle': 0, 'peak': 1000}],
        'carbon': {'00:00': 500, '02:00': 300, '06:00': 100}}, 'workload': {'tasks': [{'id': 'a', 'work': 3600e9, 'estimate': '1 h'},
        {'id': 'b', 'work': 3600e9, 'estimate': '1 h', 'deadline': '5 h'}]})");
    EXPECT_THAT(endsOf(run), ElementsAre(7 * 3600, 3 * 3600));
    EXPECT_NEAR(metricOf(run, "carbon"), 400, 1e-6);
}

constexpr const char* kTwoJobs = R"('platform': 'star[nodes=1]', 'workload': {'tasks': [{'id': 'long', 'work': 10e9},
    {'id': 'short', 'work': 2e9, 'release': 4, 'deadline': 5, 'estimate': 3, 'user': 'ada', 'queue': 'q'}]})";

TEST(Preemption, KeepsTheProgressAndAddsTheCost) {
    const RunPtr run = under("edf.lua[cost=0.5s]", kTwoJobs);
    EXPECT_THAT(endsOf(run), ElementsAre(12.5, 6));
    EXPECT_EQ(metricOf(run, "max(wait)"), 2.5);
    EXPECT_EQ(metricOf(run, "max(slowdown)"), 1.25);
    EXPECT_EQ(RunMeasures(*run).metrics().wastedSeconds, 0);
    const PathSplit path = pathSplitOf(dependencyChain(*run));
    EXPECT_THAT(path.parts, ElementsAre(Time::fromSeconds(10), Time(), Time::fromSeconds(2), Time::fromSeconds(0.5), Time()));
    EXPECT_THAT(
        endsOf(under("edf.lua", kTwoJobs + std::string(", 'failures': {'slowdowns': [{'node': 'n0', 'at': 2, 'factor': 2}]}"))),
        ElementsAre(22, 8));
}

// The long job writes checkpoints after 3 s of computing each. It is preempted with 3.5 s done, and writes two more.
TEST(Preemption, KeepsTheProgressBeyondTheLastCheckpoint) {
    EXPECT_THAT(endsOf(under("edf.lua", kTwoJobs + std::string(", 'savePoints': {'every': 3, 'cost': 0.5}"))),
                ElementsAre(13.5, 6));
}

TEST(Preemption, PassesTheCheckerUnderFailures) {
    for (int seed = 1; seed <= 4; ++seed)
        for (const char* more : {"'fetch': 'ahead'", "'detection': 'heartbeat'", "'secondAttempts': {'after': 1.1}",
                                 "'savePoints': {'every': 3}", "'viewDelay': 0.5"})
            for (const char* script :
                 {"srpt.lua[cost=1s]", "tiresias.lua[first=5s,second=20s]", "two-choices.lua", "drf.lua", "easy.lua"}) {
                SCOPED_TRACE(script + std::to_string(seed) + more);
                const RunPtr run =
                    under(script, "'seed': " + std::to_string(seed) + R"(, 'platform': 'star[nodes=4,cores=2,speeds=1Gf;2Gf]',
                    'workload': 'jobs[tasks=60,capacity=12,max-width=4,load=1,time=10s]', 'failures': {'crashes': [{'node': 'n1', 'at': 20,
                    'repair': 30}, {'node': 'n0', 'at': 60, 'repair': 2}], 'slowdowns': [{'node': 'n2', 'at': 9, 'factor': 3}]}, )" +
                                      more);
                ASSERT_TRUE(run);
                EXPECT_TRUE(run->complete()) << run->failure.english();
            }
}

TEST(OwnScheduler, SeesJobsNodesAndWhatRuns) {
    EXPECT_EQ(outcomeOf(R"(function react(ready, now)
        if now == 0 then place(1, 1) wake_at(3) wake_at(1) end
        if now == 1 then print(#ready, tasks.running()[1], tasks.node(1), tasks.since(1), tasks.served(1), tasks.since(2)) end
        if now == 4 then print(tasks.deadline(2), tasks.requested(2), tasks.user(2), tasks.queue(2), tasks.deadline(1)) end
        if tasks.done(1) then print(tasks.served(1), nodes.price(1), nodes.power(1, 0.5), nodes.carbon(1, now)) place(2, 1) end end)",
                        kTwoJobs + std::string(", 'prices': {'currency': 'EUR', 'nodes': [{'perHour': 2}]}, 'power': {'nodes': "
                                               "[{'idle': 100, 'peak': 300}]}")),
              "0 1 1 0.0 1.0 nil; 9.0 3.0 ada q nil; 10.0 2.0 200.0 nil; 12");
}

TEST(OwnScheduler, EvaluatesPlansAndFixesStarts) {
    const std::string plan =
        "function plan() print(estimate.compute(1, 1), (schedule.evaluate({1, 1})), (schedule.evaluate({1, 1}, {2, 1}))) "
        "schedule.place_at(1, 1, 20) schedule.place(2, 1) end";
    EXPECT_EQ(outcomeOf(plan, kTwoJobs), "10.0 12.0 16.0; 30");
    EXPECT_EQ(outcomeOf("scheduler{clairvoyant = false} " + plan, kTwoJobs), "6.0 12.0 16.0; 30");
}

TEST(OwnScheduler, KeepsGlobalsOfItsOwn) {
    EXPECT_EQ(outcomeOf("scheduler = scheduler or {node = 1} function react(ready) for n in nodes.fitting(ready[1]) do "
                        "place(ready[1], scheduler.node) end end",
                        kTwoJobs),
              "12");
}

const std::string kFirstFit = " function react(ready) for n in nodes.fitting(ready[1]) do place(ready[1], n) end end";

TEST(OwnScheduler, FindsTheLaterGlobalsUndefinedUnlessItUsesThem) {
    for (const std::string name : {"scheduler", "preempt", "enqueue", "wake_at"})
        for (std::string script :
             {"if not X then X = {n = 1} end print(X.n)", "if X == nil then X = 1 end print(X)", "print(X and 2 or 1)",
              "if rawget(_G, 'X') == nil then X = 1 end print(X)", "local last = X X = 5 print(last or 1)",
              "if type(X) ~= 'function' then function X() return 1 end end print(X())", "_G.X = _G.X or 1 print(X)",
              "X = X or function() return 1 end print(X())", "if X then print(2) else print(1) end --[[ X(3) ]]"}) {
            for (std::size_t at = 0; (at = script.find('X')) != std::string::npos;) script.replace(at, 1, name);
            EXPECT_EQ(outcomeOf(script + kFirstFit, kTwoJobs), "1; 12") << script;
        }
    EXPECT_EQ(outcomeOf("if preempt then preempt(1) end" + kFirstFit, kTwoJobs), "12");
    EXPECT_EQ(outcomeOf("local own = {preempt = preempt} print(own.preempt or 1)" + kFirstFit, kTwoJobs), "1; 12");
    for (const std::string wait : {"if wake_at then wake_at(30) end", "local wake_at = wake_at wake_at(30)", "pcall(wake_at, 30)",
                                   "if wake_at then pcall(wake_at, 30) end", "local wake = wake_at or function() end wake(30)",
                                   "(wake_at or print)(30)", "_G['wake_at'](30)"})
        EXPECT_EQ(outcomeOf("function react(ready, now) if now < 30 then " + wait +
                                " return end for n in nodes.fitting(ready[1]) do place(ready[1], n) end end",
                            kTwoJobs),
                  "42")
            << wait;
}

// A further global could clash with a variable of somebody's script.
TEST(OwnScheduler, GetsNoFurtherGlobals) {
    std::set<std::string> globals;
    for (const std::string& call : luaSchedulerCalls()) globals.insert(call.substr(0, call.find('.')));
    EXPECT_EQ(globals, (std::set<std::string>{"can_place", "data", "enqueue", "estimate", "nodes", "place", "preempt", "schedule",
                                              "scheduler", "tasks", "wake_at"}));
}

TEST(OwnScheduler, IsToldOfItsMistakes) {
    const std::string turns =
        "function react(ready) local t = tasks.running()[1] if t then preempt(t) else place(ready[1], 1) wake_at(0) end end";
    for (const auto& [script, cause] : std::initializer_list<std::pair<std::string, const char*>>{
             {turns, "must declare 'preemptive'"},
             {"scheduler{preemptive = true} " + turns, "50,000 times"},
             {"scheduler{preemtive = true} " + turns, "preemptive"},
             {"function react() enqueue(1, 1) end", "must declare 'queues'"},
             {"function react() wake_at(0/0) end", "not a number"},
             {"scheduler{queues = true} function plan() end", "with react()"},
             {"function plan() schedule.evaluate({1, 2}) end", "item 2"},
             {"function plan() schedule.evaluate({1, 1}, {1, 1}) end", "each task once"}})
        EXPECT_THAT(outcomeOf(script, kTwoJobs), HasSubstr(cause));
    EXPECT_THAT(outcomeOf(turns, kTwoJobs, "[a=1]"), HasSubstr("declares no parameters"));
    EXPECT_THAT(outcomeOf("scheduler{params = {{name = 'slice', default = 1}}} " + turns, kTwoJobs, "[slise=1]"),
                HasSubstr("slice"));
}

}  // namespace
}  // namespace loom::example_schedulers_test
