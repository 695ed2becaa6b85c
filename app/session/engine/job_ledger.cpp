#include "app/session/engine/job_ledger.h"

#include <algorithm>

#include "core/base/statistics.h"
#include "core/model/record/record_scan.h"
#include "core/results/trace/committed_spans.h"
#include "core/results/trace/held_parts.h"
#include "core/results/trace/record_fits.h"
#include "core/results/trace/task_fates.h"
#include "core/scenario/scheduler_choice.h"
#include "core/schedule/batch/batch_rules.h"

namespace loom {

namespace {

void enterJobRecords(const Run& run, std::vector<JobEntry>& jobs) {
    const std::vector<Time> earlier = timesBeforeResuming(run);
    AttemptBegins begins(jobs.size());
    const RecordBounds bounds(*run.scenario->graph, *run.scenario->platform);
    for (const Record& record : RecordScan(
             *run.trace, {RecordKind::computeBegin, RecordKind::computeEnd, RecordKind::limitReached, RecordKind::taskRetry})) {
        if (!bounds.fit(record)) continue;
        JobEntry& job = jobs[record.subject];
        if (record.kind == RecordKind::computeBegin) {
            begins.begin(record);
            job.start = record.time;
            job.end = Time::never();
        } else if (record.kind == RecordKind::computeEnd) {
            job.start = begins.of(record) - (earlier.empty() ? Time::zero() : earlier[record.subject]);
            job.end = record.time;
        } else if (record.kind == RecordKind::limitReached) {
            job.killed = true;
        } else if (record.kind == RecordKind::taskRetry && static_cast<Reason>(record.a) == Reason::preempted) {
            ++job.preemptions;
        }
    }
}

void sumUpJobWaits(JobLedger& ledger) {
    std::vector<std::pair<double, std::uint32_t>> waits;  // negated, so that sorting puts the longest wait first
    for (std::uint32_t t = 0; t < ledger.jobs.size(); ++t) {
        if (ledger.jobs[t].end.isNever()) continue;
        waits.emplace_back(-ledger.jobs[t].wait(), t);
        ledger.meanWait += ledger.jobs[t].wait();
    }
    if (waits.empty()) return;
    ledger.meanWait /= static_cast<double>(waits.size());
    const auto p95 = waits.end() - 1 - static_cast<std::ptrdiff_t>(nearestRankIndex(waits.size(), 0.95));
    std::ranges::nth_element(waits, p95);
    ledger.p95Wait = ledger.jobs[p95->second].wait();
    const std::size_t longest = std::min(waits.size(), JobLedger::kMaxLongest);
    std::ranges::partial_sort(waits, waits.begin() + static_cast<std::ptrdiff_t>(longest));
    for (std::size_t i = 0; i < longest && waits[i].first < 0; ++i) ledger.longest.emplace_back(waits[i].second);
}

}  // namespace

bool isWorkflow(const Scenario& scenario) { return scenario.graph->taskCount() > 0 && !scenario.system && !isOfJobs(scenario); }

bool isOfJobs(const Scenario& scenario) {
    if (scenario.graph->taskCount() == 0 || scenario.system) return false;
    return scenario.work.kind == WorkKind::jobs || scenario.work.hasOwners || isBatchPolicy(schedulerOf(scenario, TaskId(0)));
}

std::shared_ptr<const JobLedger> jobLedgerOf(const Run& run) {
    if (run.detail == RecordDetail::none || !isOfJobs(*run.scenario)) return nullptr;
    const TaskGraph& graph = *run.scenario->graph;
    auto ledger = std::make_shared<JobLedger>();
    ledger->jobs.resize(graph.taskCount());
    for (std::size_t t = 0; t < graph.taskCount(); ++t) ledger->jobs[t].submit = Time::fromSeconds(graph.release(TaskId(t)));
    enterJobRecords(run, ledger->jobs);
    sumUpJobWaits(*ledger);
    if (std::ranges::any_of(ledger->jobs, [](const JobEntry& job) { return job.end.isNever(); }))
        ledger->rejected = rejectedJobs(run);
    ledger->counts = jobCounts(run);
    ledger->recorded = recordedWaitsOf(*run.scenario);
    return ledger;
}

}  // namespace loom
