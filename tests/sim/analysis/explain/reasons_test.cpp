// Why a task was where it was: every placement of a run has a decision that was made for it, and what was lost is named.
#include <algorithm>

#include <gtest/gtest.h>

#include "core/files/runfile/load_scenario.h"
#include "core/results/trace/place_messages.h"
#include "core/schedule/decision_messages.h"
#include "sim/analysis/explain/reasons.h"
#include "tests/support/shared_data.h"

namespace loom {
namespace {

ScenarioFile canonical() {
    return loadScenarioFile((test::sourceFolder() / "examples/01-canonical-graph/scenario.json").string()).value();
}

// HEFT has t5 on P3 from 28 s on; P3 fails at 30 s for good.
ScenarioPtr withoutP3() {
    ScenarioFile file = canonical();
    file.failures.crashes.push_back({"P3", Time::fromSeconds(30), Time::never()});
    return resolveScenario(file).value();
}

const TaskStep* stepOf(const TaskReasons& reasons, TaskEvent event) {
    const auto found =
        std::find_if(reasons.steps.begin(), reasons.steps.end(), [&](const TaskStep& step) { return step.event == event; });
    return found == reasons.steps.end() ? nullptr : &*found;
}

TaskReasons reasonsOf(const ScenarioPtr& scenario, const char* task) {
    RunControl control;
    const Result<ExplainedRun> explained = explainScenario(scenario, *scenario->graph->find(task), control);
    EXPECT_TRUE(explained.ok());
    return explained->reasons;
}

// As in a run that was saved from Python and opened in the window.
TEST(Reasons, AnAbsentSchedulerLeavesTheWayOfATask) {
    RunControl control;
    loom::Run run = *simulate(withoutP3(), control).value();
    Scenario saved = *run.scenario;
    saved.file.scheduler = {"own:mine", {}};
    run.scenario = std::make_shared<const Scenario>(std::move(saved));
    const Result<TaskReasons> reasons = explainTask(run, *run.scenario->graph->find("t5"), control);
    ASSERT_TRUE(reasons.ok()) << reasons.error().text();
    EXPECT_NE(stepOf(*reasons, TaskEvent::placed), nullptr);
    EXPECT_TRUE(reasons->decisions.empty());
}

// Which nodes a task asks for is the first reason for its place.
TEST(Reasons, WishesForNodesAreNamed) {
    ScenarioFile file = canonical();
    auto& tasks = std::get<InlineWorkload>(file.workload).tasks;
    auto& nodes = std::get<InlinePlatform>(file.platform).nodes;
    nodes[1].labels = nodes[2].labels = {"ssd"};
    nodes[0].group = "rack0";
    tasks[1].terms.on = {"ssd"};
    tasks[2].terms.on = {"rack0"};
    tasks[3].terms.on = {"P2"};
    tasks[4].terms.on = {"rack0", "P3"};
    tasks[5].terms.on = {"ssd", "P1"};
    const ScenarioPtr scenario = resolveScenario(file).value();
    const auto said = [&](std::size_t task) {
        std::string all;
        for (const Message& sentence : placeSentences(*scenario, TaskId(task))) all += sentence.english();
        return all;
    };
    EXPECT_EQ(said(0), "");
    EXPECT_EQ(said(1), "It runs only on nodes with the label ssd: P2, P3.");
    EXPECT_EQ(said(2), "It runs only in rack0: P1.");
    EXPECT_EQ(said(3), "It runs only on P2.");
    EXPECT_EQ(said(4), "It runs only on nodes that match one of rack0, P3: P1, P3.");
    EXPECT_EQ(said(5), "") << "any node will do";
}

TEST(Reasons, AfterACrashTheRuleOfRecoveryCounts) {
    const ScenarioPtr scenario = withoutP3();
    const TaskReasons reasons = reasonsOf(scenario, "t5");
    const NodeId dead = scenario->platform->find("P3");

    const MadeDecision* planned = reasons.inForce(Time::fromSeconds(29));
    ASSERT_NE(planned, nullptr);
    EXPECT_FALSE(planned->recovery);
    EXPECT_EQ(planned->decision.chosen, dead);

    const MadeDecision* moved = reasons.inForce(Time::never());
    ASSERT_NE(moved, nullptr);
    EXPECT_TRUE(moved->recovery);
    EXPECT_EQ(moved->at, Time::fromSeconds(30));
    EXPECT_NE(moved->decision.chosen, dead);
    EXPECT_EQ(moved->decision.candidates.size(), 2U) << "only live nodes are compared";
    const Candidate* second = runnerUp(moved->decision);
    ASSERT_NE(second, nullptr);
    EXPECT_LE(chosenOf(moved->decision)->score, second->score);

    const TaskStep* lost = stepOf(reasons, TaskEvent::attemptLost);
    ASSERT_NE(lost, nullptr);
    EXPECT_EQ(lost->node, dead);
    EXPECT_EQ(sentenceOf(*lost, *scenario).english(), "At 30 s P3 went down and ended the attempt that had begun at 28 s.");
}

TEST(Reasons, ALostOutputNamesWhoNeedsIt) {
    const ScenarioPtr scenario = withoutP3();
    const TaskReasons reasons = reasonsOf(scenario, "t3");
    const TaskStep* lost = stepOf(reasons, TaskEvent::outputLost);
    ASSERT_NE(lost, nullptr);
    EXPECT_EQ(sentenceOf(*lost, *scenario).english(),
              "At 30 s its output was lost with P3, and t7 still needs it: it runs again.");
}

TEST(Reasons, ReleaseTimesAndMemoryHoldTasksBack) {
    const Result<ScenarioFile> file = parseScenario(R"({"clusterloom": 1, "scheduler": "heft",
        "platform": {"nodes": [{"id": "n", "speed": 1, "cores": 2, "memory": 10}]},
        "workload": {"tasks": [{"id": "a", "work": 5, "memory": 8}, {"id": "b", "work": 5, "memory": 8}, {"id": "c", "work": 1, "release": 20}]}})",
                                                    "");
    ASSERT_TRUE(file.ok()) << file.error().text();
    const ScenarioPtr scenario = resolveScenario(*file).value();
    std::vector<std::string> waited;
    for (const char* task : {"a", "b"})
        if (const TaskReasons reasons = reasonsOf(scenario, task); const TaskStep* step = stepOf(reasons, TaskEvent::waited)) {
            EXPECT_EQ(step->lack, Lack::memory);
            waited.emplace_back(task);
        }
    EXPECT_EQ(waited.size(), 1U);
    const TaskReasons released = reasonsOf(scenario, "c");
    ASSERT_NE(stepOf(released, TaskEvent::held), nullptr);
    EXPECT_EQ(stepOf(released, TaskEvent::held)->at, Time::fromSeconds(20));
}

