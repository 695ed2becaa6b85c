// What ran in a pipeline: the jobs of GitHub Actions (WorkflowJob of its REST API) and of GitLab CI, and Airflow's task instances
// (airflow/models/taskinstance.py) as a table or as JSON.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/jobs/logs/accounting_log.h"
#include "core/features/pipelines/pipeline_files.h"
#include "core/features/pipelines/pipeline_formats.h"
#include "core/features/readers/document_tree.h"
#include "core/features/readers/table/log_clock.h"
#include "core/features/readers/table/log_table.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

using PipelineKeys = std::initializer_list<std::string_view>;

// Airflow's web pages write task_id as "Task Id".
std::vector<std::string> asAirflowKeys(std::vector<std::string> titles) {
    for (std::string& title : titles) std::ranges::replace(title, ' ', '_');
    return titles;
}

class PipelineLog {
public:
    explicit PipelineLog(WorkloadDraft& draft) : draft_(draft), log_(draft, JobLog::Width::oneNode) {}

    // `field` gives the value of the first of the keys that the job has. `run` tells its run, where no such key does. A table
    // reads moments on its own clock, through `momentInTable`.
    LoggedJob& add(FunctionRef<std::string_view(PipelineKeys)> field, std::string_view run,
                   const Function<double(PipelineKeys)>& momentInTable = {}) {
        LoggedJob& job = jobs_.emplace_back();
        const std::string step(field({"task_id", "name"}));
        job.name = names_.take(step.empty() ? "job" : step);  // every run of a pipeline has the same names
        job.cores = 1;
        job.user = field({"dag_id", "workflow_name"});
        job.kind = step.substr(0, std::min(step.find(" ("), step.find(": [")));  // the values of a matrix follow
        if (run.empty()) run = field({"dag_run_id", "run_id", "logical_date", "execution_date"});
        // Airflow's ids of runs are unique only within their DAG.
        std::string key = (run.empty() ? job.user : std::string(field({"dag_id"}))) + "\n" + std::string(run) + "\n" +
                          std::string(field({"run_attempt"}));
        // Without the id of a run, the nth job of a name belongs to the nth run.
        if (run.empty()) key += std::to_string(repeats_[key + step + "\n" + std::string(field({"map_index"}))]++);
        tasks_[job.name] = {.step = step, .pipeline = job.user, .run = runs_.number(key)};
        job.queue = field({"queue"});
        job.machine = field({"hostname", "runner_name"});
        job.priority = loggedNumber(field({"priority_weight"}));
        if (const double slots = loggedNumber(field({"pool_slots"})); slots > 1)
            tasks_[job.name].poolSlots = static_cast<std::uint32_t>(std::min(slots, 1024.0));
        // The default pool has 128 slots, which only tasks that take several of them fill.
        if (const std::string_view pool = field({"pool"}); pool != "default_pool" || tasks_[job.name].poolSlots > 1)
            tasks_[job.name].pool = pool;
        const auto moment = [&](PipelineKeys keys) {
            const std::string_view text = field(keys);
            const bool isNull = text.find_first_of("0123456789") == std::string_view::npos || text.starts_with("0001-");
            if (isNull) return LoggedJob::kUnstated;
            return momentInTable ? log_.noteMoment(momentInTable(keys)) : log_.moment(text, job);
        };
        // These get a start and an end without having run. GitHub's "queued" and GitLab's "pending" wait for a runner.
        const std::string_view state = field({"conclusion", "state", "status"});
        if (state == (field({"stage"}).empty() ? "queued" : "pending")) {
            job.submit = moment({"created_at"});
            if (!std::isnan(job.submit)) queued_.insert(job.name);
        }
        if (ranges::count(
                std::array<std::string_view, 6>{"skipped", "upstream_failed", "removed", "queued", "waiting", "pending"}, state) >
            0)
            return job;
        // Airflow queues a task only when it has a slot, but schedules it when it is due.
        job.submit = moment({"scheduled_dttm", "scheduled_when", "queued_dttm", "queued_when", "created_at"});
        job.start = moment({"start_date", "started_at", "startedAt"});
        job.finish = moment({"end_date", "completed_at", "finished_at", "completedAt"});
        // GitLab creates the jobs of all stages at once.
        if (const double waited = loggedNumber(field({"queued_duration"})); waited >= 0) job.submit = job.start - waited;
        if (std::isnan(job.submit)) job.submit = job.start;
        return job;
    }

    // A step of the job that was added last. One without readable times, such as a skipped one, is left out.
    void addStep(std::string_view name, std::string_view started, std::string_view completed) {
        LogClock clock;
        const Result<double> start = clock.date(started), finish = clock.date(completed);
        if (start && finish && *finish > *start)
            tasks_[jobs_.back().name].steps.push_back({jobs_.back().name, std::string(name), *finish - *start});
    }

