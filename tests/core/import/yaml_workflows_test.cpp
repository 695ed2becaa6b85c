// Pegasus 5 and Argo, and the tree through which they are read.
#include "core/features/formats/workflows/workflow_formats.h"
#include "core/features/readers/document_tree.h"
#include "tests/core/import/job_text.h"

namespace loom::test {
namespace {

std::string treeRefusal(const std::string& text) {
    const Result<DocumentTree> tree = DocumentTree::read(text, {});
    return tree ? "accepted" : tree.error().text();
}

TEST(DocumentTree, AliasesAndNestingAreBounded) {
    std::string laughs = "a0: &a0 [x, x, x, x, x, x, x, x]\n", chain = "a0: &a0 {}\n";
    for (int i = 1; i < 80; ++i) {
        const std::string name = "a" + std::to_string(i), before = "*a" + std::to_string(i - 1);
        laughs.append(name).append(": &").append(name).append(" [").append(before).append(", ").append(before).append("]\n");
        chain.append(name).append(": &").append(name).append(" {<<: ").append(before).append("}\n");
    }
    EXPECT_NE(treeRefusal(laughs).find("the aliases stand for more than"), std::string::npos);
    EXPECT_NE(treeRefusal(chain).find("nested more than 64 deep"), std::string::npos);
    EXPECT_EQ(treeRefusal("a: " + std::string(100'000, '[')), "1: nested more than 64 deep");
    EXPECT_EQ(treeRefusal(std::string(100'000, '[')), "nested more than 64 deep");
    EXPECT_EQ(treeRefusal("a: &a [*a]"), "1: invalid YAML: no anchor before it is called 'a'");
    EXPECT_TRUE(treeRefusal("a: 1\n\tb: 2\n").starts_with("2:1: invalid YAML: "));
    const Result<DocumentTree> merged = DocumentTree::read("a: &a {x: 1, y: 2}\nb: {<<: *a, y: 3}\n", {});
    EXPECT_EQ(merged->firstDocument()["b"]["x"].number(), 1);
    EXPECT_EQ(merged->firstDocument()["b"]["y"].number(), 3);
}

TEST(Pegasus5, TheFieldFile) {
    const auto workload = imported(kPegasusImporter, corpusText("document/pegasus5-workflow.yml"));
    ASSERT_EQ(jobsOf(workload), "ID01@0+60x1 ID02@0+120x2 ID03@0+150x2 ID04@0+300x4 ID05@0+30x1");
    EXPECT_EQ(workload->graph->edgeCount(), 6u);
    EXPECT_EQ(summarise(*workload->graph).criticalPath, 540);
    EXPECT_EQ(workload->fileBytes, 800'000'000u);
    EXPECT_EQ(workload->fileCount, 7u);
    EXPECT_EQ(workload->unknown.sizes, 6u);
}

TEST(Pegasus5, CataloguesFillInAndWrongNamesAreRefused) {
    const std::string text =
        "pegasus: 5.0.4\ntransformationCatalog:\n  transformations:\n  - {name: p, sites: [{profiles: {condor: {request_memory: "
        "2 GB}}}],\n"
        "     profiles: {pegasus: {runtime: 7, cores: 2}}}\njobs:\n- {type: job, name: p, id: a, uses: [{lfn: f, type: output, "
        "size: 10}]}\n"
        "- {type: job, name: p, id: b, profiles: {pegasus: {runtime: 1}}, uses: [{lfn: f, type: input}]}\n";
    const auto workload = imported(kPegasusImporter, text);
    ASSERT_EQ(jobsOf(workload), "a@0+7x2 b@0+7x2");
    EXPECT_TRUE(says(workload->warnings, "1 job states a profile that the transformation catalogue overwrites"));
    EXPECT_EQ(edgesOf(*workload->graph), "a->b");
    EXPECT_EQ(workload->graph->memory(TaskId(0)), 2.0 * (1 << 30));
    EXPECT_EQ(refusal(kPegasusImporter, text + "jobDependencies:\n- {id: a, children: [c]}\n"),
              "10: child 'c' is not a job of this file");
}

TEST(Argo, TheFieldFile) {
    const auto workload = imported(kArgoImporter, corpusText("document/argo-workflow.yaml"));
    ASSERT_EQ(jobsOf(workload), "fetch@0+0x2 clean-eu@0+0x2 clean-us@0+0x2 join@0+0x2 train@0+0x2 notify@0+0x2");
    EXPECT_EQ(workload->graph->edgeCount(), 6u);
    EXPECT_EQ(summarise(*workload->graph).levels, 5u);
    EXPECT_EQ(workload->graph->memory(TaskId(0)), 1 << 30);
    EXPECT_EQ(workload->unknown.runtimes, 6u);
}

TEST(Argo, StepsLoopsAndNestedTemplates) {
    const auto workload = imported(kArgoImporter, corpusText("document/steps.yaml"));
    ASSERT_EQ(
        jobsOf(workload),
        "split(0:2)@0+0x2 split(1:4)@0+0x4 sub.a@0+0x1 sub.b@0+0x1 count(0:0)@0+0x3 count(1:1)@0+0x3 last@0+0x3 onExit@0+120x1");
    const TaskGraph& graph = *workload->graph;
    EXPECT_EQ(graph.predecessors(*graph.find("sub.a")).size(), 2u);
    EXPECT_EQ(graph.predecessors(*graph.find("last")).size(), 3u);
    EXPECT_EQ(graph.memory(*graph.find("sub.a")), 129e6);
    EXPECT_EQ(summarise(graph).levels, 5u);
    for (const char* line : {"1 step has a condition", "1 loop gets its items", "1 step calls a template from within"})
        EXPECT_TRUE(says(workload->warnings, line)) << line;
}

Result<ImportedWorkload> argoWith(const std::string& keys, const std::string& templates) {
    return imported(kArgoImporter, "kind: Workflow\nmetadata: {}\nspec:\n  entrypoint: m\n  " + keys +
                                       "\n  templates: [{name: p}, " + templates + "]\n");
}

TEST(Argo, ATargetRunsOnlyWhatItNeeds) {
    const std::string dag =
        "{name: m, dag: {target: '{{workflow.parameters.t}}', tasks: [{name: a, template: p}, {name: b, template: p, depends: "
        "a}, "
        "{name: c, template: p, depends: b}, {name: d, template: p}]}}";
    const auto targeting = [&](const std::string& names) {
        return argoWith("arguments: {parameters: [{name: t, value: '" + names + "'}]}", dag);
    };
    EXPECT_EQ(jobsOf(targeting("b")), "a@0+0x1 b@0+0x1");
    EXPECT_EQ(jobsOf(targeting("a d")), "a@0+0x1 d@0+0x1");
    EXPECT_EQ(targeting("")->graph->taskCount(), 4u);
    EXPECT_EQ(targeting("e").error().cause, "no task is called 'e'");
}

TEST(Argo, WhatFollowsWaitsForAnExitHandler) {
    const auto workload = argoWith("hooks: {exit: {template: p}, running: {template: p}}",
                                   "{name: m, steps: [[{name: a, template: p, hooks: {exit: {template: p}}}], "
                                   "[{name: b, template: p, onExit: p}]]}");
    ASSERT_TRUE(workload) << workload.error().text();
    EXPECT_EQ(edgesOf(*workload->graph), "a->a.onExit a.onExit->b b->b.onExit b.onExit->onExit");
    EXPECT_TRUE(says(workload->warnings, "1 hook other than exit"));
}

TEST(Argo, PatchesSetRequests) {
    const auto patch = [](const std::string& requests) {
        return "podSpecPatch: '{containers: [{name: main, resources: {requests: {" + requests + "}}}]}'";
    };
    const std::string own = "{name: m, container: {resources: {requests: {cpu: 1}}}, ";
    const auto workload = argoWith(patch("cpu: 2, memory: 1Gi"), own + patch("cpu: 8") + "}");
    ASSERT_EQ(jobsOf(workload), "m@0+0x8");
    EXPECT_EQ(workload->graph->memory(TaskId(0)), 1 << 30);
    EXPECT_TRUE(says(argoWith("", own + patch("cpu: \"{{steps.a.outputs.result}}\"") + "}")->warnings, "1 pod has a request"));
}

TEST(Argo, WhatIsNotModelledIsNamed) {
    const auto workload =
        argoWith("parallelism: 2", "{name: m, container: {resources: {limits: {cpu: 250m, nvidia.com/gpu: 1}}}}");
    EXPECT_TRUE(says(workload->warnings, "these keys are not modelled and are ignored: nvidia.com/gpu, parallelism"));
    EXPECT_EQ(workload->inSlots->exactCores(TaskId(0)), 0.25);
}

TEST(Argo, ARecordedRunGivesItsPods) {
    const auto workload = imported(kArgoImporter, corpusText("document/status.json"));
    ASSERT_EQ(jobsOf(workload), "a(1)@0+40x2 c@0+30x2 w.onExit@0+5x2");
    EXPECT_EQ(edgesOf(*workload->graph), "a(1)->c c->w.onExit");
    EXPECT_EQ(workload->recordedMakespan(), 120);
    EXPECT_EQ(workload->recorded->machines[0].name, "k1");
}

TEST(Argo, WrongAndEndlessWorkflowsAreRefused) {
    const auto dag = [](const std::string& tasks) {
        return refusal(
            kArgoImporter,
            "kind: Workflow\nspec:\n  entrypoint: m\n  templates:\n  - {name: p}\n  - {name: m, dag: {tasks: [" + tasks + "]}}\n",
            {.tasks = 1000});
    };
    EXPECT_EQ(dag("{name: a, template: q}"), "6: no template is called 'q'");
    EXPECT_EQ(dag("{name: a, template: p, depends: b.Failed}"), "6: no task is called 'b'");
    EXPECT_EQ(dag("{name: a, template: p, depends: a}"), "6: not a DAG: task 'a' waits for a cycle");
    EXPECT_EQ(dag("{name: a, template: p, withSequence: {count: 1e18}}"), "more than 1000 tasks");
}

}  // namespace
}  // namespace loom::test
