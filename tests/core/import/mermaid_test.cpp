// Mermaid's flowcharts as task graphs.
#include "core/features/formats/workflows/workflow_formats.h"
#include "tests/core/import/import_text.h"

namespace loom::mermaid_test {
namespace {

using namespace test;

std::string edgesIn(const std::string& text) {
    const auto workload = imported(kMermaidImporter, quoted(text));
    return workload ? edgesOf(*workload->graph) : workload.error().text();
}

TEST(Mermaid, LabelsStateWorkAndBytes) {
    const auto workload =
        imported(kMermaidImporter, quoted("flowchart LR\n a['load<br>4 Gflop'] -->|50 MB| b(clean)\n b -- yes --> c{sum}\n"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(edgesOf(*workload->graph), "load->clean clean->sum");
    EXPECT_EQ(workload->graph->work(TaskId(0)), 4e9);
    EXPECT_EQ(workload->graph->edgeBytes(EdgeId(0)), 50e6);
    EXPECT_EQ(workload->unknown.runtimes, 2U);
    EXPECT_TRUE(says(workload->report.dropped, "the text of 1 link is ignored"));
}

TEST(Mermaid, ChainsListsAndSubgraphs) {
    EXPECT_EQ(edgesIn("graph TD; a-->b-.->c; a & b ==> d; style a fill:#f9f; classDef x stroke:#333"), "a->b a->d b->c b->d");
    EXPECT_EQ(edgesIn("flowchart TB\n%% a remark\nsubgraph one [First]\n direction LR\n a\n b\nend\none --> c:::late\n"),
              "a->c b->c");
}

TEST(Mermaid, IsFoundInAPage) {
    EXPECT_EQ(edgesIn("# Steps\n\nText.\n\n```mermaid\nflowchart LR\n  a --> b\n```\n\nMore --> text.\n"), "a->b");
    EXPECT_EQ(edgesIn("<html><body><pre class='mermaid'>\nflowchart TB\n a --> b\n</pre></body></html>"), "a->b");
}

TEST(Mermaid, NextflowsChannelsAreNoTasks) {
    EXPECT_EQ(edgesIn("flowchart TB\n subgraph ' '\n v0['Channel.fromPath']\n end\n v1([TRIM])\n v3([ALIGN])\n v2(( ))\n"
                      " v0 --> v1\n v1 --> v2\n v2 --> v3\n"),
              "TRIM->ALIGN");
}

TEST(Mermaid, NextflowsFirstVersionsDrawOperatorsAsStadiums) {
    EXPECT_EQ(
        edgesIn(
            "flowchart TD\n p0((Channel.of))\n p1[TRIM]\n p2([collect])\n p3[SUM]\n p0 -->|reads| p1\n p1 --> p2\n p2 --> p3\n"),
        "TRIM->SUM");
}

TEST(Mermaid, ATimeMayStandInParentheses) {
    const auto workload =
        imported(kMermaidImporter, quoted("graph LR\n a['build (5 min)'] --> b['test (unit)<br>~10 s'] --> c['pack (zip)']\n"));
    ASSERT_TRUE(workload.ok()) << workload.error().text();
    EXPECT_EQ(edgesOf(*workload->graph), "build->test (unit) test (unit)->pack (zip)");
    EXPECT_EQ(workload->graph->work(TaskId(0)), 300e9);
    EXPECT_EQ(workload->graph->work(TaskId(1)), 10e9);
}

TEST(Mermaid, AnAmbiguousUnitIsNoWork) {
    EXPECT_EQ(imported(kMermaidImporter, quoted("graph LR\n a['x (10s)'] --> b['y (5m)']\n"))->unknown.runtimes, 1U);
}

TEST(Mermaid, ACycleIsRefused) { EXPECT_NE(edgesIn("graph LR\n a --> b --> a\n").find("a -> b -> a"), std::string::npos); }

}  // namespace
}  // namespace loom::mermaid_test