    Status finish(const PipelineTool& tool) {
        constexpr std::size_t kFewJobs = 10;
        const bool hasLabels = &tool != &airflow();
        // Machines that are made for a single job say nothing about the size of the cluster, nor of a label's pool.
        std::map<std::string, std::set<std::string>> machines;
        std::map<std::string, std::size_t> jobs;
        for (const LoggedJob& job : jobs_)
            for (const std::string& pool : {std::string(), hasLabels ? job.queue + '+' : "+"}) {
                machines[pool].insert(job.machine);
                ++jobs[pool];
            }
        const bool areReused = ranges::all_of(jobs, [&](const auto& pool) {
            return 2 * machines[pool.first].size() <= pool.second || (!pool.first.empty() && pool.second <= kFewJobs);
        });
        if (hasLabels) log_.separateQueues();
        for (LoggedJob& job : jobs_) {
            if (hasLabels) tasks_[job.name].runner = job.machine;
            if (const std::string machine = std::exchange(job.machine, {}); areReused) log_.addHost(job, machine);
            if (hasLabels && queued_.contains(job.name))
                log_.addPending(std::move(job));
            else
                log_.add(std::move(job));
        }
        if (Status finished = log_.finish(); !finished) return finished;
        std::vector<PipelineTask> ran;
        ran.reserve(draft_.taskCount());
        for (std::uint32_t task = 0; task < draft_.taskCount(); ++task) ran.push_back(tasks_[draft_.nameOf(task)]);
        return replayPipeline(tool, ran, draft_);
    }

private:
    WorkloadDraft& draft_;
    AccountingLog log_;
    UniqueNames names_;
    std::vector<LoggedJob> jobs_;
    std::map<std::string, PipelineTask> tasks_;  // by the name of the job
    std::set<std::string> queued_;
    TextTable runs_;
    std::map<std::string, std::size_t> repeats_;
};

// GitLab names the run of a job under "pipeline", and `gh run view` only in its address.
std::string_view runOfPipelineItem(TreeValue item) {
    const std::string_view url = item["url"].text();
    if (item["run_id"]) return item["run_id"].text();
    return item["pipeline"] ? item["pipeline"]["id"].text() : url.substr(0, url.find("/job"));
}

void addPipelineItem(TreeValue item, PipelineLog& log) {
    const auto field = [&](PipelineKeys keys) {
        const auto* key = ranges::find_if(keys, [&](std::string_view each) { return !item[each].text().empty(); });
        return key != keys.end() ? item[*key].text() : std::string_view();
    };
    LoggedJob& job = log.add(field, runOfPipelineItem(item));
    if (job.machine.empty()) job.machine = item["runner"]["description"].text();
    for (const TreeValue& label : item[item["labels"] ? "labels" : "tag_list"].items())
        job.queue += (job.queue.empty() ? "" : "+") + std::string(label.text());
    for (const TreeValue& step : item["steps"].items())
        log.addStep(step["name"].text(), step[step["started_at"] ? "started_at" : "startedAt"].text(),
                    step[step["completed_at"] ? "completed_at" : "completedAt"].text());
    if (item["conclusion"].text() == "cancelled" && item["steps"].isList() && item["steps"].items().empty() &&
        job.machine.empty())
        job.start = LoggedJob::kUnstated;  // it never got a runner
}

// JSON values that follow each other, as pages and lines do, as one list. Empty if there is only one value.
std::string listOfJsonValues(std::string_view content) {
    std::string list;
    std::size_t copied = 0, depth = 0;
    bool isInText = false, hasValue = false;
    for (std::size_t at = 0; at < content.size(); ++at) {
        const char letter = content[at];
        if (letter == '"') isInText = !isInText;
        if (isInText && letter == '\\') ++at;
        if (isInText) continue;
        if ((letter == '}' || letter == ']') && depth > 0) --depth;
        if ((letter != '{' && letter != '[') || depth++ > 0 || !std::exchange(hasValue, true)) continue;
        list.append(content.substr(copied, at - copied)) += ',';
        copied = at;
    }
    return list.empty() ? list : "[" + list.append(content.substr(copied)) + "]";
}

