// dbt's run_results.json with its manifest.json (schemas.getdbt.com).
#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "core/base/ranges.h"
#include "core/features/pipelines/pipeline_formats.h"
#include "core/features/pipelines/step_graph.h"
#include "core/features/readers/document_tree.h"
#include "core/features/readers/table/log_clock.h"

namespace loom {
namespace {

bool isDbtTest(std::string_view id) { return id.starts_with("test."); }

// `dbt build` lets a node wait for each test all of whose parents are its ancestors (Linker.add_test_edges in dbt's
// compilation.py). The first such nodes pass that on to the others.
void gateOnTests(StepGraph& graph) {
    std::vector<StepGraph::Steps> children(graph.size());
    for (std::uint32_t node = 0; node < graph.size(); ++node)
        for (const std::uint32_t parent : graph.parentsOf(node))
            if (!isDbtTest(graph.idOf(node))) children[parent].push_back(node);
    for (std::uint32_t test = 0; test < graph.size(); ++test) {
        if (!isDbtTest(graph.idOf(test))) continue;
        const std::set<std::uint32_t> tested(graph.parentsOf(test).begin(), graph.parentsOf(test).end());
        std::map<std::uint32_t, std::size_t> testedAbove;
        for (const std::uint32_t parent : tested) {
            std::set<std::uint32_t> reached;
            for (StepGraph::Steps open{parent}; !open.empty();) {
                const std::uint32_t node = open.back();
                open.pop_back();
                for (const std::uint32_t child : children[node]) {
                    if (!reached.insert(child).second) continue;
                    ++testedAbove[child];
                    if (tested.size() > 1) open.push_back(child);
                }
            }
        }
        const auto waits = [&](std::uint32_t node) {
            return testedAbove.contains(node) && testedAbove.at(node) == tested.size();
        };
        for (const auto& [node, count] : testedAbove)
            if (count == tested.size() && ranges::none_of(graph.parentsOf(node), waits)) graph.addParent(node, test);
    }
}

Result<StepGraph> readDbtManifest(const std::string& name, bool isBuild, WorkloadDraft& draft) {
    const std::string path = draft.beside->pathOf(name);
    const Result<std::string> content = draft.readFile(name);
    const Result<DocumentTree> tree = content ? DocumentTree::read(*content, draft.limits()) : content.error();
    if (!tree) return tree.error().in(path);
    const TreeValue root = tree->firstDocument();
    if (!root["nodes"].isMap()) return failure("is no manifest of dbt: it has no 'nodes'").in(path);
    StepGraph graph;
    for (const TreeValue& node : root["nodes"].items()) {
        const std::uint32_t step = graph.step(node.key());
        for (const TreeValue& parent : node["depends_on"]["nodes"].items()) graph.addParent(step, graph.step(parent.text()));
    }
    if (isBuild) gateOnTests(graph);
    // A unit test runs when its model could, and before it.
    for (const TreeValue& test : root["unit_tests"].items()) {
        const std::uint32_t step = graph.step(test.key());
        const std::vector<TreeValue> tested = test["depends_on"]["nodes"].items();
        if (tested.empty()) continue;
        const std::uint32_t model = graph.step(tested.front().text());
        for (const std::uint32_t parent : StepGraph::Steps(graph.parentsOf(model))) graph.addParent(step, parent);
        graph.addParent(model, step);
    }
    return graph;
}

Result<TaskRecord> recordOfDbtResult(TreeValue result, LogClock& clock) {
    TaskRecord record;
    for (const TreeValue& phase : result["timing"].items()) {
        if (!phase["started_at"] || !phase["completed_at"]) continue;
        const Result<double> start = clock.date(phase["started_at"].text()), finish = clock.date(phase["completed_at"].text());
        if (!start || !finish) return failureAt(std::string(result["unique_id"].text()), (start ? finish : start).error().cause);
        record.start = std::fmin(record.start, *start);
        record.finish = std::fmax(record.finish, *finish);
    }
    return record;
}

// Returns false if the manifest is missing, or is that of another project.
Result<bool> addDbtDependencies(bool isBuild, WorkloadDraft& draft) {
    const std::string manifest = fileOfDependencies(draft, "manifest.json");
    if (manifest.empty()) return false;
    const Result<StepGraph> graph = readDbtManifest(manifest, isBuild, draft);
    if (!graph) return graph.error();
    std::vector<StepTask> tasks;
    for (std::uint32_t task = 0; task < draft.taskCount(); ++task) {
        tasks.push_back({task, graph->find(draft.nameOf(task))});
        if (tasks.back().step != StepGraph::kNone) continue;
        draft.tellDropped(Message("'%1' is not used, as it lacks '%2'", {draft.beside->pathOf(manifest), draft.nameOf(task)}));
        return false;
    }
    addStepDependencies(*graph, tasks, 0, draft);
    return true;
}

Status importDbtResults(std::string_view content, WorkloadDraft& draft) {
    const Result<DocumentTree> tree = DocumentTree::read(content, draft.limits());
    if (!tree) return tree.error();
    const TreeValue root = tree->firstDocument();
    LogClock clock;
    CaseTally skipped, failed;
    std::set<std::string_view> threads;
    for (const TreeValue& result : root["results"].items()) {
        const std::string_view id = result["unique_id"].text(), status = result["status"].text();
        if (id.empty()) return failure("a result has no 'unique_id'; dbt wrote such files before version 0.19");
        if (id.starts_with("operation.") || result["thread_id"].text() == "main" || status == "no-op") continue;
        if (status == "skipped") {
            skipped.add(id);
            continue;
        }
        if (status == "error") failed.add(id);
        const Result<TaskRecord> record = recordOfDbtResult(result, clock);
        if (!record) return record.error();
        // An id is TYPE.PACKAGE.NAME. Each model is a step of its own.
        const std::string_view type = id.substr(0, id.find('.')), name = id.substr(id.find('.', type.size() + 1) + 1);
        const std::uint32_t task = draft.addTask({.name = id,
                                                  .kind = type.ends_with("test") ? type : name,
                                                  .runtime = result["execution_time"].number(),
                                                  .work = {},
                                                  .cores = {}});
        draft.record(task, *record);
        threads.insert(result["thread_id"].text());
    }
    if (draft.taskCount() == 0) return failure("no model, seed, snapshot or test ran");
    if (const std::optional<WallTime> zero = clock.zero()) draft.setClock(*zero);
    if (const std::optional<double> elapsed = root["elapsed_time"].number()) draft.declareMakespan(*elapsed);
    draft.tellDropped(skipped, Text("%1 %plural{node was skipped and is no task|nodes were skipped and are no tasks}1"));
    draft.tellAssumed(failed, Text("%1 %plural{node failed and counts with its time|nodes failed and count with their times}1"));
    const Result<bool> hasDependencies =
        draft.failed() ? true : addDbtDependencies(root["args"]["which"].text() == "build", draft);
    if (!hasDependencies) return hasDependencies.error();
    const double workers = root["args"]["threads"].number().value_or(static_cast<double>(threads.size()));
    ToolRun run{.workers = static_cast<std::uint32_t>(std::clamp(workers, 0.0, 1e4)), .readsDependencies = true};
    if (!*hasDependencies) run.missingDependencies = Text("the run's manifest.json beside it would state them");
    draft.replayAs(std::move(run));
    return Done{};
}

}  // namespace

const WorkloadImporter kDbtImporter{.name = "dbt run results",
                                    .recognises =
                                        [](std::string_view content) {
                                            return hasKeyAtTop(content, "results") &&
                                                   content.find("schemas.getdbt.com/dbt/run-results/") != std::string_view::npos;
                                        },
                                    .parse = byDraft<importDbtResults>,
                                    .recordsRun = true,
                                    .syntax = "JSON"};

}  // namespace loom
