// What an importer collects of a workload before it is judged: tasks of which things may be unknown, files with readers and
// writers, dependencies, the recorded run. One place fills what is missing and makes the graph, for every format.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>
#include "core/features/readers/draft_files.h"
#include "core/features/readers/draft_tasks.h"
#include "core/features/readers/tool_run.h"

namespace loom {

// What a file says of itself; compared with what it holds.
struct DeclaredCounts {
    std::optional<double> tasks, edges, criticalPath;
};

// Not thread-safe; used once. Tasks, files and machines are numbered in the order of the calls. The first error stays and
// is what build() gives; after it tasks, dependencies, sizes, uses and records are taken no more, whatever number they name.
class WorkloadDraft : public ImportContext {
public:
    WorkloadDraft(std::string format, const ImportLimits& limits, const Assumptions& assume);
    WorkloadDraft(const WorkloadDraft&) = delete;  // its parts refer to it

    void setFormat(std::string format) { result_.format = std::move(format); }

    std::uint32_t addTask(const DraftTask& task) { return tasks_.addTask(task); }
    // Negative runtimes, which published workflows have, then count as unknown instead of being refused.
    void acceptNegativeRuntimes() { tasks_.acceptNegativeRuntimes(); }
    // Instead of the release the task was added with.
    void releaseAt(std::uint32_t task, double seconds) { tasks_.releaseAt(task, seconds); }
    [[nodiscard]] std::size_t taskCount() const { return tasks_.taskCount(); }
    [[nodiscard]] std::string nameOf(std::uint32_t task) const { return tasks_.nameOf(task); }
    // A dependency that carries nothing; repeated ones merge. A task that depends on itself is refused at the end, by name.
    void addEdge(std::uint32_t from, std::uint32_t to);
    // A dependency with bytes of its own; at most one between two tasks.
    void addEdge(std::uint32_t from, std::uint32_t to, double bytes);

    DraftFiles& files() { return files_; }

    // The machine of that name, made when it is new.
    RecordedMachine& machine(std::string_view name);
    [[nodiscard]] std::uint32_t machineNumber(std::string_view name) const { return machineNames_.find(name); }
    void record(std::uint32_t task, const TaskRecord& record);
    [[nodiscard]] TaskRecord recordOf(std::uint32_t task) const;
    void recordHosts(std::vector<std::string> names, std::vector<std::vector<std::uint32_t>> ofTasks) {
        recorded_.hosts = std::move(names);
        recorded_.hostsOfTask = std::move(ofTasks);
    }
    void recordCancelled(double wait) {
        ++recorded_.cancelledJobs;
        recorded_.cancelledWait += wait;
    }
    // A negative one is no time and is dropped.
    void declareMakespan(double seconds);
    // The whole run took so many seconds, and records are in seconds after its beginning, which is `origin` on the file's own
    // clock: differences of large clock values are exact only before they become seconds.
    void declareSpan(double origin, double seconds);

    // The tasks are those of a recorded run, and are replayed as its tool ran them. Their releases are replaced.
    void replayAs(ToolRun run) { toolRun_ = std::move(run); }
    // The workload depends on this file of `beside`, so a saved run keeps it.
    void keepFile(const std::string& name) { report_.filesBeside.push_back(name); }
    // Reads and keeps it.
    Result<std::string> readFile(const std::string& name);
    // The task began before a step on which it is said to depend had ended.
    void contradictDependency(std::uint32_t task) { contradicted_.add(nameOf(task)); }
    // See ImportInput.
    const FilesBeside* beside = nullptr;

    // Tasks are jobs whose processors may be those of several nodes.
    void spanNodes() { result_.spansNodes = true; }

    // What systems run in place of the graph. What is dropped is said of both.
    void setJob(Function<Result<SystemJob>()> make, Message withoutSystem) {
        result_.makeJob = std::move(make);
        result_.withoutSystem = std::move(withoutSystem);
    }
    void setExecutors(std::uint32_t count, std::uint32_t cores) { result_.executors = LoggedExecutors{count, cores}; }

    // What a clock beside the cluster shows at second 0 of releases and records.
    void setClock(WallTime zero) { tasks_.setClock(zero); }
    // Without a clock, 0 is the beginning that the author chose, unless the file is an extract from long after it.
    void keepZero() { tasks_.keepZero(); }
    void setCluster(const LoggedCluster& cluster);

    // A file without any is worth a warning: some programs write workflows whose dependencies are lost.
    void expectDependencies() { dependent_ = true; }

    DeclaredCounts declared;
    void fact(std::string name, double value) { result_.facts.emplace_back(std::move(name), value); }
    // A key or column that changes what a task needs or when it runs, and is not modelled. All of them make one warning.
    void ignoreKey(std::string_view key);

    Result<ImportedWorkload> build();

private:
    bool countEdge();
    void replay(const ToolRun& run);
    void closeRecord();
    void compareDeclared();
    [[nodiscard]] Error withSelfLoops(const Error& error) const;

    GraphBuilder builder_;
    DraftTasks tasks_{*this};
    DraftFiles files_{*this, builder_};
    ImportedWorkload result_;
    RecordedRun recorded_;
    std::optional<ToolRun> toolRun_;
    CaseTally contradicted_;
    bool spanDeclared_ = false, dependent_ = false;
    std::uint64_t edges_ = 0;
    long double edgeBytes_ = 0;  // whole bytes stay exact beside fractions of others

    std::vector<std::uint32_t> selfLoops_;

    std::set<std::string, std::less<>> ignoredKeys_;
    TextTable machineNames_;
};

// `fill` puts into the draft what the content says; what it leaves out is the draft's business.
Result<ImportedWorkload> importByDraft(const ImportInput& input, Status (*fill)(std::string_view content, WorkloadDraft& draft));
Result<ImportedWorkload> importByDraft(const ImportInput& input, Status (*fill)(TextWindow& text, WorkloadDraft& draft));
// The `parse` of an importer.
template <auto fill>
Result<ImportedWorkload> byDraft(const ImportInput& input) {
    return importByDraft(input, fill);
}

// A task's kind without the number that tells it from its siblings: "mProject_ID0000001" is an mProject.
std::string kindOfName(std::string name);

// Names nobody has yet: the name itself, then "name (2)", "name (3)" ...
class UniqueNames {
public:
    std::string take(const std::string& name);
    [[nodiscard]] const CaseTally& repeated() const { return repeated_; }

private:
    TextTable taken_;
    std::vector<std::uint32_t> copies_;  // by number in `taken_`
    CaseTally repeated_;
};

}  // namespace loom