// Reads pages of an API's answer, jobs, or lists of either.
Status readPipelineJson(std::string_view content, WorkloadDraft& draft) {
    const std::string several = listOfJsonValues(content);
    const Result<DocumentTree> tree = DocumentTree::read(several.empty() ? content : several, draft.limits());
    if (!tree) return tree.error();
    const TreeValue root = tree->firstDocument();
    PipelineLog log(draft);
    const PipelineTool* tool = &githubActions();
    std::set<std::pair<std::string_view, std::string_view>> ids;
    CaseTally repeated;
    std::map<std::string_view, double> declared, found;  // by run; the empty name stands for all
    for (const TreeValue& page : root.isList() ? root.items() : std::vector{root}) {
        const TreeValue list = page.isList() ? page : page[page["jobs"] ? "jobs" : "task_instances"];
        std::set<std::string_view> runs;
        for (const TreeValue& item : list ? list.items() : std::vector{page}) {
            if (item["id"] && !ids.emplace(runOfPipelineItem(item), item["id"].text()).second) {
                repeated.add(item["id"].text());
                continue;
            }
            addPipelineItem(item, log);
            tool = item["task_id"] ? &airflow() : item["stage"] ? &gitlabCi() : tool;
            const std::string_view run = *runs.insert(runOfPipelineItem(item)).first;
            found[run] += run.empty() ? 0 : 1;
            ++found[""];
        }
        double& total = declared[runs.size() == 1 ? *runs.begin() : ""];
        total = std::fmax(total, page[page["jobs"] ? "total_count" : "total_entries"].number().value_or(0));
    }
    if (const auto cut = ranges::find_if(declared, [&](const auto& run) { return run.second > found[run.first]; });
        cut != declared.end())
        draft.tellDropped(Message("the file holds %1 of %2 jobs; fetch the other pages too",
                                  {formatNumber(found[cut->first], 15), formatNumber(cut->second, 15)}));
    draft.tellDropped(repeated, Text("%1 %plural{job is listed again and counts|jobs are listed again and count}1 once"));
    return log.finish(*tool);
}

bool isJsonWithKeys(std::string_view content, PipelineKeys keys) {
    const bool isList = withoutLeadingBlanks(content).starts_with('[');
    const bool isJob =
        !firstTopLevelKey(content, {"name", "task_id"}).empty() && !firstTopLevelKey(content, {*keys.begin()}).empty();
    return (isList || isJob || !firstTopLevelKey(content, {"jobs", "task_instances"}).empty()) &&
           ranges::all_of(keys, [&](std::string_view key) {
               return content.find("\"" + std::string(key) + "\"") != std::string_view::npos;
           });
}

bool isCiJobList(std::string_view content) {
    return isJsonWithKeys(content, {"started_at", "completed_at"}) || isJsonWithKeys(content, {"started_at", "finished_at"}) ||
           isJsonWithKeys(content, {"startedAt", "completedAt"});
}

bool isAirflowHeading(const std::vector<std::string>& titles) {
    const std::vector<std::string> keys = asAirflowKeys(titles);
    const auto has = [&](PipelineKeys names) { return placeOfTitle(keys, names) != std::string::npos; };
    return has({"task_id"}) && has({"dag_id", "queued_dttm"}) && has({"start_date"}) && has({"end_date"}) && !has({"depends_on"});
}

bool isAirflowExport(std::string_view content) {
    return isJsonWithKeys(content, {"task_id", "dag_id", "start_date"}) || findHeadingRow(content, &isAirflowHeading);
}

Status readAirflowExport(std::string_view content, WorkloadDraft& draft) {
    return withSheetText(content, draft, [&](std::string_view text) -> Status {
        const std::optional<SheetRows> heading = findHeadingRow(text, &isAirflowHeading);
        if (!heading) return readPipelineJson(text, draft);
        PipelineLog log(draft);
        LogTable table(*heading, draft);
        const std::vector<std::string> titles = asAirflowKeys(table.titles());
        const auto column = [&](PipelineKeys keys) { return LogTable::Column{placeOfTitle(titles, keys)}; };
        table.survey({}, {column({"start_date"}), column({"end_date"})});
        while (table.next())
            if (table.cells().size() > 1)  // psql adds a rule and a count
                log.add([&](PipelineKeys keys) { return table.text(column(keys)); }, {},
                        [&](PipelineKeys keys) { return table.moment(column(keys)); });
        table.setClock();
        return log.finish(airflow());
    });
}

}  // namespace

const WorkloadImporter kCiJobsImporter{.name = "GitHub Actions or GitLab CI jobs",
                                       .recognises = isCiJobList,
                                       .parse = byDraft<readPipelineJson>,
                                       .probeBytes = kAccountingProbeBytes,
                                       .recordsRun = true,
                                       .syntax = "JSON"};
const WorkloadImporter kAirflowImporter{.name = "Airflow task instances",
                                        .recognises = isAirflowExport,
                                        .parse = byDraft<readAirflowExport>,
                                        .probeBytes = kAccountingProbeBytes,
                                        .recordsRun = true};

}  // namespace loom
