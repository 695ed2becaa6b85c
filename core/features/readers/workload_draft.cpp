#include "core/features/readers/workload_draft.h"

#include <algorithm>
#include <cassert>
#include <cmath>

#include "core/base/join.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/io/text/text_window.h"
#include "core/model/graph/graph_measures.h"

namespace loom {

namespace {

constexpr double kMostBytes = 18446744073709551616.0;  // of one object: 2^64
constexpr double kLatest = 1e15;  // s: a clock that says more says nothing

}  // namespace

WorkloadDraft::WorkloadDraft(std::string format, const ImportLimits& limits, const Assumptions& assume)
    : ImportContext(limits, assume) {
    report_.importer = result_.format = std::move(format);
}

namespace {

// A column that stays empty while nothing is known.
template <class T>
void setCell(std::vector<T>& column, std::uint32_t index, T value, T unknown, bool known) {
    if (!known) return;
    if (column.size() <= index) column.resize(index + 1, unknown);
    column[index] = value;
}

}  // namespace

void WorkloadDraft::ignoreKey(std::string_view key) {
    constexpr std::size_t kMaxNamed = 20, kLongestKey = 60;
    if (ignoredKeys_.size() < kMaxNamed && !ignoredKeys_.contains(key)) ignoredKeys_.emplace(key.substr(0, kLongestKey));
}

void WorkloadDraft::setCluster(const LoggedCluster& cluster) {
    result_.cluster = cluster;
    report_.cluster = cluster.spec();
    report_.hasMixedNodes = !cluster.mixed.empty();
    tellRead(cluster.sentence());
    if (report_.hasMixedNodes) tellRead(kMixedClusterLine);
}

bool WorkloadDraft::countEdge() {
    if (error_) return false;
    if (++edges_ <= limits_.edges) return true;
    fail("", Message("more than %1 dependencies", {limits_.edges}));
    return false;
}

void WorkloadDraft::addEdge(std::uint32_t from, std::uint32_t to) {
    if (!countEdge()) return;
    files_.stateDependency(from, to);
    if (from != to) return builder_.addEdge(TaskId(from), TaskId(to));
    if (selfLoops_.empty() || selfLoops_.back() != from) selfLoops_.push_back(from);
}

void WorkloadDraft::addEdge(std::uint32_t from, std::uint32_t to, double bytes) {
    if (from == to) return addEdge(from, to);
    if (!countEdge()) return;
    const double size = bytes * assume_.sizeFactor;
    if (!(size < kMostBytes))
        return fail(nameOf(to), Message("task '%1' gets %2 bytes from '%3'; less than 2^64 are possible",
                                        {nameOf(to), exactNumber(size), nameOf(from)}));
    builder_.addEdge(TaskId(from), TaskId(to), size);
    if (!(size > 0)) return;
    ++result_.fileCount;
    edgeBytes_ += size;
}

RecordedMachine& WorkloadDraft::machine(std::string_view name) {
    const std::uint32_t number = machineNames_.number(name);
    if (number == recorded_.machines.size()) recorded_.machines.push_back({std::string(name), {}, {}, {}});
    return recorded_.machines[number];
}

void WorkloadDraft::record(std::uint32_t task, const TaskRecord& record) {
    if (error_) return;
    setCell(recorded_.machine, task, record.machine, RecordedRun::kNoMachine, record.machine != RecordedRun::kNoMachine);
    const auto putTime = [&](std::vector<double>& column, double time) {
        setCell(column, task, time, RecordedRun::kUnknown, std::abs(time) <= kLatest);
    };
    putTime(recorded_.submit, record.submit);
    putTime(recorded_.start, record.start);
    putTime(recorded_.finish, record.finish);
}

TaskRecord WorkloadDraft::recordOf(std::uint32_t task) const {
    const auto at = [&](const std::vector<double>& column) { return task < column.size() ? column[task] : RecordedRun::kUnknown; };
    return {.submit = at(recorded_.submit), .start = at(recorded_.start), .finish = at(recorded_.finish)};
}

Result<std::string> WorkloadDraft::readFile(const std::string& name) {
    keepFile(name);
    return beside->read(name, limits_);
}

void WorkloadDraft::replay(const ToolRun& run) {
    RecordedTimes times(run);
    for (std::uint32_t task = 0; task < taskCount(); ++task) times.add(recordOf(task), tasks_.coresOf(task), tasks_.runtimeOf(task));
    auto [releases, pauses] = times.releases(recorded_.makespan);
    tasks_.releaseFrom(times.beginning(), std::move(releases));
    std::vector<std::uint32_t> order = times.byStart();
    if (run.hasUnorderedRows)
        stableSort(order, [&](std::uint32_t a, std::uint32_t b) {
            if (recordOf(a).start != recordOf(b).start) return recordOf(a).start < recordOf(b).start;
            const std::string first = tasks_.nameOf(a), second = tasks_.nameOf(b);
            return first.size() != second.size() ? first.size() < second.size() : first < second;
        });
    if (times.runCount() == 1) tasks_.prioritise(run.preference.empty() ? order : run.preference);

    RecordedReplay& replay = report_.replay.emplace();
    // Tasks of several cores keep the machines that the file names.
    const bool namesMachines = !recorded_.machines.empty() || !recorded_.hosts.empty();
    const bool isPool = times.runCount() == 1 && (times.widestTask() == 1 || !namesMachines);
    const std::uint32_t peak = times.peakCores(), usable = isPool && times.widestTask() > 1 ? times.usableCores() : peak;
    const std::uint32_t workers = std::max(run.workers > 0 ? run.workers : usable, times.widestTask());
    if (run.workers == 0 && usable < peak)
        tellAssumed(Message("up to %1 cores were busy, but tasks queued at about %2, which are taken to be all that they can use", {peak, usable}));
    replay.platform = report_.cluster && !isPool ? *report_.cluster : LoggedCluster::holding(workers, times.widestTask() == 1 ? workers : 1, false).spec();
    report_.hasMixedNodes = report_.hasMixedNodes && !isPool;
    replay.assumesWorkers = run.assumesWorkers || (run.workers == 0 && order.empty());
    replay.cores = workers;
    replay.runs = times.runCount();
    replay.hasTests = run.hasTests;
    replay.wholeFiles = run.wholeFiles;
    replay.workersOption = run.workersOption;
    replay.steps = run.steps;
    replay.uses = run.uses;
    replay.listAdvice = run.listAdvice;
    replay.failedSeconds = run.failedSeconds;
    tellUsualAssumption(Message("the run is replayed on %1, and tasks take as long on any number of workers", {replay.platform.text()}));

    if (pauses > 0)
        tellAssumed(Message("nothing was queued or running for %1, as before a retry by hand; that time is left out", {formatQuantity(pauses, Dimension::time)}));
    if (contradicted_.count() > 0)
        tellUsualAssumption(contradicted_.line(Text("%1 stated %plural{dependency is|dependencies are}1 left out, as the task began earlier")));
    for (const TaskPool& pool : run.pools) {
        if (times.runCount() > 1 || (order.empty() && pool.slots == 0)) {
            tellDropped(Message("the pool '%1' is modelled only for the record of a single run", {pool.name}));
            continue;
        }
        const RecordedPool& used = replay.pools.emplace_back(times.useOf(pool));
        const Message line("the pool '%1' has %2 %plural{slot|slots}2", {pool.name, used.slotCount});
        if (used.heldSlots.size() > used.slotCount) pool.slots > 0 ? tellRead(line) : tellAssumed(line);
    }
    if (run.missingDependencies.empty()) return;
    if (assume_.dependencies == kNoDependencies) return tellUsualAssumption(Message("all tasks are taken to be independent"));
    if (order.empty() && taskCount() > 1)
        return tellAssumed(Message("the file has no dependencies and no start times, so all tasks can run at once; %1", {run.missingDependencies}));
    const std::uint64_t before = edges_;
    const bool areAll = times.forEachEarlierTask([&](std::uint32_t earlier, std::uint32_t task) { addEdge(earlier, task); });
    if (edges_ == before) return tellUsualAssumption(Message("no task had ended before another was ready, so all are independent"));
    replay.missingDependencies = run.missingDependencies;
    tellAssumed(Message("the file has no dependencies, so each task waits for %select{the last ones|all}1 that had ended before it; %2",
                        {areAll, run.missingDependencies}));
}

void WorkloadDraft::declareMakespan(double seconds) {
    if (seconds >= 0) recorded_.makespan = seconds;
    if (seconds < 0) tellDropped(Message("the declared makespan of %1 s is no time and is ignored", {exactNumber(seconds)}));
}

void WorkloadDraft::declareSpan(double origin, double seconds) {
    recorded_.origin = origin;
    recorded_.makespan = seconds;
    spanDeclared_ = true;
}

void WorkloadDraft::closeRecord() {
    RecordedRun& run = recorded_;
    if (!run.machine.empty()) run.machine.resize(taskCount(), RecordedRun::kNoMachine);
    double first = std::numeric_limits<double>::infinity(), last = -first;
    for (std::vector<double>* column : {&run.submit, &run.start, &run.finish}) {
        if (!column->empty()) column->resize(taskCount(), RecordedRun::kUnknown);
        for (const double time : *column) first = time < first ? time : first;
    }
    for (const double time : run.finish) last = time > last ? time : last;
    if (!spanDeclared_ && std::isfinite(first)) {
        if (tasks_.keepsZero()) first = std::min(first, 0.0);
        run.origin = first;
        for (std::vector<double>* column : {&run.submit, &run.start, &run.finish})
            for (double& time : *column) time -= first;
        if (!run.makespan && std::isfinite(last)) run.makespan = last - first;
    }
    if (run.makespan || !run.machines.empty()) result_.recorded = std::make_shared<const RecordedRun>(std::move(run));
}

void WorkloadDraft::compareDeclared() {
    const auto compare = [&](const Message& what, std::optional<double> said, double found) {
        if (!said) return;
        const Message numbers("%1 %2", {exactNumber(*said), what});
        if (std::abs(*said - found) <= 1e-9 * std::abs(found)) return tellRead(Message("declares %1, which agrees", {numbers}));
        tellAssumed(Message("the file declares %1, but its content has %2, and that number is used", {numbers, exactNumber(found)}));
    };
    compare(Message("tasks"), declared.tasks, static_cast<double>(taskCount()));
    compare(Message("dependencies"), declared.edges, static_cast<double>(result_.graph->edgeCount()));
    if (!declared.criticalPath || result_.unknown.runtimes > 0) return;
    const TaskGraph& graph = *result_.graph;
    const auto time = [&](TaskId task) { return graph.work(task) * 1e-9; };
    compare(Message("s of critical path"), declared.criticalPath, criticalPath(graph, time, [](EdgeId) { return 0.0; }).length);
}

// Tasks that name themselves are reported beside a cycle: dropping them alone would not always help.
Error WorkloadDraft::withSelfLoops(const Error& error) const {
    if (selfLoops_.empty()) return error;
    Message cause;
    for (std::size_t i = 0; i < std::min<std::size_t>(selfLoops_.size(), 5); ++i)
        cause += Message("%select{, '|'}1%2'", {i == 0, nameOf(selfLoops_[i])});
    if (selfLoops_.size() > 5) cause += Message(" and %1 more", {selfLoops_.size() - 5});
    cause = selfLoops_.size() == 1 ? Message("task %1 depends on itself", {cause})
                                   : Message("tasks %1 depend on themselves", {cause});
    return failureAt(nameOf(selfLoops_[0]), "%1%2", {cause, error.cause.empty() ? Message() : Message("; %1", {error.cause})});
}

Result<ImportedWorkload> WorkloadDraft::build() {
    if (toolRun_ && !error_) replay(*toolRun_);
    if ((!assume_.split.empty() || !assume_.tests.empty()) && !(toolRun_ && toolRun_->hasTests))
        tellDropped(Message("the assumed %select{split is|tests are}1 not used: the file is no report of tests", {assume_.split.empty()}));
    if (!assume_.dependencies.empty() && !(toolRun_ && (toolRun_->readsDependencies || (assume_.dependencies == kNoDependencies && !toolRun_->missingDependencies.empty()))))
        tellDropped(Message("the assumed dependencies are not used for this file"));
    tasks_.build(builder_, result_);
    if (!error_) files_.build(edges_, result_);
    if (error_) return *error_;
    // A format has files or bytes on edges. Above 2^64 the sum says only that it is large.
    if (edgeBytes_ > 0) result_.fileBytes = edgeBytes_ < 1.8e19L ? static_cast<std::uint64_t>(std::round(edgeBytes_)) : ~0ull;
    Result<TaskGraph> graph = builder_.build();
    if (!graph) return withSelfLoops(graph.error());
    if (!selfLoops_.empty()) return withSelfLoops(Error{});
    result_.graph = std::make_shared<const TaskGraph>(std::move(*graph));
    compareDeclared();
    if (assume_.demand.cancelled.value_or(0) > 0 && recorded_.cancelledJobs == 0)
        tellDropped(Message("the assumed share of cancelled jobs is not used: none is known to have given up in the queue"));
    if (assume_.demand.total() == 1) closeRecord();  // the record is of other arrivals
    if (!ignoredKeys_.empty())
        tellDropped(Message("these keys are not modelled and are ignored: %1", {joinTexts(ignoredKeys_, ", ")}));
    tellAssumed(tasks_.garbledNames(),
                Text("%1 %plural{task has a name that is|tasks have names that are}1 no UTF-8; save the file as UTF-8"));
    if (dependent_ && result_.graph->edgeCount() == 0 && taskCount() > 1)
        tellAssumed(Message("no task depends on another: all %1 can run at once", {taskCount()}));
    result_.report = std::move(report_);
    result_.warnings = std::move(warnings_);
    if (!tasks_.fractions().empty())
        if (const Status kept = keepFractions(tasks_.fractions(), result_); !kept) return kept.error();
    return std::move(result_);
}

std::string kindOfName(std::string name) {
    const std::string whole = name;
    while (!name.empty() && name.back() >= '0' && name.back() <= '9') name.pop_back();
    if (name.ends_with("_ID")) name.resize(name.size() - 3);
    while (!name.empty() && std::string_view("_-.#").find(name.back()) != std::string_view::npos) name.pop_back();
    return name.empty() ? whole : name;
}

std::string UniqueNames::take(const std::string& name) {
    std::string unique = name;
    std::uint32_t number = taken_.number(name);
    const std::uint32_t first = number;
    while (number < copies_.size()) {
        unique = name + " (" + std::to_string(++copies_[first]) + ")";
        number = taken_.number(unique);
    }
    if (number != first) repeated_.add(name);
    copies_.push_back(1);
    return unique;
}

Result<ImportedWorkload> importByDraft(const ImportInput& input, Status (*fill)(std::string_view content, WorkloadDraft& draft)) {
    assert(input.text.ended() && input.missing.empty());
    WorkloadDraft draft(input.format, input.limits, input.assume);
    draft.beside = input.beside;
    if (const Status filled = fill(input.text.rest(), draft); !filled) return filled.error();
    return draft.build();
}

Result<ImportedWorkload> importByDraft(const ImportInput& input, Status (*fill)(TextWindow& text, WorkloadDraft& draft)) {
    WorkloadDraft draft(input.format, input.limits, input.assume);
    if (!input.missing.empty()) draft.tellDropped(input.missing);
    if (const Status filled = fill(input.text, draft); !filled) return filled.error();
    return draft.build();
}

}  // namespace loom
