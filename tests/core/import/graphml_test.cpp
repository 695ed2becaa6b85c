// GraphML as graph libraries write it. Round trips are in writers_test.cpp.
#include "core/features/formats/workflows/workflow_formats.h"
#include "tests/core/import/import_text.h"

namespace loom {
namespace {

using namespace test;

std::string graphml(const std::string& content) {
    return quoted("<?xml version='1.0' encoding='utf-8'?>\n<graphml xmlns='http://graphml.graphdrawing.org/xmlns'>" + content +
                  "</graphml>\n");
}

TEST(GraphMl, ValuesGoByTheNamesOfTheirKeys) {
    const auto workload =
        imported(kGraphmlImporter,
                 graphml("<key id='d0' for='node' attr.name='runtime' attr.type='double'><default>2</default></key><key id='d1' "
                         "for='node' attr.name='colour'/>"
                         "<key id='d2' for='edge' attr.name='size' attr.type='long'/><graph edgedefault='directed'><edge "
                         "source='a' target='b'><data key='d2'>70</data></edge>"
                         "<node id='a'><data key='d0'>1.5</data><data key='d1'>red</data></node><node id='b'/></graph>"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    const TaskGraph& graph = *workload->graph;
    EXPECT_EQ(edgesOf(graph), "a->b");
    EXPECT_EQ(graph.work(TaskId(0)), 1.5e9);
    EXPECT_EQ(graph.work(TaskId(1)), 2e9);
    EXPECT_EQ(graph.edgeBytes(EdgeId(0)), 70);
}

TEST(GraphMl, RefusalsNameThePlace) {
    const auto refused = [](const std::string& content) { return refusal(kGraphmlImporter, graphml(content)); };
    EXPECT_EQ(refused("<graph edgedefault='undirected'/>"), "2:57: the graph is undirected: tasks need a direction");
    EXPECT_EQ(refused("<graph><node id='a'/><edge source='a' target='b'/></graph>"),
              "2:78: the edge names node 'b', which does not exist");
    EXPECT_EQ(refused("<graph><node id='a'/><node id='a'/></graph>"), "2:78: duplicate node id 'a'");
    EXPECT_EQ(refused("<key id='work' for='node'/><graph><node id='a'><data key='work'>much</data></node></graph>"),
              "2:91: a: expected a number of at least 0, not 'much'");
}

TEST(GraphMl, WeightsAreSecondsUnlessACostIsStated) {
    const auto workload = imported(
        kGraphmlImporter,
        graphml("<key id='weight'><default>2</default></key><key id='bytes' for='edge'/><graph><edge source='a' target='b'/>"
                "<node id='a'><data key='weight'>4</data></node><node id='b'/><node id='c'/>"
                "<edge source='a' target='c'><data key='bytes'>7</data></edge></graph>"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(workload->graph->work(TaskId(0)), 4e9);
    EXPECT_EQ(workload->graph->edgeBytes(EdgeId(0)), 2.5e9);
    EXPECT_EQ(workload->graph->edgeBytes(EdgeId(1)), 7);
    EXPECT_TRUE(says(workload->warnings, "1 weight is ignored (first: a -> c)"));
}

}  // namespace
}  // namespace loom
