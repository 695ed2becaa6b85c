// Tasks of several parts, with nodes to themselves, kept apart, together or near their data, in small plans worked by hand.
#include <gtest/gtest.h>

#include "core/cost/places.h"
#include "core/graph/graph_builder.h"
#include "core/schedule/idle_nodes.h"
#include "core/schedule/partial_schedule.h"
#include "tests/core/schedule/plan_checker.h"

namespace loom::test {

namespace {

struct Task {
    double work = 1;  // s on a node of speed 1
    std::uint32_t cores = 1;
    TaskTerms terms{};
};
TaskTerms inParts(std::uint32_t parts) {
    TaskTerms terms;
    terms.parts = parts;
    return terms;
}

std::unique_ptr<Instance> problemOf(const std::vector<Task>& tasks, const std::vector<std::uint32_t>& cores,
                                    const std::vector<double>& speeds = {},
                                    const std::vector<std::pair<std::uint32_t, std::uint32_t>>& edges = {}) {
    GraphBuilder builder;
    for (const Task& task : tasks) {
        TaskAttributes attributes;
        attributes.work = task.work;
        attributes.cores = task.cores;
        attributes.terms = task.terms;
        builder.addTask(std::move(attributes));
    }
    for (const auto& [from, to] : edges) builder.addEdge(TaskId(from), TaskId(to));
    std::vector<NodeInfo> nodes(cores.size());
    for (std::size_t i = 0; i < cores.size(); ++i) {
        nodes[i].name = "n" + std::to_string(i);
        nodes[i].cores = cores[i];
        nodes[i].speed = speeds.empty() ? 1 : speeds[i];
    }
    const std::size_t pairs = cores.size() * cores.size();
    Result<Platform> platform =
        fullPlatform(std::move(nodes), std::vector<double>(pairs, 1), std::vector<double>(pairs, 0), NodeId::none());
    return std::make_unique<Instance>(std::move(*builder.build()), std::move(*platform));
}

// "task@node start-finish" for every placement, in s, in the order of the plan.
std::string planOf(const std::string& scheduler, const Instance& problem) {
    const Plan plan = planWith(scheduler, problem.estimate);
    EXPECT_EQ(faultOf(plan.placements, problem.estimate), "");
    std::string text;
    for (const Placement& p : plan.placements) {
        char line[64];
        std::snprintf(line, sizeof line, "%s%u@%u %g-%g", text.empty() ? "" : ", ", p.task.value, p.node.value, p.start.seconds(),
                      p.finish.seconds());
        text += line;
    }
    return text;
}

TEST(Parts, GoToSeveralNodesAtOnce) {
    // Three parts of two cores fill a node of two and one of four; what comes behind waits for all of them.
    const auto problem = problemOf({{5, 2, inParts(3)}, {1}}, {2, 4});
    for (const char* scheduler : {"heft", "heft[insertion=false]", "etf", "max-min"})
        EXPECT_EQ(planOf(scheduler, *problem), "0@0 0-5, 0@1 0-5, 0@1 0-5, 1@0 5-6") << scheduler;
}

TEST(Parts, WaitUntilThereIsRoomForAll) {
    const auto problem = problemOf({{9}, {5, 2, inParts(3)}}, {2, 4});
    for (const char* scheduler : {"heft", "heft[insertion=false]"})
        EXPECT_EQ(planOf(scheduler, *problem), "0@0 0-9, 1@0 9-14, 1@1 9-14, 1@1 9-14") << scheduler;
}

TEST(Parts, TakeAsLongAsOnTheSlowestNode) {
    const auto problem = problemOf({{6, 1, inParts(2)}, {1}}, {1, 1}, {3, 1});
    EXPECT_EQ(planOf("heft", *problem), "0@0 0-6, 0@1 0-6, 1@0 6-6.33333");
}

TEST(Parts, UseGapsThatAllOfThemFit) {
    // One node is taken until 2, the other from 6 to 7: between them both are idle for 4 s.
    const auto problem = problemOf({{2}, {1}, {4, 1, inParts(2)}}, {1, 1});
    const View view{problem->estimate, Time::zero(), {}, {}, nullptr, 1};
    PartialSchedule schedule(view, Fill::insertion, {}, nullptr);
    schedule.place(TaskId(0), schedule.candidate(TaskId(0), NodeId(0), Time::zero()), 0);
    schedule.place(TaskId(1), schedule.candidate(TaskId(1), NodeId(1), Time::fromSeconds(6)), 0);
    for (const NodeId first : {NodeId(0), NodeId(1)}) {
        EXPECT_EQ(schedule.candidate(TaskId(2), first, Time::zero()).start, Time::fromSeconds(2));
        EXPECT_EQ(schedule.candidate(TaskId(2), first, Time::fromSeconds(3)).start, Time::fromSeconds(7));
    }
}

TEST(Parts, HaveNodesToThemselves) {
    TaskTerms alone = inParts(2);
    alone.wholeNodes = true;
    const auto problem = problemOf({{3}, {2, 1, alone}, {1}}, {2, 4, 1});
    EXPECT_EQ(planOf("heft", *problem), "2@0 0-1, 1@1 0-2, 1@2 0-2, 0@0 0-3");
}

TEST(Parts, OfOneGroupKeepApart) {
    TaskTerms copy;
    copy.apart = "copies";
    const auto problem = problemOf({{3, 1, copy}, {3, 1, copy}, {3, 1, copy}, {1}}, {4, 4});
    for (const std::string& form : staticForms()) {
        const Plan plan = planWith(form, problem->estimate);
        EXPECT_EQ(faultOf(plan.placements, problem->estimate), "") << form;
        EXPECT_GE(plan.makespan, 6) << form;
    }
    EXPECT_EQ(planOf("heft", *problem), "3@0 0-1, 0@0 0-3, 1@1 0-3, 2@0 3-6");
}

TaskTerms inGroup(const char* word) {
    TaskTerms terms;
    terms.together = word;
    return terms;
}

TEST(Together, BeginAtTheLatestOfTheirStarts) {
    // Task 1 waits for task 0 and is one of three that begin together, on three nodes of one core.
    const auto problem =
        problemOf({{4}, {1, 1, inGroup("all")}, {1, 1, inGroup("all")}, {2, 1, inGroup("all")}, {5}}, {1, 1, 1}, {}, {{0, 1}});
    EXPECT_EQ(planOf("heft", *problem), "0@0 0-4, 4@1 0-5, 1@0 5-6, 2@2 5-6, 3@1 5-7");
}

TEST(Together, GoWhereAllOfThemHaveRoom) {
    // Both would rather run on the faster node, which has one core.
    const auto problem = problemOf({{4, 1, inGroup("two")}, {4, 1, inGroup("two")}}, {1, 1}, {4, 1});
    EXPECT_EQ(planOf("heft", *problem), "0@0 0-1, 1@1 0-4");
}

TEST(Together, AreLeftOutWithWhatFollowsWhereTheyNeverFit) {
    const auto problem = problemOf({{1, 1, inGroup("two")}, {1, 1, inGroup("two")}, {1}, {1}}, {1}, {}, {{0, 2}});
    for (const std::string& form : staticForms()) EXPECT_EQ(planOf(form, *problem), "3@0 0-1") << form;
}

TEST(Near, RunsWhereItsDataIs) {
    GraphBuilder builder;
    for (const double work : {9.0, 8.0, 1.0}) {
        TaskAttributes task;
        task.work = work;
        if (work == 1)
            task.terms.near = "table";
        else
            task.memory = 2;
        builder.addTask(std::move(task));
    }
    builder.addInput(TaskId(2), builder.addData("table", 1, TaskId(0)));
    std::vector<NodeInfo> nodes(4);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        nodes[i].name = "n" + std::to_string(i);
        nodes[i].group = i < 2 ? "left" : "right";
        nodes[i].speed = i == 3 ? 100 : 1;  // all would like to run there, but not the first task can
        nodes[i].memory = i == 3 ? 1 : 2;
    }
    Result<Platform> platform =
        fullPlatform(std::move(nodes), std::vector<double>(16, 1e9), std::vector<double>(16, 0), NodeId::none());
    const Instance problem(std::move(*builder.build()), std::move(*platform));
    for (const std::string& form : staticForms()) {
        const Plan plan = planWith(form, problem.estimate);
        EXPECT_EQ(faultOf(plan.placements, problem.estimate), "") << form;
        EXPECT_TRUE(isNear(problem.platform, plan.byTask[0].node, plan.byTask[2].node)) << form;
    }
}

TEST(Near, IdleNodesAreThoseOfTheGroupThatHoldsTheData) {
    GraphBuilder builder;
    builder.addTask({});
    TaskAttributes reader;
    reader.terms.near = "table";
    builder.addTask(std::move(reader));
    builder.addInput(TaskId(1), builder.addData("table", 1, TaskId(0)));
    std::vector<NodeInfo> nodes(4);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        nodes[i].name = "n" + std::to_string(i);
        nodes[i].group = i < 2 ? "left" : "right";
    }
    Result<Platform> platform =
        fullPlatform(std::move(nodes), std::vector<double>(16, 1e9), std::vector<double>(16, 0), NodeId::none());
    const Instance problem(std::move(*builder.build()), std::move(*platform));
    class OnTheLast final : public DataLocations {
        [[nodiscard]] bool has(DataId, NodeId node) const override { return node == NodeId(3); }
        [[nodiscard]] NodeId source(DataId, NodeId) const override { return NodeId(3); }
    } data;
    const std::vector<NodeView> views(4, idleNode(problem.platform, NodeId(0)));
    const NodeSet open = openNodes(views);
    const std::vector<TaskId> ready = {TaskId(1)};
    const View view{problem.estimate, Time::zero(), ready, views, &data, 1, &open};
    IdleNodes idle;
    idle.look(view);
    EXPECT_EQ(idle.lowestFor(TaskId(1)), NodeId(2));
    EXPECT_FALSE(idle.fits(TaskId(1), NodeId(1)));
    EXPECT_TRUE(idle.fits(TaskId(1), NodeId(3)));
}

TEST(Parts, ThatNoPlatformHoldsAreLeftOutWithWhatFollows) {
    const auto problem = problemOf({{1, 2, inParts(4)}, {1}, {1}}, {2, 4}, {}, {{0, 1}});
    for (const std::string& form : staticForms()) {
        const Plan plan = planWith(form, problem->estimate);
        EXPECT_EQ(faultOf(plan.placements, problem->estimate), "") << form;
        EXPECT_EQ(plan.placements.size(), 1u) << form;
    }
}

}  // namespace

}  // namespace loom::test
