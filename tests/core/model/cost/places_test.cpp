#include "core/model/cost/places.h"

#include <gtest/gtest.h>

#include "core/model/cost/estimator.h"
#include "core/model/graph/graph_builder.h"
#include "core/model/platform/topologies.h"
#include "core/schedule/alike_nodes.h"

namespace loom {
namespace places_test {

// a, b in rack0; c in rack1; d in no group. b and d have a disk of their own.
Platform labelled() {
    std::vector<NodeInfo> nodes(4);
    const char* const names[] = {"a", "b", "c", "d"};
    const char* const groups[] = {"rack0", "rack0", "rack1", ""};
    for (std::size_t n = 0; n < nodes.size(); ++n) {
        nodes[n].name = names[n];
        nodes[n].group = groups[n];
    }
    nodes[1].labels = {"eu", "ssd"};
    nodes[3].labels = {"ssd"};
    return fullPlatform(std::move(nodes), std::vector<double>(16, 1e9), std::vector<double>(16, 0), NodeId::none()).value();
}

TaskAttributes asking(std::vector<std::string> on, std::string near = {}) {
    TaskAttributes task;
    task.work = 1e9;
    task.terms.on = std::move(on);
    task.terms.near = std::move(near);
    return task;
}

std::string nodesOf(const Platform& platform, const std::function<bool(NodeId)>& test) {
    std::string out;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n)
        if (test(NodeId(n))) out += platform.node(NodeId(n)).name;
    return out;
}

TEST(AlikeNodes, GiveTheTimeOfEveryNodeFromOneOfEachRange) {
    std::vector<NodeInfo> nodes(10);
    for (std::size_t n = 0; n < nodes.size(); ++n) nodes[n].name = std::to_string(n);
    nodes[2].speed = 2e9;
    nodes[4].cores = 2;
    nodes[6].memory = 1;
    nodes[9].accelerators = {{"gpu", 1, 4e9}};
    const Platform platform =
        fullPlatform(std::move(nodes), std::vector<double>(100, 1e9), std::vector<double>(100, 0), NodeId::none()).value();
    std::vector<TaskAttributes> tasks(5, asking({}));
    tasks[1].cores = 2;
    tasks[2].memory = 2;
    tasks[3].accelerator = "gpu";
    tasks[4] = asking({"1"});
    GraphBuilder builder;
    for (const TaskAttributes& task : tasks) builder.addTask(task);
    const TaskGraph graph = std::move(builder).build().value();
    const AlikeNodes alike(graph, platform);
    for (std::size_t t = 0; t < tasks.size(); ++t) {
        int calls = 0;
        auto timeOn = alike.memoised(TaskId(t), [&](NodeId node) {
            ++calls;
            return trueComputeTime(graph, platform, TaskId(t), node);
        });
        for (std::size_t n = 0; n < 10; ++n) EXPECT_EQ(timeOn(NodeId(n)), trueComputeTime(graph, platform, TaskId(t), NodeId(n)));
        EXPECT_EQ(calls, t == 4 ? 10 : 8);
        EXPECT_EQ(alike.end(TaskId(t), NodeId(7)), t == 4 ? 8U : 9U);
    }
}

TEST(Places, ANodeAnswersToItsNameItsLabelsAndItsGroup) {
    const Platform platform = labelled();
    const NodesByWord named(platform);
    const auto answering = [&](std::string_view word) {
        std::string indexed;
        for (const NodeId node : named.of(word)) indexed += platform.node(node).name;
        EXPECT_EQ(indexed, nodesOf(platform, [&](NodeId n) { return answersTo(platform.node(n), word); }));
        return indexed;
    };
    EXPECT_EQ(answering("c"), "c");
    EXPECT_EQ(answering("ssd"), "bd");
    EXPECT_EQ(answering("rack0"), "ab");
    EXPECT_EQ(answering("rack"), "");
    EXPECT_EQ(answering(""), "");  // d has no group, which is not a name
}

TEST(Places, AnIndexOfGroupsLeavesOutTheNamesOfNodes) {
    const Platform platform = labelled();
    const NodesByWord grouped(platform, groupAndLabelsOf);
    EXPECT_TRUE(grouped.of("c").empty());
    EXPECT_EQ(grouped.of("ssd").size(), 2U);
    EXPECT_EQ(grouped.of("rack0").size(), 2U);
}

TEST(Places, ANamePinsATaskUnlessItIsAlsoAGroupOrALabel) {
    std::vector<NodeInfo> nodes(3);
    nodes[0].name = nodes[2].group = "a";
    nodes[1].name = "b";
    nodes[2].name = "c";
    nodes[2].labels = {"b"};
    const Platform platform = fullPlatform(nodes, std::vector<double>(9, 1e9), std::vector<double>(9, 0), NodeId::none()).value();
    const NodesByWord named(platform);
    EXPECT_EQ(named.words(), (std::vector<std::string>{"a", "b", "c"}));
    EXPECT_EQ(named.pinOf(asking({"c"}).terms), NodeId(2));
    for (const TaskAttributes& task : {asking({}), asking({"a"}), asking({"b"}), asking({"c", "a"})})
        EXPECT_FALSE(named.pinOf(task.terms).valid());
}

TEST(Places, TasksRunWhereTheyAskTo) {
    const Platform platform = labelled();
    GraphBuilder builder;
    const TaskId free = builder.addTask(asking({}));
    const TaskId onDisks = builder.addTask(asking({"ssd"}));
    const TaskId either = builder.addTask(asking({"c", "rack0"}));
    const TaskGraph graph = builder.build().value();
    for (const Information mode : {Information::exact, Information::noisy, Information::mean, Information::blind}) {
        const Estimator estimate(graph, platform, mode);
        const auto able = [&](TaskId task) { return nodesOf(platform, [&](NodeId n) { return estimate.canRun(task, n); }); };
        EXPECT_EQ(able(free), "abcd");
        EXPECT_EQ(able(onDisks), "bd");
        EXPECT_EQ(able(either), "abc");
        EXPECT_FALSE(estimate.isPlain(onDisks));
        EXPECT_TRUE(estimate.computeTime(onDisks, NodeId(0)).isNever());
    }
    EXPECT_TRUE(Estimator(graph, platform).isPlain(free));
    EXPECT_EQ(trueComputeTime(graph, platform, onDisks, NodeId(3)), Time::fromSeconds(1));
    EXPECT_TRUE(trueComputeTime(graph, platform, onDisks, NodeId(2)).isNever());
}

TEST(Places, NearDataMeansItsGroupOrItsNode) {
    const Platform platform = labelled();
    const auto nearTo = [&](NodeId holder) { return nodesOf(platform, [&](NodeId n) { return isNear(platform, holder, n); }); };
    EXPECT_EQ(nearTo(NodeId(0)), "ab");
    EXPECT_EQ(nearTo(NodeId(2)), "c");
    EXPECT_EQ(nearTo(NodeId(3)), "d");
}

TEST(Places, NearDataIsFoundByItsName) {
    GraphBuilder builder;
    const TaskId maker = builder.addTask(asking({}));
    const TaskId reader = builder.addTask(asking({}, "model"));
    const TaskId lost = builder.addTask(asking({}, "modle"));
    builder.addData("other", 1, maker);
    const DataId model = builder.addData("model", 1, maker);
    builder.addInput(reader, model);
    const TaskGraph graph = builder.build().value();
    const std::vector<DataId> data = nearData(graph);
    EXPECT_FALSE(data[graph.termsNumber(maker)].valid());
    EXPECT_EQ(data[graph.termsNumber(reader)], model);
    EXPECT_FALSE(data[graph.termsNumber(lost)].valid());
}

}  // namespace places_test
}  // namespace loom
