// batch_task.csv of the Alibaba cluster traces of 2017 and 2018: a line a task of some job; in 2018 the graph is in the tasks'
// names.
#include <algorithm>
#include <cctype>
#include <cmath>
#include <tuple>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/jobs/log_formats.h"
#include "core/features/jobs/logs/alibaba_table.h"
#include "core/features/readers/job_heading.h"
#include "core/features/readers/task_heading.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

// Dependencies beyond one for each number that a name lists: numbers that are given again and again multiply each other.
constexpr std::uint64_t kMostRepeated = 4'000'000;
// The machines of 2017 had 64 processors: a request for more counts in hundredths (github.com/alibaba/clusterdata/issues/11).
constexpr double kMaxProcessors = 64;

// What "R13_2_3_12" says: task 13 of its job waits for tasks 2, 3 and 12. Parts that are not numbers, as in "M1_Stg1", say
// nothing; a name that does not begin with letters and a number has no place in the graph.
struct GraphName {
    std::optional<std::uint64_t> number;
    std::vector<std::uint64_t> parents;
};

void readName(std::string_view name, GraphName& out) {
    out.number.reset();
    out.parents.clear();
    std::size_t letters = 0;
    while (letters < name.size() && std::isalpha(static_cast<unsigned char>(name[letters])) != 0) ++letters;
    const std::string_view head = name.substr(letters, std::min(name.find('_'), name.size()) - letters);
    if (letters == 0 || !isWhole(head)) return;
    out.number = wholeNumber(head);
    if (!out.number) return;
    name.remove_prefix(letters + head.size());
    while (!name.empty()) {
        name.remove_prefix(1);  // the underscore
        const std::size_t end = std::min(name.find('_'), name.size());
        if (isWhole(name.substr(0, end)))
            if (const std::optional<std::uint64_t> parent = wholeNumber(name.substr(0, end))) out.parents.push_back(*parent);
        name.remove_prefix(end);
    }
}

// 0 stands where a task has not ended, and at its start if it has not started: the trace itself starts at 0.
double startOf(double start, double end) { return start > 0 || end > 0 ? start : RecordedRun::kUnknown; }

class AlibabaReader {
public:
    AlibabaReader(std::string_view content, const AlibabaTable& table, WorkloadDraft& draft)
        : content_(content), table_(table), draft_(draft) {}

    Status read() {
        if (const Status jobs = eachTask(&AlibabaReader::readJob); !jobs) return jobs;
        if (const Status tasks = eachTask(&AlibabaReader::addTask); !tasks) return tasks;
        if (draft_.failed()) return Done{};
        if (draft_.taskCount() == 0) return failure("there is no task in the file");
        connect();
        say();
        return Done{};
    }

private:
    struct Row {
        std::uint32_t job;
        std::uint32_t task;
        std::uint64_t number;
        friend bool operator<(const Row& a, const Row& b) {
            return std::tie(a.job, a.number, a.task) < std::tie(b.job, b.number, b.task);
        }
    };
    struct Parent {
        std::uint32_t job, task;
        std::uint64_t number;
    };

    Status eachTask(Status (AlibabaReader::*take)(const Lines&));
    Status readJob(const Lines& lines);
    Status addTask(const Lines& lines);
    [[nodiscard]] double numberIn(AlibabaTable::Field field) const { return table_.number(field).value_or(0); }
    void place(std::string_view name, std::uint32_t job, std::uint32_t task);
    void connect();
    void say();

    std::string_view content_;
    AlibabaTable table_;
    WorkloadDraft& draft_;
    TextTable jobs_;
    std::vector<double> begins_;  // s on the trace's clock, by number in `jobs_`; NaN = no task of it has started
    double perCore_ = 100;        // what a request for one core says
    double mostRequested_ = 0;
    UniqueNames names_;
    GraphName name_;
    std::vector<Row> rows_;
    std::vector<Parent> parents_;
    double instances_ = 0, coreSeconds_ = 0;
    CaseTally odd_, unended_, uncounted_;
};

