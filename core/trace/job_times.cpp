#include "core/trace/job_times.h"

#include <algorithm>
#include <span>
#include <vector>

#include "core/trace/held_parts.h"
#include "core/trace/record_fits.h"

namespace loom {

std::vector<JobTime> jobTimes(const Run& run) {
    if (run.detail == RecordDetail::none) return {};
    const TaskGraph& graph = *run.scenario->graph;
    std::vector<JobTime> jobs(graph.taskCount(), {-1, -1});
    AttemptBegins begins(jobs.size());
    const RecordBounds bounds(graph, *run.scenario->platform);
    for (std::size_t i = 0, count = run.trace->size(); i < count; ++i) {
        const Record& record = (*run.trace)[i];
        if (record.kind == RecordKind::computeBegin && bounds.fit(record)) begins.begin(record);
        if (record.kind != RecordKind::computeEnd || !bounds.fit(record)) continue;
        const Time release = Time::fromSeconds(graph.release(record.task()));
        const auto since = [release](Time time) { return std::max(0.0, (time - release).seconds()); };
        jobs[record.subject] = {since(begins.of(record)), since(record.time)};
    }
    std::erase_if(jobs, [](const JobTime& job) { return job.response < 0; });
    return jobs;
}

bool statesReleases(const TaskGraph& graph) {
    const std::span<const double> releases = graph.releases();
    const std::span<const Addition> additions = graph.additions();
    auto next = additions.begin();
    for (std::size_t t = 0; t < releases.size(); ++t) {
        if (next != additions.end() && t == next->firstTask.index() + next->tasks) ++next;
        if (releases[t] > (next != additions.end() && next->has(TaskId(t)) ? next->at : 0)) return true;
    }
    return false;
}

}  // namespace loom
