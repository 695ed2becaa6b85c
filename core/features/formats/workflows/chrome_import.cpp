// Chrome trace JSON, as `ray timeline`, PyTorch's profiler and our own exports write it: slices that are work become tasks, arrows
// dependencies.
#include <algorithm>
#include <tuple>
#include <cstdint>
#include <string_view>
#include <vector>
#include <iterator>

#include "core/base/stable_sort.h"
#include "core/features/formats/workflows/chrome_slices.h"
#include "core/features/formats/workflows/workflow_formats.h"
#include "core/features/readers/workload_draft.h"
#include "core/features/formats/workflows/json_records.h"
#include "core/io/text/recognise.h"
#include "core/io/text/text_window.h"
#include "core/features/readers/table/text_table.h"

namespace loom {
namespace {

// Programs that write Chrome traces mean different things by a slice. The categories tell which slices are work.
enum class SliceRole : std::uint8_t {
    work,
    label,  // a name for what runs in it; work only where nothing else is
    idle,   // waits, hands over, or is the recording itself
};

class ChromeDialect {
public:
    // Detects the dialect from all categories of a trace. In an unknown dialect every slice is work.
    explicit ChromeDialect(const TextTable& categories);

    // `category` is an index into the trace's table of categories.
    [[nodiscard]] SliceRole roleOf(std::uint32_t category, std::string_view name) const;
    // Whether a slice inside another of its thread is part of it. This is false for Ray's asynchronous actors.
    [[nodiscard]] bool nests() const { return program_ != Program::ray; }
    [[nodiscard]] const char* workersOption() const { return program_ == Program::bazel ? "bazel --jobs" : ""; }

private:
    enum class Program : std::uint8_t { any, ray, pytorch, bazel };
    struct Row {
        SliceRole role = SliceRole::work;
        bool mayWait = false;  // the slice's name decides whether it is a wait
    };
    [[nodiscard]] Row rowOf(std::string_view category) const;

    Program program_ = Program::any;
    std::vector<Row> rows_;  // by category
};

template <class List>
bool isAmong(const List& list, std::string_view word) {
    return std::find(std::begin(list), std::end(list), word) != std::end(list);
}

// What `ray timeline` writes beside tasks: python/ray/_private/profiling.py.
constexpr std::string_view kRay[] = {
    "ray.get", "ray.wait", "ray.put", "submit_task", "worker_idle", "wait_for_function", "fetch_and_run_function"};

// "task::resize" since Ray 2, "task" before; "task:execute" is a part of one (_raylet.pyx, execute_task).
bool isRayTask(std::string_view category) { return category == "task" || category.starts_with("task::"); }

// Categories of PyTorch's profiler: libkineto/src/ActivityType.cpp; "Operator" and "Runtime" in its first versions.
constexpr std::string_view kPytorch[] = {"cpu_op",          "cuda_runtime", "cuda_driver", "python_function",
                                         "user_annotation", "gpu_memcpy",   "gpu_memset",  "gpu_user_annotation",
                                         "Operator",        "Runtime"};
constexpr std::string_view kPytorchLabels[] = {"python_function", "user_annotation", "gpu_user_annotation"};
constexpr std::string_view kPytorchIdle[] = {
    "Trace", "overhead", "cuda_sync", "cuda_event", "cuda_profiler_range", "external_correlation"};

// ProfilerTask.ACTION in Bazel's profiler/ProfilerTask.java. Its other slices are phases, waits and parts of actions.
constexpr std::string_view kBazelAction = "action processing";

ChromeDialect::ChromeDialect(const TextTable& categories) {
    for (std::uint32_t c = 0; c < categories.size(); ++c) {
        const std::string category = categories.text(c);
        if (category.starts_with("task:") || isAmong(kRay, category))
            program_ = Program::ray;
        else if (category == kBazelAction)
            program_ = Program::bazel;
        else if (program_ == Program::any && isAmong(kPytorch, category))
            program_ = Program::pytorch;
    }
    for (std::uint32_t c = 0; c < categories.size(); ++c) rows_.push_back(rowOf(categories.text(c)));
}

ChromeDialect::Row ChromeDialect::rowOf(std::string_view category) const {
    if (program_ == Program::ray) return {isRayTask(category) ? SliceRole::work : SliceRole::idle};
    if (program_ == Program::bazel) return {category == kBazelAction ? SliceRole::work : SliceRole::idle};
    if (program_ == Program::any) return {};
    if (isAmong(kPytorchLabels, category)) return {SliceRole::label};
    if (isAmong(kPytorchIdle, category)) return {SliceRole::idle};
    return {SliceRole::work, category.ends_with("_runtime") || category.ends_with("_driver") || category == "Runtime"};
}

SliceRole ChromeDialect::roleOf(std::uint32_t category, std::string_view name) const {
    const Row& row = rows_[category];
    // cudaDeviceSynchronize, hipStreamSynchronize ...: the processor waits for the accelerator.
    return row.mayWait && name.find("Synchronize") != std::string_view::npos ? SliceRole::idle : row.role;
}

constexpr std::uint32_t kNone = TextTable::kNone;

class ChromeJudge {
public:
    ChromeJudge(ChromeSlices& trace, WorkloadDraft& draft) : trace_(trace), draft_(draft), dialect_(trace.categories) {}

