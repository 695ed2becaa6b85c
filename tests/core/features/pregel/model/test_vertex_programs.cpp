// The answers of vertex programs, their counts on partitions, and drawn graphs.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <set>
#include <string>
#include <tuple>

#include "core/features/dataflow/model/dataflow.h"
#include "core/features/pregel/model/graph_picture.h"
#include "core/features/pregel/model/vertex_dataflow.h"

namespace loom {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::shared_ptr<const VertexJob> jobOfText(const std::string& text, const InlineGraph* graph = nullptr) {
    return makeVertexJob(parseSpec(text).value(), graph, {}).value();
}

InlineGraph anySmallGraph() {
    const auto below = [](int bound) { return *rc::gen::resize(100, rc::gen::inRange(0, bound)); };
    InlineGraph graph{below(2) == 0};
    const int size = 1 + below(25);
    for (int vertex = 0; vertex < size; ++vertex) graph.vertices.push_back(std::to_string(vertex));
    for (int edge = below(60); edge > 0; --edge)
        graph.edges.push_back({std::to_string(below(size)), std::to_string(below(size)), below(5)});
    return graph;
}

// Relaxes every edge until nothing changes.
std::vector<double> relaxedValues(const InlineGraph& graph, std::vector<double> values, bool bothWays, double (*length)(double)) {
    for (std::size_t round = 0; round < values.size(); ++round)
        for (const InlineGraph::Edge& edge : graph.edges) {
            double& from = values[std::stoul(edge.from)];
            double& to = values[std::stoul(edge.to)];
            to = std::min(to, from + length(edge.weight.value_or(1)));
            if (bothWays) from = std::min(from, to + length(edge.weight.value_or(1)));
        }
    return values;
}

TEST(VertexPrograms, WarnWhenNoEdgeLeavesTheUsualSource) {
    const InlineGraph graph{.edges = {{"2", "1"}}};
    EXPECT_THAT(jobOfText("bfs", &graph)->warnings, ElementsAre(HasSubstr("no edge leaves the vertex '1'")));
    EXPECT_THAT(jobOfText("bfs[source=1]", &graph)->warnings, ElementsAre());
}

RC_GTEST_PROP(VertexPrograms, AgreeWithPlainRelaxation, ()) {
    const InlineGraph graph = anySmallGraph();
    const auto run = [&](const char* text) { return runVertexProgram(*jobOfText(text, &graph)).value(); };
    std::vector<double> start(graph.vertices.size(), std::numeric_limits<double>::infinity());
    start[0] = 0;
    RC_ASSERT(run("bfs") == relaxedValues(graph, start, !graph.directed, [](double) { return 1.0; }));
    RC_ASSERT(run("sssp") == relaxedValues(graph, start, !graph.directed, [](double weight) { return weight; }));
    std::iota(start.begin(), start.end(), 0.0);
    RC_ASSERT(run("wcc") == relaxedValues(graph, start, true, [](double) { return 0.0; }));
    const std::vector<double> ranks = run("pagerank");
    RC_ASSERT(std::abs(std::accumulate(ranks.begin(), ranks.end(), 0.0) - 1) < 1e-12);
}

RC_GTEST_PROP(VertexProfiles, CountEveryMessageAndChangeNoAnswer, ()) {
    const InlineGraph graph = anySmallGraph();
    const auto job =
        jobOfText(*rc::gen::element<std::string>("bfs", "sssp", "wcc", "max-value", "pagerank[iterations=2]"), &graph);
    const auto workers = *rc::gen::element<std::uint32_t>(1, 2, 3, 7);
    const PartitionScheme scheme{static_cast<PartitionRule>(*rc::gen::element(0, 1, 2, 3)),
                                 workers + *rc::gen::element<std::uint32_t>(0, 5), workers, *rc::gen::arbitrary<bool>()};
    const VertexProfile profile = profileVertexJob(*job, scheme).value();
    const auto workerOf = [&](std::uint32_t vertex) { return profile.partitionOf[vertex] % workers; };
    double unread = 0;
    const auto recount = [&](const VertexStep& seen) -> Status {
        std::set<std::tuple<std::uint32_t, std::uint32_t, double>> left;  // worker, target, and without a combiner which message
        double made = 0;
        for (const std::uint32_t sender : seen.senders)
            for (const std::uint32_t target : job->routes().of(sender))
                left.emplace(workerOf(sender), target, ++made * !scheme.combines);
        const SuperstepProfile& step = profile.supersteps.at(seen.number);
        RC_ASSERT(step.made == made);
        RC_ASSERT(step.sent == static_cast<double>(left.size()));
        for (const WorkerMessages& cell : *step.traffic) {
            const auto between = [&](const auto& each) {
                return std::get<0>(each) == cell.from && workerOf(std::get<1>(each)) == cell.to;
            };
            RC_ASSERT(cell.messages == static_cast<double>(std::count_if(left.begin(), left.end(), between)));
        }
        for (const PartitionLoad& load : step.loads) unread -= load.read;
        RC_ASSERT(unread == 0);
        unread = step.sent;
        return Done{};
    };
    RC_ASSERT(runVertexProgram(*job, recount).value() == profile.values);
    RC_ASSERT(unread == 0);
}

// With so many partitions a wide frontier is counted in several turns.
TEST(VertexProfiles, CountAWideFrontierInTurns) {
    const auto job = jobOfText("pagerank[graph=random,vertices=40000,degree=16,iterations=1]");
    const VertexProfile turns = profileVertexJob(*job, {PartitionRule::hash, 60000, 10, true}).value();
    const VertexProfile once = profileVertexJob(*job, {PartitionRule::hash, 10, 10, true}).value();
    EXPECT_EQ(turns.supersteps[0].sent, once.supersteps[0].sent);
    EXPECT_EQ(turns.supersteps[0].remote, once.supersteps[0].remote);
}

TEST(VertexPrograms, CountAnEdgeInBothDirectionsTwiceForLabels) {
    const InlineGraph graph{true, {}, {}, {{"1", "2"}, {"2", "3"}, {"3", "2"}}};
    EXPECT_THAT(runVertexProgram(*jobOfText("cdlp[iterations=1]", &graph)).value(), ElementsAre(1, 2, 1));
}

TEST(VertexPrograms, PageRankEndsTheSuperstepAfterItHasConverged) {
    const std::vector<SuperstepProfile> steps =
        profileVertexJob(*jobOfText("pagerank[tolerance=1e-6,directed=true]"), {})->supersteps;
    EXPECT_LT(steps[steps.size() - 2].aggregates.residual, 1e-6);
    EXPECT_GE(steps[steps.size() - 3].aggregates.residual, 1e-6);
    EXPECT_GT(steps.back().aggregates.dangling, 0);
    EXPECT_EQ(steps.back().made, 0);
}

TEST(VertexPartitions, BalanceHubsOrCutFewEdges) {
    const auto heaviest = [](PartitionRule rule) {
        double most = 0;
        const auto job = jobOfText("wcc[vertices=5000]");
        const VertexProfile profile = profileVertexJob(*job, {rule, 8, 8}).value();
        for (const PartitionSize& size : profile.sizes) most = std::max(most, size.arcs);
        return most / (job->arcs / 8);
    };
    EXPECT_GT(heaviest(PartitionRule::range), 3);
    EXPECT_LT(heaviest(PartitionRule::balanced), 1.01);
    const auto cut = [](PartitionRule rule) {
        return profileVertexJob(*jobOfText("bfs[graph=road,vertices=2500]"), {rule, 8, 8})->cutEdges;
    };
    EXPECT_LT(cut(PartitionRule::greedy), cut(PartitionRule::hash) / 3);
}

TEST(DrawnGraphs, HaveTheirShapes) {
    EXPECT_EQ(jobOfText("bfs[graph=grid,vertices=12]")->edges, 17);
    EXPECT_EQ(jobOfText("bfs[graph=tree,vertices=100]")->edges, 99);
    EXPECT_EQ(profileVertexJob(*jobOfText("bfs[graph=ring]"), {})->supersteps.size(), 502U);
    const auto road = jobOfText("wcc[graph=road,vertices=5000]");
    EXPECT_NEAR(road->arcs / road->vertices, 2.8, 0.1);
    EXPECT_THAT(runVertexProgram(*road).value(), ::testing::Each(0));
    EXPECT_GT(jobOfText("bfs[graph=power-law,vertices=5000]")->graph->out.degree(0), 500U);
}

TEST(SyntheticMode, CountsATreeAsItsVerticesDo) {
    for (const char* shape : {"vertices=1000", "vertices=1023", "vertices=500,children=3"}) {
        const PartitionScheme scheme{PartitionRule::hash, 12, 5};
        const VertexProfile real = profileVertexJob(*jobOfText(std::string("bfs[graph=tree,") + shape + "]"), scheme).value();
        const VertexProfile counted =
            profileVertexJob(*jobOfText(std::string("bfs[graph=tree,synthetic=true,") + shape + "]"), scheme).value();
        const auto numbers = [](const VertexProfile& profile) {
            std::vector<double> all{profile.cutEdges};
            for (const SuperstepProfile& step : profile.supersteps) {
                for (const PartitionLoad& load : step.loads)
                    all.insert(all.end(), {load.active, load.read, load.sent, load.addressed});
                for (const WorkerMessages& cell : *step.traffic)
                    all.insert(all.end(), {1.0 * cell.from, 1.0 * cell.to, cell.messages});
            }
            return all;
        };
        EXPECT_EQ(numbers(counted), numbers(real)) << shape;
    }
}

TEST(SyntheticMode, IsNearARandomGraph) {
    const auto sent = [](const char* text) {
        const VertexProfile profile = profileVertexJob(*jobOfText(text), {PartitionRule::hash, 4, 4, true}).value();
        return profile.supersteps.front().sent;
    };
    EXPECT_NEAR(sent("pagerank[graph=random,vertices=5000,synthetic=true]") / sent("pagerank[graph=random,vertices=5000]"), 1,
                0.01);
    const auto search = jobOfText("bfs[graph=random,vertices=1e9,degree=100]");
    double messages = 0;
    for (const FrontierSize& frontier : search->frontiers) messages += frontier.messages;
    EXPECT_NEAR(messages / search->arcs, 1, 1e-6);
}

TEST(VertexJobs, RefuseWhatCannotBeDone) {
    const auto refusal = [](const char* text) { return makeVertexJob(parseSpec(text).value(), nullptr, {}).error().cause; };
    EXPECT_THAT(refusal("bfs[graph=rign]"), HasSubstr("did you mean 'ring'"));
    EXPECT_THAT(refusal("bfs[source=1000]"), HasSubstr("no vertex '1000'"));
    EXPECT_THAT(refusal("wcc[graph=ring,vertices=1e9]"), HasSubstr("synthetic mode"));
    EXPECT_THAT(refusal("frontiers[active=1:2,messages=3]"), HasSubstr("active has 2 supersteps"));
    EXPECT_THAT(profileVertexJob(*jobOfText("bfs[graph=ring]"), {}, 100).error().cause, HasSubstr("more than 100 supersteps"));
}

TEST(VertexJobs, AreAShuffleASuperstepAsADataflow) {
    const auto job = jobOfText("pagerank[iterations=3,partitions=4]");
    const auto flow = makeDataflow(vertexDataflow(*job).value()).value();
    ASSERT_EQ(flow->stages.size(), 4U);
    EXPECT_EQ(flow->stages[1].tasks, 4U);
    EXPECT_DOUBLE_EQ(flow->stages[1].outputBytes, job->arcs * 16);
}

TEST(GraphPictures, KeepNeighboursNearAndFollowEveryVertex) {
    InlineGraph path{false};
    for (int vertex = 1; vertex < 30; ++vertex) path.edges.push_back({std::to_string(vertex - 1), std::to_string(vertex)});
    const auto job = jobOfText("bfs", &path);
    const GraphPicture picture = pictureOfGraph(*job, profileVertexJob(*job, {}).value());
    for (const VertexPair edge : picture.edges)
        EXPECT_LT(std::hypot(picture.places[edge.from].x - picture.places[edge.to].x,
                             picture.places[edge.from].y - picture.places[edge.to].y),
                  0.06);
    EXPECT_TRUE(std::isinf(picture.at(7, 6).value));
    EXPECT_TRUE(picture.at(7, 7).sends);
    EXPECT_EQ(picture.at(7, 20).value, 7);
    const auto large = jobOfText("bfs[graph=grid,vertices=30000]");
    EXPECT_EQ(pictureOfGraph(*large, profileVertexJob(*large, {}).value()).vertices.size(), 20000U);
}

}  // namespace
}  // namespace loom
