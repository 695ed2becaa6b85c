#include "core/features/pipelines/pipeline_files.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <filesystem>
#include <map>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"

namespace loom {

namespace {

struct PipelineFile {
    std::string name;  // among the draft's FilesBeside
    StepGraph graph;
    bool isUsed = false;
};

std::vector<std::string> usualFilesIn(const std::string& root, const PipelineTool& tool, const FilesBeside& beside) {
    std::vector<std::string> names;
    for (const std::string& folder : {(std::filesystem::path(root) / ".github/workflows").string(), root})
        for (std::string& name : beside.filesIn(folder)) {
            const auto fits = [&](std::string_view pattern) { return fitsPattern(pattern, name.substr(name.rfind('/') + 1)); };
            if (ranges::any_of(tool.usualFiles, fits)) names.push_back(std::move(name));
        }
    return names;
}

// A file that the user names must be readable. Of those that merely lie in the usual places, the others are passed over.
Result<std::vector<PipelineFile>> readPipelineFiles(const PipelineTool& tool, WorkloadDraft& draft) {
    constexpr std::uint64_t kLargestUsualFile = 16 << 20;  // B
    const FilesBeside& beside = *draft.beside;
    const std::string& named = draft.assume().dependencies;
    if (named == kNoDependencies) return std::vector<PipelineFile>();
    const bool isOneFile = !named.empty() && !beside.hasFolder(named);
    ImportLimits limits = draft.limits();
    if (!isOneFile) limits.bytes = std::min(limits.bytes, kLargestUsualFile);
    std::vector<PipelineFile> files;
    for (const std::string& name : isOneFile ? std::vector{named} : usualFilesIn(named, tool, beside)) {
        const Result<std::string> content = beside.read(name, limits);
        Result<StepGraph> graph = content ? tool.read(name, *content, draft) : content.error();
        if (!graph && isOneFile) return graph.error().in(beside.pathOf(name));
        if (isOneFile) graph->title.clear();  // the user has chosen it, whatever its workflow is called
        if (graph) files.push_back({name, std::move(*graph)});
    }
    if (files.empty() && !named.empty())
        return failure("the folder has no file that states dependencies").in(beside.pathOf(named));
    return files;
}

class PipelineRuns {
public:
    PipelineRuns(std::vector<PipelineFile> files, const std::vector<PipelineTask>& tasks, WorkloadDraft& draft)
        : files_(std::move(files)), tasks_(tasks), draft_(draft), steps_(files_.size()) {}

    // Returns false if no file has all tasks of the run.
    bool addDependencies(const std::vector<std::uint32_t>& run, double resolution) {
        std::vector<StepTask> best;
        PipelineFile *chosen = nullptr, *namedOtherwise = nullptr;
        const std::string& wanted = tasks_[run.front()].pipeline;
        for (std::size_t file = 0; file < files_.size(); ++file) {
            std::vector<StepTask> known;
            for (const std::uint32_t task : run)
                if (const std::uint32_t step = stepOf(file, tasks_[task].step); step != StepGraph::kNone)
                    known.push_back({task, step, tasks_[task].sample});
            // Workflows share names of jobs, such as "build".
            const std::string& title = files_[file].graph.title;
            const bool isOther = !title.empty() && !wanted.empty() && title != wanted;
            if (isOther && known.size() == run.size()) namedOtherwise = &files_[file];
            if (isOther || known.size() <= best.size()) continue;
            best = std::move(known);
            chosen = &files_[file];
        }
        if (chosen != nullptr && best.size() == run.size()) {
            addStepDependencies(chosen->graph, best, resolution, draft_);
            if (!std::exchange(chosen->isUsed, true))
                draft_.tellRead(Message("the dependencies are those of '%1'", {keep(*chosen)}));
            return true;
        }
        if (namedOtherwise != nullptr && !std::exchange(hasWarned_, true))
            draft_.tellDropped(Message("'%1' is not used, as it is the workflow '%2' and the jobs are of '%3'",
                                       {keep(*namedOtherwise), namedOtherwise->graph.title, wanted}));
        if (chosen == nullptr && draft_.assume().dependencies.empty()) return false;
        const auto lacking =
            ranges::find_if(run, [&](std::uint32_t task) { return ranges::count(best, task, &StepTask::task) == 0; });
        if (!std::exchange(hasWarned_, true))
            draft_.tellDropped(Message("'%1' is not used, as it lacks '%2'",
                                       {keep(chosen != nullptr ? *chosen : files_.front()), tasks_[*lacking].step}));
        return false;
    }

private:
    // A saved run keeps the files that the report names, and no other workflow. Returns the path.
    std::string keep(const PipelineFile& file) {
        draft_.keepFile(file.name);
        for (const std::string& called : file.graph.calledFiles) draft_.keepFile(called);
        return draft_.beside->pathOf(file.name);
    }

