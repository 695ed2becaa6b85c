// DOT's grammar and SimGrid's meaning of it.
#include "core/features/formats/workflows/workflow_formats.h"
#include "tests/core/import/import_text.h"

namespace loom {
namespace {

using namespace test;

TEST(Dot, NodesAreTasksAndEdgesCarryBytes) {
    const auto workload = imported(kDotImporter, quoted("/* made by\n hand */\n// c\n#line 3\ndigraph 'my graph' {\n a [size='1e9', pos='1,2' width=3];\n"
                                                             "a->b [size='1e6'] ; b -> end; root->a [size=-1]\n}\n"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    const TaskGraph& graph = *workload->graph;
    EXPECT_EQ(edgesOf(graph), "a->b b->end root->a");
    EXPECT_EQ(graph.work(TaskId(0)), 1e9);
    EXPECT_EQ(graph.edgeBytes(EdgeId(0)), 1e6);
    EXPECT_TRUE(graph.edgeData(EdgeId(1)).empty());
    EXPECT_EQ(workload->unknown.runtimes, 1u);  // b; entry and exit cost nothing by definition
    EXPECT_TRUE(says(workload->report.read, "1 edge has a negative size"));
    EXPECT_EQ(workload->fileBytes, 1'000'000u);
}

TEST(Dot, FractionsOfBytesAddUp) {
    EXPECT_EQ(imported(kDotImporter, quoted("digraph { a->b [size='10.6']; b->c [size='10.6']; c->d [size='9007199254740992'] }"))->fileBytes, 9007199254741013u);
}

TEST(Dot, ChainsSubgraphsPortsAndDefaults) {
    const auto workload = imported(kDotImporter, quoted("digraph{node[size=5];edge[size=7];a:p:n->b->c[size=9];"
                                                         "subgraph cluster_x{node[size=6,category=map];d;e->d} f->{d;e}->g;rank=same;graph[size='7,5'];h[size=8]}"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    const TaskGraph& graph = *workload->graph;
    EXPECT_EQ(edgesOf(graph), "a->b b->c d->g e->d e->g f->d f->e");
    EXPECT_EQ(graph.edgeBytes(EdgeId(0)), 9);
    EXPECT_EQ(graph.edgeBytes(EdgeId(2)), 7);
    EXPECT_EQ(graph.work(*graph.find("e")), 6);
    EXPECT_EQ(graph.work(*graph.find("f")), 5);
    EXPECT_EQ(graph.work(*graph.find("h")), 8);
    EXPECT_EQ(graph.kindName(graph.kind(*graph.find("d"))), "map");
}

TEST(Dot, AttributesBehindAChainLeaveEdgesInsideItsSubgraphsAlone) {
    const auto workload = imported(kDotImporter, "digraph { a -> { b -> c [size=1] } [size=2] }");
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(edgesOf(*workload->graph), "a->b a->c b->c");
    EXPECT_EQ(workload->graph->edgeBytes(EdgeId(0)), 2);
    EXPECT_EQ(workload->graph->edgeBytes(EdgeId(2)), 1);
}

TEST(Dot, RepeatedEdgesAddUpUnlessTheGraphIsStrict) {
    const std::string body = "digraph { a->b [size=3]; a->b [size=4]; a->b }";
    const auto sum = imported(kDotImporter, body);
    ASSERT_TRUE(sum.ok()) << sum.error().text();
    EXPECT_EQ(sum->graph->edgeBytes(EdgeId(0)), 7);
    EXPECT_TRUE(says(sum->warnings, "2 edges are written again (first: a -> b); their sizes are added"));
    EXPECT_EQ(imported(kDotImporter, "STRICT " + body)->graph->edgeBytes(EdgeId(0)), 4);
}

TEST(Dot, ALaterDefaultLeavesWhatIsThereAlone) {
    const auto strict = imported(kDotImporter, "strict digraph { a -> b [size=5]; b -> c; edge [size=3]; a -> b; b -> c; a -> c; a -> c [size=4]; node [size=9]; a; d }");
    ASSERT_TRUE(strict.ok()) << strict.error().text();
    const TaskGraph& graph = *strict->graph;
    EXPECT_EQ(edgesOf(graph), "a->b a->c b->c");
    EXPECT_EQ(graph.edgeBytes(EdgeId(0)), 5);
    EXPECT_EQ(graph.edgeBytes(EdgeId(1)), 4);
    EXPECT_EQ(graph.edgeBytes(EdgeId(2)), 0);
    EXPECT_EQ(graph.work(*graph.find("a")), 0);
    EXPECT_EQ(graph.work(*graph.find("d")), 9);
}

TEST(Dot, AnEmptySizeIsNone) {
    const auto workload = imported(kDotImporter, quoted("digraph { node [size=5]; edge [size=3]; a [size='']; a -> b; b -> c [size=''] }"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(workload->unknown.runtimes, 1u);
    EXPECT_EQ(workload->graph->edgeBytes(EdgeId(0)), 3);
    EXPECT_EQ(workload->graph->edgeBytes(EdgeId(1)), 0);
}

TEST(Dot, LabelsNameNodesThatAreMereNumbers) {
    const auto snakemake = imported(kDotImporter, quoted("digraph snakemake_dag { node[shape=box]; 0[label = 'all', style='rounded']; 1[label = 'trim\\nsample: s1\\nunit: 2'];"
                                                          "2[label='trim\\nsample: s2']; 3[label='all']; 1 -> 0 2 -> 0 }"));
    ASSERT_TRUE(snakemake.ok()) << snakemake.error().text();
    EXPECT_EQ(edgesOf(*snakemake->graph), "trim sample: s1, unit: 2->all trim sample: s2->all");
    EXPECT_TRUE(snakemake->graph->find("all (2)").has_value());
    EXPECT_EQ(snakemake->graph->kindCount(), 2u);
    const auto nextflow = imported(kDotImporter, quoted("digraph 'dag' {\nrankdir=TB;\nv0 [shape=point,label='',fixedsize=true,width=0.1,xlabel='Channel.of'];\n"
                                                         "v1 [label='FASTQC'];\nv2 [shape=point]; v0 -> v1 [label='reads'];\n v1 -> v2 }"));
    ASSERT_TRUE(nextflow.ok()) << nextflow.error().text();
    EXPECT_EQ(edgesOf(*nextflow->graph), "Channel.of->FASTQC FASTQC->v2");
    const auto tables = imported(kDotImporter, "digraph { n1 [label=<<table><tr><td><b>sort &amp; merge</b></td></tr><tr><td>x</td></tr></table>>] }");
    EXPECT_EQ(tables->graph->name(TaskId(0)), "sort & merge x");
    const auto named = imported(kDotImporter, quoted("digraph { load [label='Load all']; 7 [label='x'] }"));
    EXPECT_TRUE(named->graph->find("load").has_value());
    const auto repeated = imported(kDotImporter, quoted("digraph { t1 [label='t1\\n5 s']; t2 [label='t2\\n7 s'] }"));
    EXPECT_TRUE(repeated->graph->find("t1").has_value());
}

TEST(Dot, TheCharsetIsRead) {
    const auto workload = imported(kDotImporter, "digraph { charset=\"latin1\"; M\xFCller [size=1] }");
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(workload->graph->name(TaskId(0)), "M\xC3\xBCller");
}

TEST(Dot, NamesOfAnotherEncodingAreSaid) {
    EXPECT_TRUE(says(imported(kDotImporter, "digraph { a [size=1]; \"M\xFCller\" [size=1] }")->warnings, "1 task has a name that is no UTF-8; save the file as UTF-8 (first: 2)"));
}

TEST(Dot, NothingFollowsARefusal) {
    EXPECT_EQ(refusal(kDotImporter, "digraph{\"\"->\x89[size=2e57]}"), "a node's id is empty");
}

TEST(Dot, QuotedIdsAreTextsAndNoKeywords) {
    const auto workload = imported(kDotImporter, quoted("digraph { 'node' [size=1]; 'a \\'b\\'' [size=2]; 'x' + 'y' -> -1.5e+3; 'long\\\nname'; 'C:\\\\' }"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(workload->graph->taskCount(), 6u);
    EXPECT_TRUE(workload->graph->find("a \"b\"").has_value());
    EXPECT_TRUE(workload->graph->find("C:\\").has_value());
    EXPECT_TRUE(workload->graph->find("node").has_value());
    EXPECT_EQ(edgesOf(*workload->graph), "xy->-1.5e+3");
    EXPECT_TRUE(workload->graph->find("longname").has_value());
}

TEST(Dot, HtmlTextsAreTexts) {
    const auto workload = imported(kDotImporter, "digraph { a [label=<<b>x</b>, [y]; }>, size=3]; a -> <c d> [label=<>] }");
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(edgesOf(*workload->graph), "a->c d");
    EXPECT_EQ(workload->graph->work(TaskId(0)), 3);
}

TEST(Dot, RefusalsNameThePlace) {
    const auto refused = [](const std::string& text) { return refusal(kDotImporter, quoted(text)); };
    EXPECT_EQ(refused("graph { a -- b }"), "1:1: the graph is undirected: tasks need a direction, write 'digraph' and '->'");
    EXPECT_EQ(refused("digraph { a -- b }"), "1:13: the graph is undirected: tasks need a direction, write 'digraph' and '->'");
    EXPECT_EQ(refused("digraph { a [label=<b<i>] }"), "1:20: an HTML text does not end");
    EXPECT_EQ(refused("digraph { a [size='x'] }"), "1:19: size is 'x', not a number");
    EXPECT_EQ(refused("digraph { a [size=nan] }"), "1:19: size is 'nan', not a number");
    EXPECT_EQ(refused("digraph { a [size=-5] }"), "a: task 'a': work is -5");
    EXPECT_EQ(refused("digraph { a -> }"), "1:16: expected an id, found '}'");
    EXPECT_EQ(refused("digraph { a "), "1:13: expected a node, an edge or '}', found the end of the file");
    EXPECT_EQ(refused("digraph { 'a "), "1:11: a text does not end");
    EXPECT_EQ(refused("digraph { /* "), "1:10: a comment does not end");
    EXPECT_EQ(refused("digraph { a ! }"), "1:13: unexpected '!'");
    EXPECT_EQ(refused("digraph { a->a }"), "a: task 'a' depends on itself");
    EXPECT_EQ(refused("digraph { a->b->a }"), "a: not a DAG: a -> b -> a");
    EXPECT_TRUE(says(imported(kDotImporter, "digraph {a} digraph {b}")->warnings, "what follows the first graph"));
}

TEST(Dot, DepthAndJoinsAreLimited) {
    std::string deep = "digraph ";
    for (int i = 0; i < 100000; ++i) deep += "{";
    EXPECT_NE(refusal(kDotImporter, deep).find("nested deeper than 64"), std::string::npos);
    std::string wide = "digraph { {";
    for (int i = 0; i < 3000; ++i) wide += "a" + std::to_string(i) + " ";
    wide += "} -> {";
    for (int i = 0; i < 3000; ++i) wide += "b" + std::to_string(i) + " ";
    EXPECT_NE(refusal(kDotImporter, wide + "} }").find("more than 4000000 edges"), std::string::npos);
}

TEST(Dot, WeightsAreSeconds) {
    const auto workload = imported(
        kDotImporter, "digraph { node [Weight=6]; edge [Weight=4]; root [Weight=3, Processor=1]; root->b [Weight=2]; root->c }");
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(workload->graph->work(TaskId(0)), 3e9);
    EXPECT_EQ(workload->graph->work(TaskId(1)), 6e9);
    EXPECT_EQ(workload->graph->edgeBytes(EdgeId(0)), 2.5e9);
    EXPECT_EQ(workload->graph->edgeBytes(EdgeId(1)), 5e9);
    EXPECT_TRUE(says(workload->warnings, "weights have no unit and are read as seconds"));
    EXPECT_TRUE(says(workload->warnings, "these keys are not modelled and are ignored: Processor"));
}

TEST(Dot, WeightsThatAreNotCostsAreReported) {
    const auto workload = imported(kDotImporter, "digraph { a [size=5, weight=1]; b [weight=bold]; a->b [weight=100] }");
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(workload->graph->work(TaskId(0)), 5);
    EXPECT_EQ(workload->fileBytes, 0u);
    EXPECT_TRUE(says(workload->warnings, "3 weights are ignored (first: a)"));
}

}  // namespace
}  // namespace loom