// Both passes see the same tasks. A table without a column of jobs is one job.
Status AlibabaReader::eachTask(Status (AlibabaReader::*take)(const Lines&)) {
    odd_ = {};
    Lines lines(content_);
    for (std::string_view line; lines.next(line) && !draft_.failed();) {
        if (line.find_first_not_of(" \t,;|") == std::string_view::npos) continue;
        const bool whole = table_.cut(line);
        if (whole && table_.isHeading(line)) continue;
        if (!whole || (table_.has(AlibabaTable::job) && table_[AlibabaTable::job].empty())) {
            odd_.add(line.substr(0, 60));
            continue;
        }
        if (const Status taken = (this->*take)(lines); !taken) return taken;
    }
    return Done{};
}

// A job is there as soon as its first task starts: the table does not say when it was submitted.
Status AlibabaReader::readJob(const Lines&) {
    const std::uint32_t job = jobs_.number(table_[AlibabaTable::job]);
    if (job == begins_.size()) begins_.push_back(RecordedRun::kUnknown);
    const double start = startOf(numberIn(AlibabaTable::start), numberIn(AlibabaTable::end));
    if (!(begins_[job] <= start) && !std::isnan(start)) begins_[job] = start;
    if (table_.isOf2017()) {
        mostRequested_ = std::max(mostRequested_, numberIn(AlibabaTable::cpu));
        perCore_ = mostRequested_ > kMaxProcessors ? 100 : 1;
    }
    return Done{};
}

Status AlibabaReader::addTask(const Lines& lines) {
    const std::string_view name = table_[AlibabaTable::task];
    if (name.empty()) return lines.wrong(name, Message("a task has no name"));
    double values[AlibabaTable::kFields] = {};
    for (const AlibabaTable::Field field : {AlibabaTable::instances, AlibabaTable::start, AlibabaTable::end, AlibabaTable::cpu}) {
        const std::string_view text = table_[field];
        const std::optional<double> value = table_.number(field);
        if (!value && !text.empty())
            return lines.wrong(text, Message("task %1: expected a number, not %2", {shown(name), shown(text)}));
        if (value && *value < 0)
            return lines.wrong(text, Message("task %1: a number is negative (%2)", {shown(name), shown(text)}));
        values[field] = value.value_or(RecordedRun::kUnknown);
    }
    // A single job's tasks keep their names; several jobs' are "job/task".
    const bool alone = jobs_.size() < 2;
    const std::string_view jobName = table_[AlibabaTable::job];
    const std::uint32_t job = jobs_.number(jobName);
    const std::string unique = names_.take((alone ? "" : std::string(jobName) + "/") + std::string(name));
    DraftTask task;
    task.name = unique;
    task.kind = name.substr(
        0, static_cast<std::size_t>(
               std::find_if_not(name.begin(), name.end(), [](unsigned char c) { return std::isalpha(c) != 0; }) - name.begin()));
    const double start = values[AlibabaTable::start], end = values[AlibabaTable::end], requested = values[AlibabaTable::cpu];
    TaskRecord record;
    record.start = startOf(start, end);
    if (end > 0 && end >= start) record.finish = end;
    const double duration = record.finish - record.start;
    if (!std::isnan(duration)) task.runtime = duration;
    const std::string_view state = table_[AlibabaTable::status];
    if (state != "Terminated" && table_.has(AlibabaTable::status)) unended_.add(unique + ", " + std::string(state));
    if (requested > 0) task.cores = requested / perCore_;
    const double counted = values[AlibabaTable::instances];
    const double instances = std::isnan(counted) ? 1 : counted;
    if (std::isnan(counted)) uncounted_.add(unique);
    instances_ += instances;
    if (task.runtime && task.cores) coreSeconds_ += instances * *task.cores * duration;
    if (!alone) task.release = begins_[job];
    const std::uint32_t number = draft_.addTask(task);
    if (draft_.failed()) return Done{};
    draft_.record(number, record);
    place(name, job, number);
    return Done{};
}

void AlibabaReader::place(std::string_view name, std::uint32_t job, std::uint32_t task) {
    readName(name, name_);
    if (!name_.number) return;
    rows_.push_back({job, task, *name_.number});
    for (const std::uint64_t parent : name_.parents) parents_.push_back({job, task, parent});
}