    std::uint32_t stepOf(std::size_t file, const std::string& name) {
        const auto [known, isNew] = steps_[file].try_emplace(name);
        if (isNew) known->second = files_[file].graph.stepOfTask(name);
        return known->second;
    }

    std::vector<PipelineFile> files_;
    const std::vector<PipelineTask>& tasks_;
    WorkloadDraft& draft_;
    std::vector<std::map<std::string, std::uint32_t>> steps_;  // by file and by the name in the record
    bool hasWarned_ = false;
};

}  // namespace

// A job that stayed queued although a runner came free has waited for a runner to be made, or for other people's jobs, and not
// for a worker of this run. So has one whose start follows no other's end. Returns 0 unless all jobs name their runners.
static std::uint32_t runnersOfRun(const std::vector<PipelineTask>& tasks, const WorkloadDraft& draft, double resolution) {
    constexpr double kLongestHandover = 30;  // s
    std::set<std::string_view> runners;
    std::set<double> starts, ends, unusedEnds;
    for (std::uint32_t task = 0; task < tasks.size(); ++task) {
        if (tasks[task].runner.empty() || !draft.recordOf(task).isTimed()) return 0;
        runners.insert(tasks[task].runner);
        starts.insert(draft.recordOf(task).start);
        ends.insert(draft.recordOf(task).finish);
    }
    const auto hasWithin = [](const std::set<double>& times, double from, double to) {
        const auto first = times.lower_bound(from);
        return first != times.end() && *first <= to;
    };
    for (const double end : ends)
        if (!hasWithin(starts, end - resolution, end + kLongestHandover)) unusedEnds.insert(end);
    std::vector<WeightedInterval> running, held, due;
    std::size_t turns = 0;
    for (std::uint32_t task = 0; task < tasks.size(); ++task) {
        const TaskRecord record = draft.recordOf(task);
        const bool tookTurn = hasWithin(ends, record.start - kLongestHandover, record.start + resolution) &&
                              !hasWithin(unusedEnds, record.submit, record.start);
        running.push_back({record.start, record.earliestFinish(resolution)});
        due.push_back({std::fmin(record.submit, record.start), running.back().end});
        held.push_back(tookTurn ? running.back() : due.back());
        turns += tookTurn && record.start - record.submit > kLongestHandover ? 1 : 0;
    }
    // Where each job has a runner of its own, a single turn is more likely chance than a limit.
    if (runners.size() == tasks.size() && turns == 1) held = due;
    const std::uint64_t workers = std::min<std::uint64_t>(runners.size(), greatestOverlap(held).weight);
    return workers > greatestOverlap(running).weight ? static_cast<std::uint32_t>(workers) : 0;
}

Status replayPipeline(const PipelineTool& tool, const std::vector<PipelineTask>& tasks, WorkloadDraft& draft,
                      std::vector<RecordedUse> uses, double failedSeconds) {
    if (draft.failed()) return Done{};
    assert(tasks.size() == draft.taskCount());
    Result<std::vector<PipelineFile>> files = readPipelineFiles(tool, draft);
    if (!files) return files.error();
    ToolRun replay{
        .resolution = tool.resolution, .readsDependencies = true, .uses = std::move(uses), .failedSeconds = failedSeconds};
    std::map<std::uint32_t, std::uint32_t> numbers;  // runs without a task get none
    std::vector<std::vector<std::uint32_t>> runs;
    std::map<std::string, TaskPool> pools;
    for (std::uint32_t task = 0; task < tasks.size(); ++task) {
        const std::uint32_t run = numbers.emplace(tasks[task].run, numbers.size()).first->second;
        runs.resize(numbers.size());
        runs[run].push_back(task);
        replay.runOfTask.push_back(run);
        replay.steps.insert(replay.steps.end(), tasks[task].steps.begin(), tasks[task].steps.end());
        if (!tasks[task].pool.empty()) pools[tasks[task].pool].tasks.emplace_back(task, tasks[task].poolSlots);
    }
    if (runs.size() == 1) replay.workers = runnersOfRun(tasks, draft, tool.resolution);
    constexpr std::uint64_t kDefaultSlots = 128;  // Airflow's default_pool_task_slot_count
    for (auto& [name, pool] : pools)
        replay.pools.push_back({name, name == "default_pool" ? kDefaultSlots : 0, std::move(pool.tasks)});
    const bool hasFiles = !files->empty();
    PipelineRuns pipelines(std::move(*files), tasks, draft);
    for (const std::vector<std::uint32_t>& run : runs) {
        replay.runsWithDependencies.push_back(hasFiles && pipelines.addDependencies(run, tool.resolution));
        if (!replay.runsWithDependencies.back()) replay.missingDependencies = tool.advice;
    }
    draft.replayAs(std::move(replay));
    return Done{};
}

}  // namespace loom
