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

// By node, its place in an order in which parents come first. Nodes on a cycle have none.
std::vector<std::size_t> topologicalPlaces(const StepGraph& graph, const std::vector<StepGraph::Steps>& children) {
    std::vector<std::size_t> places(graph.size(), SIZE_MAX), missing(graph.size());
    StepGraph::Steps order;
    for (std::uint32_t node = 0; node < graph.size(); ++node)
        if (missing[node] = graph.parentsOf(node).size(); missing[node] == 0) order.push_back(node);
    for (std::size_t place = 0; place < order.size(); ++place) {
        places[order[place]] = place;
        for (const std::uint32_t child : children[order[place]])
            if (--missing[child] == 0) order.push_back(child);
    }
    return places;
}

// `dbt build` lets a node wait for each test all of whose parents are its ancestors (Linker.add_test_edges in dbt's
// compilation.py). The first such nodes pass that on to the others. In a large project the search for them ends early: a node
// that lies far below the parents begins long after the test.
void gateOnTests(StepGraph& graph) {
    constexpr std::size_t kMaxParents = 63, kVisitsOfAllTests = 2'000'000, kLeastVisits = 100;
    std::vector<StepGraph::Steps> children(graph.size());
    for (std::uint32_t node = 0; node < graph.size(); ++node)
        for (const std::uint32_t parent : graph.parentsOf(node))
            if (!isDbtTest(graph.idOf(node))) children[parent].push_back(node);
    const std::vector<std::size_t> places = topologicalPlaces(graph, children);
    for (std::uint32_t test = 0; test < graph.size(); ++test) {
        if (!isDbtTest(graph.idOf(test))) continue;
        std::map<std::uint32_t, std::uint64_t> bitOfTested;
        for (const std::uint32_t parent : graph.parentsOf(test))
            if (bitOfTested.size() < kMaxParents) bitOfTested.emplace(parent, std::uint64_t{1} << bitOfTested.size());
        const std::uint64_t all = (std::uint64_t{1} << bitOfTested.size()) - 1;
        std::map<std::pair<std::size_t, std::uint32_t>, std::uint64_t> open;  // by place and node: the tested ones above it
        for (const auto& [parent, bit] : bitOfTested) open[{places[parent], parent}] = 0;
        for (std::size_t visits = std::max(kLeastVisits, kVisitsOfAllTests / graph.size()); !open.empty();) {
            const auto next = open.extract(open.begin());
            const std::uint32_t node = next.key().second;
            const auto tested = bitOfTested.find(node);
            if (next.mapped() == all) {
                graph.addParent(node, test);
            } else if (places[node] != SIZE_MAX && (tested != bitOfTested.end() || visits > 0)) {
                for (const std::uint32_t child : children[node])
                    open[{places[child], child}] |= next.mapped() | (tested != bitOfTested.end() ? tested->second : 0);
                visits -= std::min(visits, children[node].size());
            }
        }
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
    // These commands overwrite the results of the last build (dbt's task/compile.py and task/docs/generate.py).
    if (const std::string_view command = root["args"]["which"].text();
        command == "generate" || command == "compile" || command == "show")
        return failure(
            "holds the times of 'dbt %1', which only compiles the models; keep the run_results.json of 'dbt build' or 'dbt run'",
            {command == "generate" ? "docs generate" : command});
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
    ToolRun run{.workers = static_cast<std::uint32_t>(std::clamp(workers, 0.0, 1e4)),
                .readsDependencies = true,
                .workersOption = "dbt --threads"};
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
