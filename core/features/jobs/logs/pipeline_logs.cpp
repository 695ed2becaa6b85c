// What ran in a pipeline: the jobs of GitHub Actions (WorkflowJob of its REST API) and of GitLab CI, and Airflow's task instances
// (airflow/models/taskinstance.py) as a table or as JSON.
#include <array>
#include <cmath>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/jobs/log_formats.h"
#include "core/features/jobs/logs/accounting_log.h"
#include "core/features/readers/document_tree.h"
#include "core/features/readers/table/log_table.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

using PipelineKeys = std::initializer_list<std::string_view>;

class PipelineLog {
public:
    explicit PipelineLog(WorkloadDraft& draft) : draft_(draft), log_(draft, JobLog::Width::oneNode) {}

    // `field` gives the value of the first of the keys that the job has.
    LoggedJob& add(FunctionRef<std::string_view(PipelineKeys)> field) {
        LoggedJob& job = jobs_.emplace_back();
        job.kind = field({"task_id", "name"});
        job.name = names_.take(job.kind.empty() ? "job" : job.kind);  // every run of a pipeline has the same names
        job.cores = 1;
        job.user = field({"dag_id", "workflow_name"});
        job.queue = field({"queue"});
        job.machine = field({"hostname", "runner_name"});
        job.priority = loggedNumber(field({"priority_weight"}));
        if (loggedNumber(field({"pool_slots"})) > 1) draft_.ignoreKey("pool_slots");
        if (const std::string_view pool = field({"pool"}); !pool.empty() && pool != "default_pool") draft_.ignoreKey("pool");
        // These get a start and an end without having run.
        if (ranges::count(
                std::array<std::string_view, 6>{"skipped", "upstream_failed", "removed", "queued", "waiting", "pending"},
                field({"conclusion", "state", "status"})) > 0)
            return job;
        const auto moment = [&](PipelineKeys keys) {
            const std::string_view text = field(keys);
            const bool isNull = text.find_first_of("0123456789") == std::string_view::npos || text.starts_with("0001-");
            return log_.moment(isNull ? "" : text, job);
        };
        job.submit = moment({"queued_dttm", "queued_when", "created_at"});
        job.start = moment({"start_date", "started_at", "startedAt"});
        job.finish = moment({"end_date", "completed_at", "finished_at", "completedAt"});
        // GitLab creates the jobs of all stages at once.
        if (const double waited = loggedNumber(field({"queued_duration"})); waited >= 0) job.submit = job.start - waited;
        return job;
    }

    Status finish() {
        std::set<std::string> machines;
        for (const LoggedJob& job : jobs_) machines.insert(job.machine);
        // Machines that are made for a single job say nothing about the size of the cluster.
        const bool areReused = 2 * machines.size() <= jobs_.size();
        for (LoggedJob& job : jobs_) {
            if (const std::string machine = std::exchange(job.machine, {}); areReused) log_.addHost(job, machine);
            log_.add(std::move(job));
        }
        draft_.tellAssumed(Message("the file has no dependencies: each task takes one core and is released when it was queued"));
        return log_.finish();
    }

private:
    WorkloadDraft& draft_;
    AccountingLog log_;
    UniqueNames names_;
    std::vector<LoggedJob> jobs_;
};

void addPipelineItem(TreeValue item, PipelineLog& log) {
    LoggedJob& job = log.add([&](PipelineKeys keys) {
        const auto* key = ranges::find_if(keys, [&](std::string_view each) { return !item[each].text().empty(); });
        return key != keys.end() ? item[*key].text() : std::string_view();
    });
    if (job.machine.empty()) job.machine = item["runner"]["description"].text();
    for (const TreeValue& label : item[item["labels"] ? "labels" : "tag_list"].items())
        job.queue += (job.queue.empty() ? "" : "+") + std::string(label.text());
    if (item["conclusion"].text() == "cancelled" && item["steps"].isList() && item["steps"].items().empty() &&
        job.machine.empty())
        job.start = LoggedJob::kUnstated;  // it never got a runner
}

// Reads a page of an API's answer, a list of pages, or a list of jobs.
Status readPipelineJson(std::string_view content, WorkloadDraft& draft) {
    const Result<DocumentTree> tree = DocumentTree::read(content, draft.limits());
    if (!tree) return tree.error();
    const TreeValue root = tree->firstDocument();
    PipelineLog log(draft);
    double declared = 0, found = 0;
    for (const TreeValue& page : root.isList() ? root.items() : std::vector{root}) {
        const TreeValue list = page.isList() ? page : page[page["jobs"] ? "jobs" : "task_instances"];
        declared = std::fmax(declared, page[page["jobs"] ? "total_count" : "total_entries"].number().value_or(0));
        for (const TreeValue& item : list ? list.items() : std::vector{page}) {
            addPipelineItem(item, log);
            ++found;
        }
    }
    if (declared > found)
        draft.tellDropped(Message("the file holds %1 of %2 jobs; fetch the other pages too",
                                  {formatNumber(found, 15), formatNumber(declared, 15)}));
    return log.finish();
}

bool isJsonWithKeys(std::string_view content, PipelineKeys keys) {
    const bool isList = withoutLeadingBlanks(content).starts_with('[');
    return (isList || !firstTopLevelKey(content, {"jobs", "task_instances"}).empty()) &&
           ranges::all_of(keys, [&](std::string_view key) {
               return content.find("\"" + std::string(key) + "\"") != std::string_view::npos;
           });
}

bool isCiJobList(std::string_view content) {
    return isJsonWithKeys(content, {"started_at", "completed_at"}) || isJsonWithKeys(content, {"started_at", "finished_at"}) ||
           isJsonWithKeys(content, {"startedAt", "completedAt"});
}

bool isAirflowHeading(const std::vector<std::string>& titles) {
    const auto has = [&](PipelineKeys names) { return placeOfTitle(titles, names) != std::string::npos; };
    return has({"task_id"}) && has({"dag_id", "queued_dttm"}) && has({"start_date"}) && has({"end_date"}) &&
           !has({"depends on", "depends_on"});
}

bool isAirflowExport(std::string_view content) {
    return isJsonWithKeys(content, {"task_id", "dag_id", "start_date"}) || findHeadingRow(content, &isAirflowHeading);
}

Status readAirflowExport(std::string_view content, WorkloadDraft& draft) {
    return withSheetText(content, draft, [&](std::string_view text) -> Status {
        const std::optional<SheetRows> heading = findHeadingRow(text, &isAirflowHeading);
        if (!heading) return readPipelineJson(text, draft);
        PipelineLog log(draft);
        for (LogTable table(*heading, draft); table.next();)
            if (table.cells().size() > 1)  // psql adds a rule and a count
                log.add([&](PipelineKeys keys) { return table.text({placeOfTitle(table.titles(), keys)}); });
        return log.finish();
    });
}

}  // namespace

const WorkloadImporter kCiJobsImporter{"GitHub Actions or GitLab CI jobs", isCiJobList, byDraft<readPipelineJson>,
                                       kAccountingProbeBytes};
const WorkloadImporter kAirflowImporter{"Airflow task instances", isAirflowExport, byDraft<readAirflowExport>,
                                        kAccountingProbeBytes};

}  // namespace loom
