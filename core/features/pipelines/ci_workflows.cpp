// The dependencies of CI jobs, from a workflow of GitHub Actions or a .gitlab-ci.yml.
#include <filesystem>

#include "core/base/ranges.h"
#include "core/features/pipelines/pipeline_files.h"
#include "core/features/readers/document_tree.h"

namespace loom {

namespace {

// Many keys take one value or a list.
std::vector<TreeValue> oneOrMany(TreeValue value) {
    return value.isList() ? value.items() : value ? std::vector{value} : std::vector<TreeValue>();
}

// A job's name as a pattern. GitHub evaluates expressions in it, and cuts it at 100 characters (JobNameBuilder.cs of its runner).
std::string patternOfGithubName(std::string name) {
    constexpr std::size_t kLongestWhole = 100, kKeptOfLonger = 90;
    for (std::size_t open = 0; (open = name.find("${{")) != std::string::npos;)
        name.replace(open, std::min(name.find("}}", open), name.size()) + 2 - open, "*");
    return name.size() > kLongestWhole ? name.substr(0, kKeptOfLonger) + "*" : name;
}

// The jobs of a called workflow are "CALLER / JOB". They follow the step `before` and precede the step `after`.
struct GithubCall {
    std::string ids, names;  // prefixes
    std::uint32_t before = StepGraph::kNone, after = StepGraph::kNone, depth = 0;
};

Status addGithubJobs(const std::string& file, std::string_view content, const GithubCall& call, StepGraph& graph,
                     WorkloadDraft& draft) {
    constexpr std::uint32_t kDeepestCall = 10;  // as on GitHub
    constexpr std::size_t kMaxSteps = 100'000;
    const Result<DocumentTree> tree = DocumentTree::read(content, draft.limits());
    if (!tree) return tree.error();
    const TreeValue root = tree->firstDocument();
    if (!root["jobs"].isMap()) return failure("is no workflow of GitHub Actions: it has no 'jobs'");
    if (call.depth == 0) graph.title = root["name"].text();
    for (const TreeValue& job : root["jobs"].items()) {
        const std::string id = call.ids + std::string(job.key());
        const std::uint32_t step = graph.step(id), needs = graph.step(id + " needs");
        graph.addParent(step, needs);
        for (const TreeValue& need : oneOrMany(job["needs"]))
            graph.addParent(needs, graph.step(call.ids + std::string(need.text())));
        if (call.depth > 0) {
            graph.addParent(needs, call.before);
            graph.addParent(call.after, step);
        }
        const std::string name = call.names + patternOfGithubName(std::string(job["name"] ? job["name"].text() : job.key()));
        const bool isMatrix = static_cast<bool>(job["strategy"]["matrix"]);
        graph.nameTasks(step, name);
        if (isMatrix && !job["uses"]) graph.nameTasks(step, name + " (*");
        if (!job["uses"].text().starts_with("./") || call.depth == kDeepestCall || graph.size() > kMaxSteps) continue;
        // Without the called file, the run has jobs that no step names.
        const std::string called =
            std::filesystem::path(file).replace_filename(std::filesystem::path(job["uses"].text()).filename()).string();
        const Result<std::string> inner = draft.beside->read(called, draft.limits());
        if (!inner) continue;
        graph.calledFiles.push_back(called);
        const GithubCall next{id + "/", name + (isMatrix ? "* / " : " / "), needs, step, call.depth + 1};
        if (const Status added = addGithubJobs(called, *inner, next, graph, draft); !added)
            return added.error().in(draft.beside->pathOf(called));
    }
    return Done{};
}

Result<StepGraph> readGithubWorkflow(const std::string& file, std::string_view content, WorkloadDraft& draft) {
    StepGraph graph;
    if (const Status added = addGithubJobs(file, content, {}, graph, draft); !added) return added.error();
    return graph;
}

// A job's own key wins over those that it extends, and of these the last.
TreeValue inheritedByGitlabJob(TreeValue root, TreeValue job, std::string_view key) {
    constexpr int kMaxVisits = 100;  // GitLab allows eleven levels, and a wrong file may have a cycle
    std::vector<TreeValue> open{job};
    for (int visits = 0; visits < kMaxVisits && !open.empty(); ++visits) {
        const TreeValue next = open.back();
        open.pop_back();
        if (next[key]) return next[key];
        for (const TreeValue& base : oneOrMany(next["extends"])) open.push_back(root[base.text()]);
    }
    return {};
}

// A job waits for its `needs`, or without them for all earlier stages (GitLab's doc/ci/yaml/needs.md).
Result<StepGraph> readGitlabConfiguration(const std::string&, std::string_view content, WorkloadDraft& draft) {
    const Result<DocumentTree> tree = DocumentTree::read(content, draft.limits());
    if (!tree) return tree.error();
    const TreeValue root = tree->documents().empty() ? TreeValue() : tree->documents().back();  // the first may declare inputs
    if (!root.isMap()) return failure("is no configuration of GitLab CI: it has no jobs");
    std::vector<std::string> stages{".pre", "build", "test", "deploy"};
    if (root["stages"]) stages.resize(1);
    for (const TreeValue& stage : root["stages"].items())
        if (!stage.text().starts_with('.')) stages.emplace_back(stage.text());
    stages.emplace_back(".post");
    StepGraph graph;
    const auto endOfStage = [&](std::size_t stage) { return graph.step(" " + std::to_string(stage)); };
    for (std::size_t stage = 1; stage < stages.size(); ++stage) graph.addParent(endOfStage(stage), endOfStage(stage - 1));
    for (const TreeValue& job : root.items()) {
        const std::string name(job.key());
        const TreeValue stated = inheritedByGitlabJob(root, job, "stage"), needs = inheritedByGitlabJob(root, job, "needs");
        const auto stage = static_cast<std::size_t>(ranges::find(stages, stated ? stated.text() : "test") - stages.begin());
        if (!job.isMap() || name.starts_with('.') || stage == stages.size()) continue;
        const std::uint32_t step = graph.step(name);
        graph.nameTasks(step, name);
        if (const TreeValue parallel = inheritedByGitlabJob(root, job, "parallel"))
            graph.nameTasks(step, name + (parallel.isMap() ? ": [*" : " */*"));
        graph.addParent(endOfStage(stage), step);
        if (!needs && stage > 0) graph.addParent(step, endOfStage(stage - 1));
        for (const TreeValue& need : oneOrMany(needs))
            graph.addParent(step, graph.step(need.isMap() ? need["job"].text() : need.text()));
    }
    return graph;
}

}  // namespace

const PipelineTool& githubActions() {
    static const PipelineTool tool{{"*.yml", "*.yaml"},
                                   readGithubWorkflow,
                                   Text("the workflow's .yml beside it would state them%hint{, or --assume dependencies=FILE}"),
                                   1};
    return tool;
}

const PipelineTool& gitlabCi() {
    static const PipelineTool tool{{"*gitlab-ci.yml", "*gitlab-ci.yaml"},
                                   readGitlabConfiguration,
                                   Text(".gitlab-ci.yml beside it would state them%hint{, or --assume dependencies=FILE}"),
                                   1};
    return tool;
}

}  // namespace loom
