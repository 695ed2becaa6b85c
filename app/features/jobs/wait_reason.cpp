#include "app/features/jobs/wait_reason.h"

#include <algorithm>

#include "app/session/engine/change_factors.h"
#include "app/session/engine/job_ledger.h"

namespace loom {

namespace {

// The mean of the busy cores over the times at which some job waits; NaN if none does.
double busyWhileJobsWait(const Run& run) {
    const Series busy = busyCoresSeries(run), ready = readySeries(run);
    double coreSeconds = 0, seconds = 0;
    for (std::size_t b = 0, r = 0; b + 1 < busy.time.size() && r + 1 < ready.time.size();) {
        const double length = std::min(busy.time[b + 1], ready.time[r + 1]) - std::max(busy.time[b], ready.time[r]);
        if (ready.value[r] > 0) {
            seconds += length;
            coreSeconds += length * busy.value[b];
        }
        ++(busy.time[b + 1] < ready.time[r + 1] ? b : r);
    }
    return seconds > 0 ? coreSeconds / seconds : std::numeric_limits<double>::quiet_NaN();
}

struct QueueFacts {
    QueueFacts(const Run& run, const JobLedger& ledger) {
        const Metrics metrics = computeMetrics(run);
        const double cores = run.scenario->platform->totalCores();
        workPerCore = metrics.busySeconds / cores;
        downSeconds = metrics.downSeconds;
        idleShare = 1 - busyWhileJobsWait(run) / cores;
        std::vector<std::pair<Time, Time>> jobs;
        for (const JobEntry& job : ledger.jobs)
            if (!job.start.isNever()) jobs.emplace_back(job.submit, job.start);
        std::sort(jobs.begin(), jobs.end());
        Time latest = Time::zero();
        for (const auto& [submit, start] : jobs) {
            overtaking += start < latest ? 1 : 0;
            latest = std::max(latest, start);
        }
        if (!jobs.empty()) arrivalSeconds = (jobs.back().first - jobs.front().first).seconds();
    }

    double workPerCore = 0, arrivalSeconds = 0, downSeconds = 0;  // s
    double idleShare = 0, overtaking = 0;
};

}  // namespace

Message explainChangedWaits(const Run& run, const Run& baseline) {
    using enum MeasureUnit;
    const std::shared_ptr<const JobLedger> jobs = jobLedgerOf(run), earlier = jobLedgerOf(baseline);
    if (!jobs || !earlier) return {};
    if (std::ranges::equal(jobs->jobs, earlier->jobs, {}, &JobEntry::start, &JobEntry::start))
        return Message("Every job starts at the same time as before.");
    const QueueFacts now(run, *jobs), before(baseline, *earlier);
    const ChangeFactor load =
        now.arrivalSeconds > 0 && before.arrivalSeconds > 0
            ? ChangeFactor{Text("the arriving jobs need %1 of the cores instead of %2"), now.workPerCore / now.arrivalSeconds,
                           before.workPerCore / before.arrivalSeconds, share}
            : ChangeFactor{Text("each core has %1 of work instead of %2"), now.workPerCore, before.workPerCore, seconds};
    return reasonAmongFactors(
        {{}, jobs->meanWait, earlier->meanWait, seconds},
        {load,
         {Text("nodes are down for %1 in all instead of %2"), now.downSeconds, before.downSeconds, seconds},
         {Text("%1 of the cores are idle while jobs wait, instead of %2"), now.idleShare, before.idleShare, share},
         {Text("the number of jobs that overtake an earlier one is %1 instead of %2"), now.overtaking, before.overtaking, count,
          true}});
}

}  // namespace loom