    Status fill() {
        findWork();
        if (order_.empty()) return failure("no slice of the trace is a task");
        findOutermost();
        addTasks();
        if (!draft_.failed()) addArrows();
        say();
        ToolRun run{.resolution = 1e-8, .workersOption = dialect_.workersOption()};  // sums of microseconds are not exact
        if (trace_.arrows.empty()) run.missingDependencies = Text("flow events would state them, or a table with the column 'depends on'");
        draft_.replayAs(std::move(run));
        return Done{};
    }

private:
    void findWork();
    void findOutermost();
    void addTasks();
    void addArrows();
    void join(std::uint32_t from, std::uint32_t to);
    [[nodiscard]] std::uint32_t sliceAt(const ChromeArrowEnd& end) const;
    void say();

    ChromeSlices& trace_;
    WorkloadDraft& draft_;
    ChromeDialect dialect_;
    std::vector<std::uint32_t> order_;   // slices that are work, by thread and time, outer ones first
    std::vector<std::uint32_t> starts_;  // by thread: where its slices start in `order_`, and one more
    std::vector<std::uint32_t> outer_;   // by slice: the outermost one around it, itself if there is none; kNone for what is no work
    std::vector<std::uint32_t> taskOf_;  // by slice; kNone for inner ones
    UniqueNames names_;
    CaseTally idle_, nested_, loose_, backwards_, early_;
    std::size_t cores_ = 0;
};

// Labels are work where nothing else is.
void ChromeJudge::findWork() {
    for (const SliceRole last : {SliceRole::work, SliceRole::label}) {
        idle_ = {};
        for (std::uint32_t i = 0; i < trace_.slices.size(); ++i) {
            const std::string_view name = trace_.texts.view(trace_.slices[i].name);
            if (dialect_.roleOf(trace_.slices[i].category, name) <= last) order_.push_back(i);
            else idle_.add(name);
        }
        if (!order_.empty()) return;
    }
}

// What runs inside another slice of its thread is a part of it: its time is counted there.
void ChromeJudge::findOutermost() {
    const std::vector<ChromeSlice>& slices = trace_.slices;
    std::sort(order_.begin(), order_.end(), [&](std::uint32_t a, std::uint32_t b) {
        return std::tuple(slices[a].thread, slices[a].begin, -slices[a].end(), a) < std::tuple(slices[b].thread, slices[b].begin, -slices[b].end(), b);
    });
    outer_.assign(slices.size(), kNone);
    starts_.assign(trace_.threads.size() + 1, 0);
    std::uint32_t around = kNone;
    for (const std::uint32_t i : order_) {
        const ChromeSlice& slice = slices[i];
        ++starts_[slice.thread + 1];
        const bool inside = dialect_.nests() && around != kNone && slices[around].thread == slice.thread && slice.begin < slices[around].end() &&
                            slice.end() <= slices[around].end();
        if (inside)
            nested_.add(trace_.texts.text(slice.name));
        else
            around = i;
        outer_[i] = around;
    }
    for (std::size_t t = 1; t < starts_.size(); ++t) starts_[t] += starts_[t - 1];
}

void ChromeJudge::addTasks() {
    std::vector<std::size_t> threads(trace_.processes.size(), 0);
    for (std::size_t t = 0; t + 1 < starts_.size(); ++t)
        if (starts_[t] < starts_[t + 1]) ++threads[trace_.threads[t].process];
    UniqueNames machineNames;
    std::vector<std::uint32_t> machines(trace_.processes.size(), RecordedRun::kNoMachine);
    for (std::size_t p = 0; p < trace_.processes.size(); ++p) {
        if (threads[p] == 0) continue;
        const std::string name = machineNames.take(trace_.processes[p]);
        draft_.machine(name).cores = static_cast<double>(threads[p]);
        machines[p] = draft_.machineNumber(name);
        cores_ += threads[p];
    }
    double first = trace_.slices[order_[0]].begin, last = first;
    for (const std::uint32_t i : order_) {
        first = std::min(first, trace_.slices[i].begin);
        last = std::max(last, trace_.slices[i].end());
    }
    draft_.declareSpan(first * 1e-6, (last - first) * 1e-6);
    taskOf_.assign(trace_.slices.size(), kNone);
    for (std::uint32_t i = 0; i < trace_.slices.size() && !draft_.failed(); ++i) {
        if (outer_[i] != i) continue;
        const ChromeSlice& slice = trace_.slices[i];
        const std::string name = names_.take(trace_.texts.text(slice.name)), kind = trace_.texts.text(slice.kind);
        DraftTask task;
        task.name = name;
        task.kind = kind;
        task.runtime = slice.duration * 1e-6;
        taskOf_[i] = draft_.addTask(task);
        TaskRecord record;
        record.machine = machines[trace_.threads[slice.thread].process];
        record.start = (slice.begin - first) * 1e-6;
        record.finish = record.start + slice.duration * 1e-6;
        draft_.record(taskOf_[i], record);
    }
}

// The outermost slice an end of an arrow is bound to, or kNone.
std::uint32_t ChromeJudge::sliceAt(const ChromeArrowEnd& end) const {
    if (end.slice != kNone) return outer_[end.slice];
    const auto first = order_.begin() + starts_[end.thread], last = order_.begin() + starts_[end.thread + 1];
    const auto later = [&](double time, std::uint32_t i) { return time < trace_.slices[i].begin; };
    const auto earlier = [&](std::uint32_t i, double time) { return trace_.slices[i].begin < time; };
    if (end.toNext) {
        const auto next = std::lower_bound(first, last, end.time, earlier);
        if (next != last) return outer_[*next];
    }
    const auto behind = std::upper_bound(first, last, end.time, later);
    if (behind == first) return kNone;
    const std::uint32_t around = outer_[*(behind - 1)];
    return trace_.slices[around].end() >= end.time ? around : kNone;
}

// A slice can depend only on one that began before it: arrows against time would make cycles.
void ChromeJudge::join(std::uint32_t from, std::uint32_t to) {
    if (from == to) return;
    const ChromeSlice& source = trace_.slices[from];
    const ChromeSlice& target = trace_.slices[to];
    const std::string pair = trace_.texts.text(source.name) + " -> " + trace_.texts.text(target.name);
    if (std::tuple(source.begin, source.end(), from) > std::tuple(target.begin, target.end(), to)) return backwards_.add(pair);
    if (source.end() > target.begin) early_.add(pair);
    draft_.addEdge(taskOf_[from], taskOf_[to]);
}

void ChromeJudge::addArrows() {
    std::vector<ChromeArrowEnd>& arrows = trace_.arrows;
    stableSort(arrows, [](const ChromeArrowEnd& a, const ChromeArrowEnd& b) {
        return std::tuple(a.flow, a.time, !a.begins) < std::tuple(b.flow, b.time, !b.begins);
    });
    std::uint32_t flow = kNone, source = kNone;
    for (const ChromeArrowEnd& end : arrows) {
        if (end.flow != flow) source = kNone;
        flow = end.flow;
        const std::uint32_t slice = sliceAt(end);
        const bool stray = slice == kNone || (!end.begins && source == kNone);
        if (stray) loose_.add(trace_.flows.text(end.flow).substr(0, 40));
        if (slice == kNone) continue;
        if (!end.begins && source != kNone) join(source, slice);
        if (!end.ends) source = slice;
    }
}

void ChromeJudge::say() {
    draft_.fact("slices", static_cast<double>(trace_.slices.size()));
    draft_.fact("threads", static_cast<double>(cores_));
    const auto tell = [&](void (WorkloadDraft::*how)(Message), const CaseTally& cases, const Text& pattern) {
        if (cases.count() > 0) (draft_.*how)(cases.line(pattern));
    };
    tell(&WorkloadDraft::tellRead, idle_,
         Text("%1 %plural{slice is no task but a wait, a label, a part of one|slices are no tasks but waits, labels, parts of "
              "tasks}1 or the recording itself"));
    tell(&WorkloadDraft::tellRead, nested_,
         Text("%1 %plural{slice runs inside another and is a part of it|slices run inside others and are parts of them}1"));
    tell(&WorkloadDraft::tellRead, trace_.otherEvents,
         Text("%1 %plural{event is neither slice nor arrow|events are neither slices nor arrows}1"));
    tell(&WorkloadDraft::tellRead, names_.repeated(),
         Text("%1 %plural{slice has a name that is|slices have names that are}1 used already"));
    tell(&WorkloadDraft::tellAssumed, trace_.unended,
         Text("%1 %plural{slice never ends and stops|slices never end and stop}1 with the trace"));
    tell(&WorkloadDraft::tellAssumed, early_,
         Text("%1 %plural{slice had begun before the one it depends on ended; in a simulation it waits|slices had begun before "
              "the ones they depend on ended; in a simulation they wait}1"));
    tell(&WorkloadDraft::tellDropped, trace_.incomplete,
         Text("%1 %plural{event lacks its time or its duration and is|events lack their times or durations and are}1 ignored"));
    tell(&WorkloadDraft::tellDropped, trace_.strayEnds,
         Text("%1 %plural{end of a slice that was not begun is|ends of slices that were not begun are}1 ignored"));
    tell(&WorkloadDraft::tellDropped, loose_,
         Text("%1 %plural{end of an arrow meets no slice or no other end and is|ends of arrows meet no slices or no other ends "
              "and are}1 ignored"));
    tell(&WorkloadDraft::tellDropped, backwards_,
         Text("%1 %plural{arrow points back in time and is|arrows point back in time and are}1 ignored"));
}

bool looksLikeChrome(std::string_view content) {
    return firstTopLevelKey(content, {"traceEvents", "workflow", "clusterloom"}) == "traceEvents" ||
           firstKeyOfRecord(content, {"ph", "startstops"}) == "ph";
}

Status importChrome(TextWindow& text, WorkloadDraft& draft) {
    text.passBlanks();
    JsonRecords shape;
    shape.list = text.rest().starts_with('[') ? "" : "traceEvents";
    shape.keys = {"args", "bind_id", "bp", "cat", "dur", "flow_in", "flow_out", "id", "kind", "name", "ph", "pid", "tid", "ts"};
    shape.depth = draft.limits().depth;
    // Programs that print event by event leave a comma behind the last one; viewers pass over it.
    shape.looseComma = true;
    ChromeSlices trace;
    const Result<ListEnd> end = eachRecord(text, shape, [&](const JsonValue& event) { return trace.take(event, draft.limits().tasks); });
    if (!end) return end.error();
    // A program that dies leaves the end out; the format allows that of the closing bracket.
    if (*end == ListEnd::early && trace.slices.empty()) return endsEarly(text);
    if (*end == ListEnd::early) draft.tellAssumed(Message("the list of events does not end; what stands there counts"));
    trace.close();
    if (trace.slices.empty()) return failure("there is no slice in the trace");
    return ChromeJudge(trace, draft).fill();
}

}  // namespace

const WorkloadImporter kChromeImporter{.name = "Chrome trace", .recognises = looksLikeChrome, .parse = byDraft<importChrome>, .streams = true, .recordsRun = true,
                                       .syntax = "JSON"};

}  // namespace loom