// A task waits for every task of its job that has the number: a number may have been given twice.
void AlibabaReader::connect() {
    std::sort(rows_.begin(), rows_.end());
    CaseTally absent, own;
    std::uint64_t repeated = 0;
    for (const Parent& parent : parents_) {
        auto row = ranges::lower_bound(rows_, Row{parent.job, 0, parent.number});
        if (row == rows_.end() || row->job != parent.job || row->number != parent.number) absent.add(draft_.nameOf(parent.task));
        for (; row != rows_.end() && row->job == parent.job && row->number == parent.number && !draft_.failed(); ++row) {
            if (++repeated > kMostRepeated + parents_.size())
                return draft_.fail(draft_.nameOf(parent.task),
                                   Message("tasks that share their numbers make more dependencies than are accepted"));
            if (row->task == parent.task)
                own.add(draft_.nameOf(parent.task));
            else
                draft_.addEdge(row->task, parent.task);
        }
    }
    draft_.tellDropped(absent, Text("%1 %plural{dependency names a task that its job does not have and is|dependencies name tasks that "
                             "their jobs do not have and are}1 ignored"));
    draft_.tellDropped(own, Text("%1 %plural{task names itself as predecessor,|tasks name themselves as predecessors,}1 which is ignored"));
}

void AlibabaReader::say() {
    draft_.fact("jobs", static_cast<double>(jobs_.size()));
    draft_.fact("instances", instances_);
    draft_.fact("coreSeconds", coreSeconds_);
    if (table_.heading().empty()) draft_.ignoreKey("plan_mem");  // a share of a machine whose size is not published
    for (const std::string_view key : {"plan_mem", "plan_gpu", "gpu_type"})
        if (table_.heading().find(key) != std::string_view::npos) draft_.ignoreKey(key);
    if (jobs_.size() > 1) draft_.tellRead(Message("a job begins when its first task started, as it was recorded"));
    const std::size_t free = draft_.taskCount() - rows_.size();
    if (free > 0)
        draft_.tellRead(Message("%1 %plural{task has|tasks have}1 a name without a place in the graph: independent", {free}));
    if (instances_ > static_cast<double>(draft_.taskCount()))
        draft_.tellAssumed(Message("the %1 tasks stand for %2 instances that ran at once; each takes the cores of one",
                                   {draft_.taskCount(), exactNumber(instances_)}));
    const std::string columns = std::to_string(table_.width());
    if (odd_.count() > 0)
        draft_.tellDropped(odd_.line(
            Message("%1 %plural{line is no task of a job|lines are no tasks of jobs}1 in %2 fields and %plural{is|are}1 ignored",
                    {odd_.count(), columns})));
    draft_.tellAssumed(unended_, Text("%1 %plural{task did not end well and counts|tasks did not end well and count}1 as any other"));
    draft_.tellAssumed(uncounted_, Text(
            "%1 %plural{task states no number of instances and counts|tasks state no number of instances and count}1 as one"));
    if (names_.repeated().count() > 0)
        draft_.tellAssumed(names_.repeated().line(
            Text("%1 %plural{task's name is used again in its job; the task is kept under another name|tasks' names are used "
                 "again in their jobs; the tasks are kept under other names}1")));
}

bool looksLikeAlibaba(std::string_view content) {
    if (!AlibabaTable::find(content, 20)) return false;
    // A table of jobs says when they were submitted, which the trace does not.
    if (const std::optional<SheetRows> jobs = findHeadingRow(content, &isJobHeading); jobs && JobHeading(jobs->cells()).has(JobHeading::submit)) return false;
    // A spreadsheet may have columns for status, start and end, too; the trace has none for predecessors.
    const std::optional<TaskHeading> heading = findTaskHeading(content);
    return !heading || !heading->has(TaskHeading::parents) || !heading->has(TaskHeading::duration);
}

Status importAlibaba(std::string_view content, WorkloadDraft& draft) {
    const std::optional<AlibabaTable> table = AlibabaTable::find(content, 1000);
    if (!table) return failure("there is no task in the file");
    return AlibabaReader(content, *table, draft).read();
}

}  // namespace

const WorkloadImporter kAlibabaImporter{"Alibaba batch_task", looksLikeAlibaba, byDraft<importAlibaba>};

}  // namespace loom