// Plans, queues at nodes, stealing, nodes that ask: whoever placed a task said why, at that moment.
TEST(Reasons, EveryPlacementHasItsDecision) {
    for (const char* scheduler : {"heft", "cpop", "min-min", "portfolio", "fifo", "priority-queue", "power-of-d", "work-stealing",
                                  "delay-scheduling", "dask", "ray", "spark", "hadoop"}) {
        ScenarioFile file;
        file.workload = parseSpec("map-reduce[maps=10,reduces=3,block=64MB]").value();
        file.platform = parseSpec("star[nodes=4,bandwidth=1Gbps,speed=2Gf]").value();
        file.scheduler = Spec{scheduler, {}};
        file.failures.crashes.push_back({"n2", Time::fromSeconds(3), Time::fromSeconds(20)});
        const ScenarioPtr scenario = resolveScenario(file).value();
        RunControl control;
        const RunPtr run = simulate(scenario, control).value();
        for (std::size_t t = 0; t < scenario->graph->taskCount(); ++t) {
            RunControl own;
            const Result<TaskReasons> reasons = explainTask(*run, TaskId(t), own);
            ASSERT_TRUE(reasons.ok());
            for (const TaskStep& step : reasons->steps) {
                if (step.event != TaskEvent::placed) continue;
                const auto made = std::find_if(
                    reasons->decisions.begin(), reasons->decisions.end(),
                    [&](const MadeDecision& each) { return each.at == step.at && each.decision.chosen == step.node; });
                EXPECT_NE(made, reasons->decisions.end())
                    << scheduler << ": " << scenario->graph->name(TaskId(t)) << " at " << step.at.seconds();
            }
        }
    }
}

// n2 crashes for good and n1 is slow, so results are made again and second attempts begin.
TEST(Reasons, EveryAttemptHasItsDecisionUnderEveryScheduler) {
    std::size_t beside = 0, lostResults = 0;
    for (const RegistryEntry& entry : schedulerRegistry()) {
        ScenarioFile file;
        file.workload = parseSpec("map-reduce[maps=6,reduces=2,block=64MB]").value();
        file.platform = parseSpec("star[nodes=4,bandwidth=1Gbps,speed=2Gf]").value();
        file.scheduler = Spec{entry.name, {}};
        file.secondAttempts.after = 1.5;
        file.failures.crashes.push_back({"n2", Time::fromSeconds(8)});
        file.failures.slowdowns.push_back({"n1", Time::fromSeconds(1), Time::never(), 10});
        const ScenarioPtr scenario = resolveScenario(file).value();
        const NodeId dead = scenario->platform->find("n2");
        RunControl control;
        const RunPtr run = simulate(scenario, control).value();
        for (std::size_t t = 0; t < scenario->graph->taskCount(); ++t) {
            SCOPED_TRACE(entry.name + ", task " + std::to_string(t));
            RunControl own;
            const TaskReasons reasons = explainTask(*run, TaskId(t), own).value();
            for (const TaskMoment& moment : reasons.way) {
                if (moment.kind == TaskMoment::Kind::resultLost) {
                    ++lostResults;
                    EXPECT_EQ(moment.node, dead);
                    EXPECT_FALSE(moment.neededBy.empty());
                }
                if (moment.kind != TaskMoment::Kind::began) continue;
                beside += moment.beside ? 1 : 0;
                const MadeDecision* made = reasons.behind(moment);
                ASSERT_NE(made, nullptr) << moment.at.seconds();
                const Candidate* second = runnerUp(made->decision);
                EXPECT_FALSE(made->at >= Time::fromSeconds(8) && second != nullptr && second->node == dead);
            }
        }
    }
    EXPECT_GT(beside, 0U);
    EXPECT_GT(lostResults, 0U);
}

TEST(Reasons, WhatDecidesTheTurnHasAName) {
    for (const RegistryEntry& entry : schedulerRegistry()) {
        const bool takesAnothers = entry.name == "portfolio" || entry.name == "bandit";
        const bool search = entry.name == "branch-and-bound" || entry.name == "annealing" || entry.name == "tabu" ||
                            entry.name == "genetic" || entry.name == "grasp";
        if (takesAnothers || search) continue;
        ScenarioFile file = canonical();
        file.scheduler = Spec{entry.name, {}};
        const ScenarioPtr scenario = resolveScenario(file).value();
        RunControl control;
        const Decision decision =
            explainScenario(scenario, *scenario->graph->find("t5"), control).value().reasons.decisions.at(0).decision;
        if (decision.priority == 0) continue;
        EXPECT_NE(priorityName(file.scheduler), "") << entry.name;
    }
}

}  // namespace
}  // namespace loom
